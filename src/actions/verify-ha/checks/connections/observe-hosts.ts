import { groupBy } from '../../../../runtime/group-by.ts'
import { HOST_PEERS, type NodeProbe } from '../probes/node-script.ts'
import { answers, type NodeAnswer } from '../probes/query-nodes.ts'
import { isFailed, type Observation, pairKey } from './observation.ts'
import { NO_ADDRESS, unreachedFrom } from './unreached.ts'

type HostAnswers = readonly NodeAnswer<NodeProbe>[]

/** How many others each host tries. */
export const peersOf = (hosts: HostAnswers): number => Math.min(hosts.length - 1, HOST_PEERS)

/** The requests of each host to Cilium's health checks on the others. A pair that a node did not report has failed. */
export function observeHosts(hosts: HostAnswers): Observation[] {
  if (hosts.length < 2) return []
  const all = hosts.flatMap((one) => observeHost(one, hosts))
  const lacksEndpoints = answers(hosts).every(
    ({ answer }) => !answer.reached && answer.failed.some(({ why }) => why === NO_ADDRESS),
  )
  return all.map((one) =>
    lacksEndpoints && one.why === (one.path === 'health-host' ? 'connection refused' : NO_ADDRESS)
      ? { ...one, outcome: 'untried', why: 'Cilium’s health endpoints are turned off' }
      : one,
  )
}

function observeHost(host: HostAnswers[number], hosts: HostAnswers): Observation[] {
  const base = { from: host.node.name, to: '', outcome: 'failed' } as const
  const failed = unreachedFrom(host, hosts).flatMap(({ path, why, count, to }): Observation[] => {
    const seen = { ...base, path: `health-${path}`, why } as const
    const named = to.slice(0, HOST_PEERS)
    const unnamed = Math.min(count, HOST_PEERS) - named.length
    return [...named.map((name) => ({ ...seen, to: name })), ...(unnamed > 0 ? [{ ...seen, unnamed }] : [])]
  })
  const count = (some: readonly Observation[]) =>
    new Set(some.flatMap(({ to }) => to || [])).size + some.reduce((sum, { unnamed = 0 }) => sum + unnamed, 0)
  const reached = 'answer' in host ? host.answer.reached : 0
  const unnamed = peersOf(hosts) - reached - count(failed)
  if (unnamed > 0) failed.push({ ...base, path: 'health-unknown', why: 'for other reasons', unnamed })
  const passed = (['health-host', 'health-pod', 'health-unknown'] as const)
    .filter(
      (path) => count(failed.filter((one) => [path, 'health-unknown'].includes(one.path))) < peersOf(hosts),
    )
    .map((path): Observation => ({ ...base, path, outcome: 'passed', why: '' }))
  return [...failed, ...passed]
}

/**
 * The observations, with a failed health check lowered to `degraded` if the real paths between its two nodes
 * work: applications don't need Cilium's health checks.
 */
export function compareWithPods(all: readonly Observation[]): Observation[] {
  const failed = (path: Observation['path']) => all.filter((one) => one.path === path && isFailed(one))
  const pairs = (path: Observation['path']) => new Set(failed(path).map(pairKey))
  const passing = (path: Observation['path']) =>
    new Set(all.flatMap((one) => (one.path === path && one.outcome === 'passed' ? one.from : [])))
  const [connected, workingApis] = [passing('pod'), passing('from-api')]
  const [podFailures, apiFailures, healthFailures] = [pairs('pod'), pairs('from-api'), pairs('health-pod')]
  // Nodes whose health endpoint no host reaches, although an API server reaches a pod there by the same route.
  const deadEndpoints = new Set(
    [...groupBy(failed('health-pod'), ({ to }) => to)].flatMap(([to, some]) =>
      some.length >= Math.min(connected.size - 1, HOST_PEERS) &&
      some.some((one) => workingApis.has(one.from) && !apiFailures.has(pairKey(one)))
        ? to
        : [],
    ),
  )
  function isHarmless(one: Observation): boolean {
    const pair = pairKey(one)
    if (!connected.has(one.from) || !connected.has(one.to) || podFailures.has(pair)) return false
    const isDead = deadEndpoints.has(one.to) && !apiFailures.has(pair)
    if (one.path === 'health-host') return isDead || !healthFailures.has(pair)
    return one.path === 'health-pod' && isDead
  }
  return all.map((one) => (isFailed(one) && isHarmless(one) ? { ...one, outcome: 'degraded' } : one))
}
