import { allNodes } from '../../../../decisions/state/nodes.ts'
import { groupBy } from '../../../../runtime/group-by.ts'
import { sourceOfPath } from '../../report/paths.ts'
import type { Facts } from '../probes/facts.ts'
import { answers, queryNodes } from '../probes/query-nodes.ts'
import { TEST_PORT } from '../test-pods/test-pod-manifests.ts'
import { isFailed, isUnanswered, type Observation, type Observed } from './observation.ts'
import {
  dropsScript,
  HEALTH_PORT,
  type PathDrop,
  type PathFailure,
  type Targets,
  watchDropsScript,
} from './path-scripts.ts'
import type { TriedPaths } from './try-paths.ts'

// Excusing failures whenever a policy exists would hide every real fault. So a request counts as denied only if Cilium was seen to drop it.

/** The user's policies, and what each node has dropped because of one. Without Cilium, the drops are unknown. */
interface Denials {
  readonly policies: Targets['policies']
  readonly nodes?: readonly { name: string; addresses: readonly string[]; drops: readonly PathDrop[] }[]
}

/**
 * Whether a network policy could excuse this failure. Never for the API server's calls to a kubelet or a webhook,
 * where a denial does real harm, nor for full-size packets, because no policy depends on a packet's size.
 */
export const mayBeDenied = (one: Observation): boolean =>
  isFailed(one) &&
  (one.request
    ? !['full-size', 'kubelet', 'extension'].includes(one.path)
    : ['health-host', 'health-pod'].includes(one.path)) &&
  // A DNS pod that can't reach its upstream still answers.
  (isUnanswered(one) || one.path === 'outside-name')

/** Watches all nodes while the probes run again, if the cluster has a policy that could matter. */
export async function findDenials(
  facts: Facts,
  hasCilium: boolean,
  tryAgain: () => Promise<unknown>,
): Promise<Denials> {
  const { context, namespace } = facts
  // Without the API, the failures stand.
  const { policies = [], dns } = (await facts.targets().catch(() => undefined)) ?? {}
  if (!dns || !policies.length || !hasCilium) return { policies }
  const all = allNodes(await facts.nodes())
  const watching = await queryNodes(
    context,
    watchDropsScript(
      namespace,
      dns.endpoints.map(({ address }) => address),
    ),
    all,
  )
  await tryAgain()
  const watched = await queryNodes(
    context,
    dropsScript(namespace),
    answers(watching).map(({ node }) => node),
  )
  return { policies, nodes: answers(watched).map(({ node: { name }, answer }) => ({ name, ...answer })) }
}

/** The observations, with `denied` for each failure that a policy has caused. */
export function markDenied(observed: Observed, { policies, nodes }: Denials): Observation[] {
  const findDrop = nodes && dropFinder(observed, nodes)
  return observed.observations.map((one) => {
    if (!mayBeDenied(one)) return one
    const isToSystem = ['dns', 'dns-pod', 'outside-name'].includes(one.path)
    const possible = policies.filter(({ isForSystem }) => isToSystem || !isForSystem)
    const deniedBy = findDrop
      ? blame(possible, findDrop(one))
      : // The policies of RKE2's CIS profile allow DNS.
        listPolicies(possible.filter(({ name }) => !name.includes('kube-system/default-network-')))
    return deniedBy ? { ...one, outcome: 'denied', deniedBy } : one
  })
}

/** A pod's packet to another node may arrive with the address of its own node. */
const MASQUERADED = ['api', 'api-service', 'node', 'node-port']

/** @returns a function that finds the drop with the same source and target as an observation */
function dropFinder({ hosts, tried }: Observed, nodes: NonNullable<Denials['nodes']>) {
  const drops = nodes.flatMap(({ name, drops }) =>
    drops.flatMap((drop) => drop.sources.map((source) => ({ ...drop, source, on: name }))),
  )
  const bySource = groupBy(drops, ({ source }) => source)
  const ofNode = new Map(nodes.map(({ name, addresses }) => [name, addresses]))
  const ofPod = new Map(tried?.pods.running.map(({ node, address }) => [node.name, [address]]))
  const hostAt = new Map(hosts.map(({ node }) => [node.privateIp, node.name]))
  const sentBy = (addresses: readonly string[] = []) => addresses.flatMap((one) => bySource.get(one) ?? [])
  return ({ from, to, path, request }: Observation): PathDrop | undefined => {
    const byNode = sentBy(ofNode.get(from))
    if (!request || !tried)
      return byNode.find(
        ({ port, address, on }) =>
          port === HEALTH_PORT &&
          (path === 'health-host'
            ? hostAt.get(address) === to
            : !hostAt.has(address) && [from, to].includes(on)),
      )
    const sent =
      sourceOfPath(request.path) === 'pod'
        ? [...sentBy(ofPod.get(from)), ...(MASQUERADED.includes(path) ? byNode : [])]
        : byNode
    const targets = [request, ...endpointsOf(request, tried)]
    const forwarded = path === 'outside-name' ? sentBy(targets.map(({ address }) => address)) : []
    // The addresses of a DNS cache's pods are unknown, so any address matches.
    const isCached = tried.targets.hasDnsCache && !to && ['dns', 'outside-name'].includes(path)
    return (
      sent.find(
        ({ address, port, protocol }) =>
          protocol === request.protocol &&
          targets.some((one) => one.port === port && (isCached || one.address === address)),
      ) ?? forwarded[0]
    )
  }
}

/** The endpoints of the Service that a request went to. A drop names the chosen endpoint, not the Service. */
function endpointsOf(
  { path, address }: PathFailure,
  { pods, targets }: TriedPaths,
): { address: string; port: number }[] {
  if (path === 'service' || path === 'node-port')
    return pods.running.flatMap((pod) =>
      pods.service?.backends.includes(pod.node.name) ? { address: pod.address, port: TEST_PORT } : [],
    )
  return [targets.api, targets.dns].find((service) => service.address === address)?.endpoints ?? []
}

function blame(policies: Targets['policies'], drop: PathDrop | undefined): string {
  if (!drop) return ''
  const likely = policies.filter(({ denies }) => denies === drop.isByDenyRule)
  return listPolicies(likely.length ? likely : policies)
}

const SHOWN = 3

/** `NetworkPolicy a/b or NetworkPolicy a/c`; empty for none. */
export function listPolicies(policies: Targets['policies']): string {
  const names = policies.slice(0, SHOWN).map(({ name }) => name)
  return [...names, ...(policies.length > SHOWN ? [`${policies.length - SHOWN} more`] : [])].join(' or ')
}
