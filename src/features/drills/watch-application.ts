import { answers, queryNodes } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import { QUIET_MS } from '../../actions/verify-ha/report/traffic.ts'
import { watchCrashes } from '../../decisions/failures/crash-loop.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { secondsToProbe } from '../../phases/nodes/probe-pace.ts'
import { crashFailure } from '../../platform/nodes/node-failure.ts'
import { awaitSystem } from '../../platform/nodes/system-scripts.ts'
import { describeError } from '../../runtime/errors.ts'
import { shorten } from '../../runtime/name-ranges.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'
import type { DrillContext } from './drill.ts'
import { awaitReadyPods } from './find-application.ts'
import { readyNodes, recentProbes } from './probe-scripts.ts'

// node-monitor-grace-period is 50 s, and 300 s with `network: edge`. Before that, another server may have to take over the controller manager.
const NOTICE_SECONDS = 420
/** How long the application gets to serve again, after Kubernetes has noticed. */
const PATIENCE_MS = 30_000
const RETURN_SECONDS = 120

/** Waits until Kubernetes counts none of these nodes as Ready. Only then do Services stop using their pods. @throws UserError at the deadline */
export const waitForNotice = (context: DrillContext, server: ClusterNode, names: readonly string[]) =>
  waitFor({
    ...context,
    what: `Kubernetes to notice the loss of ${names.join(' and ')}`,
    withinSeconds: NOTICE_SECONDS,
    next: 'Check that the leases check passes, because the controller manager marks lost nodes.',
    maxPauseMs: 2_000,
    probe: async (): Promise<Probe<true>> => {
      const [result] = answers(await queryNodes(context, readyNodes(names), [server]))
      return result?.answer.ready === 0 ? { done: true } : { notYet: result ? 'still Ready' : 'no answer' }
    },
  })

/**
 * Waits until the application serves without the lost machines. If it does not, the request log shows that, so the deadline is no error.
 * @param allowedMs how much longer the user's limit lets it fail
 */
export function waitForService(
  context: DrillContext,
  probers: readonly ClusterNode[],
  allowedMs: number,
): Promise<true> {
  const since = context.clock.now()
  return waitFor({
    ...context,
    what: `${QUIET_MS / 1000} s without a failed request`,
    withinSeconds: Math.max(PATIENCE_MS, allowedMs + QUIET_MS) / 1000,
    next: '',
    firstPauseMs: 2_000,
    maxPauseMs: 2_000,
    probe: async (secondsLeft): Promise<Probe<true>> => {
      const results = answers(await queryNodes(context, recentProbes(), probers))
      const quietMs = Math.min(context.clock.now() - since, ...results.map(({ answer }) => answer.quietMs))
      return quietMs >= QUIET_MS || !secondsLeft
        ? { done: true }
        : { notYet: `${Math.floor(quietMs / 1000)} s so far` }
    },
  })
}

/** What of kube-system is not ready now. Empty also if the server does not say. */
export async function findStarting(context: DrillContext, server: ClusterNode): Promise<string[]> {
  const script = awaitSystem({ scope: 'all', withinSeconds: 0 })
  const results = await queryNodes(context, script, [server]).catch(() => [])
  return answers(results).flatMap(({ answer }) => answer.missing)
}

/** No request to an application passes through these. */
const OFF_PATH = [
  'cilium-operator',
  'hubble-relay',
  'rke2-coredns-rke2-coredns-autoscaler',
  'rke2-metrics-server',
  'rke2-snapshot-controller',
]

/** Warns of what is certain to go on crashing. A pod that is merely slow leaves the user nothing to do. */
function waitForSystem(context: DrillContext, server: ClusterNode): Promise<true> {
  const findCertain = watchCrashes()
  const ignored = [...OFF_PATH]
  return waitFor({
    ...context,
    what: 'kube-system',
    withinSeconds: RETURN_SECONDS,
    next: '',
    probe: async (secondsLeft): Promise<Probe<true>> => {
      if (!secondsLeft) return { done: true }
      const script = awaitSystem({
        scope: 'all',
        withinSeconds: secondsToProbe(secondsLeft),
        ignored,
      })
      const [result] = answers(await queryNodes(context, script, [server]))
      for (const crash of findCertain(result?.answer.crashes ?? [])) {
        context.log.warning(describeError(crashFailure(crash)))
        ignored.push(crash.name)
      }
      const missing = result?.answer.missing ?? []
      return missing.length ? { notYet: shorten(missing, 3) } : { done: true }
    },
  })
}

/** A node is Ready before its pods are. Requests may fail again while they return, so the probes go on until then. */
export async function waitForPods(context: DrillContext, server: ClusterNode): Promise<void> {
  await Promise.all([
    awaitReadyPods(context, [server], context.application?.parts ?? [], RETURN_SECONDS),
    waitForSystem(context, server),
  ])
}
