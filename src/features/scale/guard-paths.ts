import {
  evaluateConnectivity,
  type FindExcuses,
} from '../../actions/verify-ha/checks/connections/evaluate-connectivity.ts'
import { isFailed, type Observation } from '../../actions/verify-ha/checks/connections/observation.ts'
import { observeConnectivity } from '../../actions/verify-ha/checks/connections/observe-connectivity.ts'
import { connectivity } from '../../actions/verify-ha/checks/connectivity.ts'
import { checkContextOf } from '../../actions/verify-ha/checks/probes/check-context-of.ts'
import { type Check, pass, type Verdict, warn } from '../../actions/verify-ha/checks/verdict/check.ts'
import type { Finding } from '../../actions/verify-ha/report/report.ts'
import { verifyWith } from '../../actions/verify-ha/verify-cluster.ts'
import type { Context } from '../../context/context.ts'
import { allNodes, type ClusterNode, clusterNodes } from '../../decisions/state/nodes.ts'
import { isIsolated } from '../../settings/table/spec.ts'
import { failedBefore } from './former-failures.ts'

const SETTLE_SECONDS = 60

/**
 * Tries the paths of pods before and after a change. If one was broken before, the change may be part of a repair, so only
 * a new failure fails it.
 * @param leaving nodes whose state does not matter
 */
export function guardPaths(leaving: readonly ClusterNode[]) {
  let former: readonly Observation[] = []
  const stays = ({ name, state }: ClusterNode) =>
    state === 'running' && !leaving.some((node) => node.name === name)
  return {
    async before(context: Context): Promise<void> {
      const staying = clusterNodes(allNodes(await context.nodes()).filter(stays))
      await verify({ ...context, nodes: async () => staying }, async (facts) => {
        const observed = await observeConnectivity(facts)
        former = observed.observations
        // Only a round with missing answers is tried again.
        const isUndecided = former.some(
          (one) => isFailed(one) && (one.path === 'check' || one.path === 'probe'),
        )
        return isUndecided ? evaluateConnectivity(observed) : pass('')
      })
    },
    /** @returns the findings that fail the change */
    async after(context: Context): Promise<Finding[]> {
      const excuses: FindExcuses = () => ({
        has: failedBefore(former),
        title: 'pods had a fault before this change too',
      })
      const findings = await verify(context, async (facts) =>
        warnIfPrevented(evaluateConnectivity(await observeConnectivity(facts), excuses)),
      )
      for (const { name, status, detail, remedy, untested } of findings)
        if (status === 'warn' && (untested || former.some(isFailed)))
          context.log.warning(`${name}: ${detail}\n→ ${remedy}`)
      return findings.filter(({ status }) => status === 'fail')
    },
  }
}

/** Nobody has selected this check, and `scale` has no input that leaves it out. */
const warnIfPrevented = (verdict: Verdict): Verdict =>
  verdict.status === 'skip' && verdict.wayOut
    ? warn('not-tested', `not tested: ${verdict.detail}`, verdict.wayOut, { untested: [verdict.detail] })
    : verdict

async function verify(context: Context, run: Check['run']): Promise<Finding[]> {
  if (isIsolated(context.spec)) return []
  const { findings } = await verifyWith(
    checkContextOf(context),
    {
      checks: ['connectivity'],
      profile: 'standard',
      skipChecks: [],
      knownFailures: [],
      drills: [],
      longestWriteGap: 0,
      settleTime: SETTLE_SECONDS,
    },
    [{ ...connectivity, run }],
  )
  return findings
}
