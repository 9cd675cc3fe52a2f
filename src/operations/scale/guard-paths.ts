import type { Context } from '../../context/context.ts'
import { isIsolated } from '../../decisions/settings/backups.ts'
import { allNodes, type ClusterNode, clusterNodes } from '../../decisions/state/nodes.ts'
import type { Finding } from '../../verify/report/report.ts'
import { verifyCluster } from '../../verify/verify-cluster.ts'

const SETTLE_SECONDS = 60

/**
 * Tries the paths of pods before and after a change. If one was broken before, failures only warn: the change may be part of a repair.
 * @param leaving nodes whose state does not matter
 */
export function guardPaths(leaving: readonly ClusterNode[]) {
  let wasBroken = false
  const stays = ({ name, state }: ClusterNode) =>
    state === 'running' && !leaving.some((node) => node.name === name)
  return {
    async before(context: Context): Promise<void> {
      const staying = clusterNodes(allNodes(await context.nodes()).filter(stays))
      wasBroken = (await findBroken({ ...context, nodes: async () => staying }, 0)).length > 0
    },
    /** @returns the findings that fail the change */
    async after(context: Context): Promise<Finding[]> {
      const broken = await findBroken(context, wasBroken ? 0 : SETTLE_SECONDS)
      if (!wasBroken) return broken
      for (const { name, detail, remedy } of broken)
        context.log.warning(`${name}: ${detail}. Pods had a fault before this change too.\n→ ${remedy}`)
      return []
    },
  }
}

async function findBroken(context: Context, settleTime: number): Promise<Finding[]> {
  if (isIsolated(context.spec)) return []
  const { findings } = await verifyCluster(context, {
    checks: ['connectivity'],
    profile: 'standard',
    skipChecks: [],
    knownFailures: [],
    drills: [],
    longestWriteGap: 0,
    settleTime,
  })
  return findings.filter(({ status }) => status === 'fail')
}
