import { compact } from '../../../../runtime/compact.ts'
import { type Facts, gatherFacts } from '../probes/facts.ts'
import { fail } from '../verdict/check.ts'
import { couldNotRun } from '../verdict/run-checks.ts'
import { WITHOUT_CILIUM } from '../verdict/select-checks.ts'
import { healthPathOf, isFailed, type Observation, type Observed } from './observation.ts'
import { compareWithPods, observeHosts } from './observe-hosts.ts'
import { observePaths, untried } from './observe-paths.ts'
import { findDenials, markDenied, mayBeDenied } from './policy-drops.ts'
import { tryPaths } from './try-paths.ts'

const NO_NODES = fail('no-nodes', 'the cluster has no nodes', 'Create the cluster first.')

/** Tries every path once, and lists what has happened. @throws UserError if the nodes can't be listed */
export async function observeConnectivity(facts: Facts): Promise<Observed> {
  const { context } = facts
  const hasCilium = !context.isForeign || Boolean((await facts.clusterAtOnce()).cilium.daemonset)
  const [hosts, result] = await Promise.all([
    hasCilium ? facts.network() : [],
    context.startsPods ? tryPaths(facts).catch((error: unknown) => couldNotRun(error, context)) : undefined,
  ])
  const [tried, thrown] = result && 'results' in result ? [result] : [undefined, result]
  const error = hasCilium && !hosts.length ? NO_NODES : thrown
  const observations = compact<Observation>([
    ...observeHosts(hosts),
    ...(tried ? observePaths(tried) : []),
    !hasCilium && untried('health-pod', WITHOUT_CILIUM.detail),
    !result &&
      untried('test-pod', 'the paths from pods and API servers, because the pods check was left out'),
    error && { from: '', to: '', path: 'check', outcome: 'failed', why: error.detail },
  ])
  const observed = { observations, hosts, tried, error, network: await findNetwork(facts, observations) }
  const suspects = observations.filter(mayBeDenied)
  const tryAgain = () =>
    Promise.all([
      suspects.some(healthPathOf) && gatherFacts(context).network(),
      suspects.some(({ request }) => request) && tried?.tryAgain(),
    ])
  const marked = suspects.length
    ? markDenied(observed, await findDenials(facts, hasCilium, tryAgain))
    : observations
  return { ...observed, observations: compareWithPods(marked) }
}

/**
 * What carries the pod network, for the remedy of a failed health check. The cluster's own setting counts;
 * the inputs of this step are only the fallback.
 */
async function findNetwork(
  { context, cluster }: Facts,
  observations: readonly Observation[],
): Promise<Observed['network']> {
  const isNeeded = observations.some((one) => isFailed(one) && healthPathOf(one))
  const probe = isNeeded ? await cluster().catch(() => undefined) : undefined
  return probe?.cilium ?? context
}
