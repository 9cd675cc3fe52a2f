import type { Context } from '../../context/context.ts'
import { askServers } from '../../context/running-versions.ts'
import { type Applied, describeStaleTimers } from '../../decisions/state/applied.ts'
import type { ClusterView } from '../../decisions/state/cluster-view.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import { findApplied } from '../../platform/nodes/find-applied.ts'
import { ssmRunner } from '../../platform/nodes/ssm-runner.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { batches } from '../../runtime/batches.ts'

type TimerContext = Pick<Context, 'aws' | 'clock' | 'log' | 'signal'>

// A machine that does not answer must not hold up a command that has all clusters of a region to look at.
const ANSWER_MS = 15_000

/** What those of the servers act on that answer within seconds. Never throws. */
export function askApplied(
  { aws, clock, signal }: TimerContext,
  servers: readonly ClusterNode[],
  options = { withVersions: false },
): Promise<(Applied & { versions: string[] })[]> {
  const runner = ssmRunner({ ssm: aws.ssm, clock, signal: anySignal(signal, AbortSignal.timeout(ANSWER_MS)) })
  return askServers({ runner }, { servers, agents: [] }, findApplied(options))
}

/** For a command that reports the end in a cluster's tags, and moves no timer. */
export function warnAboutTimers(
  { clock, log }: TimerContext,
  view: ClusterView,
  applied: readonly Applied[],
): void {
  const warning = describeStaleTimers(view, applied, clock.now())
  if (warning) log.warning(warning)
}

/** Run Command throttles more. */
export const CLUSTERS_AT_ONCE = 5

/** Warns about each cluster whose timers differ from its tags. One server is asked: an edit of some tags shows in the tags themselves. Never throws. */
export async function checkTimers(context: TimerContext, views: readonly ClusterView[]): Promise<void> {
  if (!views.length) return
  const instances = await findInstances(context.aws.ec2, {}).catch(() => [])
  const check = async (view: ClusterView) => {
    const server = instances.find(
      ({ node, state, tags }) =>
        tags[tagKeys.cluster] === view.name && node?.role === 'server' && state === 'running',
    )?.node
    warnAboutTimers(context, view, await askApplied(context, server ? [server] : []))
  }
  for (const some of batches(views, CLUSTERS_AT_ONCE)) await Promise.all(some.map(check))
}
