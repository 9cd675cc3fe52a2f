import type { Context } from '../../context/context.ts'
import { isIsolated } from '../../decisions/settings/backups.ts'
import { allNodes, type ClusterNode, clusterNodes } from '../../decisions/state/nodes.ts'
import type { Finding } from '../../verify/report/report.ts'
import { verifyCluster } from '../../verify/verify-cluster.ts'

const SETTLE_SECONDS = 60

/**
 * Tries the paths of pods before and after a change. If one was broken before, the change may be part of a repair, so only a path
 * that worked from all nodes can fail it.
 * @param leaving nodes whose state does not matter
 */
export function guardPaths(leaving: readonly ClusterNode[]) {
  let former: Finding | undefined
  const stays = ({ name, state }: ClusterNode) =>
    state === 'running' && !leaving.some((node) => node.name === name)
  return {
    async before(context: Context): Promise<void> {
      const staying = clusterNodes(allNodes(await context.nodes()).filter(stays))
      former = (await findBroken({ ...context, nodes: async () => staying }, 0))[0]
    },
    /** @returns the findings that fail the change */
    async after(context: Context): Promise<Finding[]> {
      const isNew = (finding: Finding) => !former || breaksMore(finding, former)
      const atOnce = former && (await findBroken(context, 0))
      const broken = atOnce && !atOnce.some(isNew) ? atOnce : await findBroken(context, SETTLE_SECONDS)
      if (broken.some(isNew)) return broken
      for (const { name, detail, remedy } of broken)
        context.log.warning(`${name}: ${detail}. Pods had a fault before this change too.\n→ ${remedy}`)
      return []
    },
  }
}

const pathsThat = (result: 'passed' | 'failed', { paths = [] }: Finding) =>
  paths.flatMap((row) => row[result])

const breaksMore = (after: Finding, before: Finding) =>
  pathsThat('failed', after).some(
    (path) => pathsThat('passed', before).includes(path) && !pathsThat('failed', before).includes(path),
  )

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
