import { listNames } from '../../runtime/name-ranges.ts'
import { type Dependency, dependenciesOf, isObserved, type Links, NO_LINKS } from './dependencies.ts'
import {
  findService,
  isActive,
  isIngressController,
  nodesOf,
  ownerOf,
  podsOf,
  portsOf,
  SYSTEM,
  serviceNamed,
  titleOf,
} from './look-up.ts'
import { evaluatePolicies, isOfRke2, isolating, OWN_NAMESPACE } from './network-policies.ts'
import type { Pod, Service, Snapshot } from './snapshot.ts'
import { isStateful } from './stateful.ts'

/** A Deployment, or another owner of pods, that a request needs. */
export interface Part {
  /** `Deployment shop/web` */
  readonly owner: string
  /** Whether it gets the probe's requests, connections lead to it, or only a name in a configuration. */
  readonly foundBy: 'probe' | 'connection' | 'configuration'
  /** The node of all its pods, unless another owner behind the same Service stands in for it elsewhere. */
  readonly onlyNode: string | undefined
  readonly isStateful: boolean
  /** The nodes of the pods that are in use, such as a database's primary. */
  readonly usedNodes: readonly string[]
  /** Those that are ready. */
  readonly pods: readonly { name: string; node: string }[]
  /** The claim that ties its only pod to a node. */
  readonly pinnedClaim?: string | undefined
}

/** What is behind a URL. */
export interface Application {
  readonly parts: readonly Part[]
  /** Those of its parts. */
  readonly namespaces: readonly string[]
  /** Other workloads that run on one node: those in its namespaces, and those that a part only names. */
  readonly others: readonly { owner: string; node: string; isNamed: boolean }[]
  /** The parts whose connections are unknown, so that only their configuration says what they use. */
  readonly unobserved: readonly string[]
  readonly links: Links
  /** Whether all its pods are ready. */
  readonly isReady: boolean
  /** Which policies keep nodes from reaching it, and what to change. Empty if none does. */
  readonly blocked: string
}

/** Where a probe connects. */
export interface Address {
  readonly url: URL
  /** Differs from the URL's for a port of the runner that `expose` maps. */
  readonly port: number
  /** Whether it is the cluster's load balancer. */
  readonly isBalancer: boolean
}

const isAddress = (host: string) => /^[\d.]+$/.test(host)

/**
 * Follows a URL through an Ingress, a NodePort or a Service to its pods, and on to what these use.
 * @returns undefined if it leads to no pod that is known
 */
export function findApplication(
  snapshot: Snapshot,
  address: Address,
  links = NO_LINKS,
): Application | undefined {
  const direct = directService(snapshot, address)
  const service = direct ?? routedService(snapshot, address)
  const front = service ? podsOf(snapshot, service) : podsWithHostPort(snapshot, address)
  if (!front.length) return undefined
  const usedBy = (pod: Pod) => dependenciesOf(snapshot, links, pod)
  const seen = followAll(front, (pod) => usedBy(pod).filter(({ isSeen }) => isSeen))
  const used = followAll(front, (pod) =>
    usedBy(pod).filter(({ isSeen }) => isSeen || !isObserved(links, pod)),
  )
  const owners = ownersIn(used)
  const all = owners.flatMap((owner) => podsOwnedBy(snapshot, owner))
  const parts = owners.map((owner): Part => {
    const ready = podsOwnedBy(snapshot, owner).filter((pod) => pod.ready)
    const ways = used.filter((way) => ownersIn([way]).includes(owner))
    const evidence = ownersIn(seen).includes(owner) ? 'connection' : 'configuration'
    return {
      owner,
      foundBy: front.some((pod) => ownerOf(pod) === owner) ? 'probe' : evidence,
      onlyNode: ways.some(({ pods }) => onlyNodeOf(pods)) ? onlyNodeOf(ready) : undefined,
      isStateful: ready.some(isStateful),
      usedNodes: ways.flatMap(({ node, pods }) => node ?? nodesOf(pods)),
      pods: ready.flatMap(({ replicas }) => replicas.map(({ name, node }) => ({ name, node }))),
      pinnedClaim: ready.length === 1 ? pinnedClaimOf(snapshot, ready) : undefined,
    }
  })
  return {
    parts,
    namespaces: [...new Set(all.map(({ namespace }) => namespace))],
    others: othersOf(snapshot, all, ownersIn(all.flatMap(usedBy))),
    unobserved: ownersIn([{ pods: all.filter((pod) => !isObserved(links, pod)) }]),
    links,
    isReady: all.every(({ ready }) => ready),
    blocked: direct ? describeBlock(snapshot, front) : '',
  }
}

/** The front, what it uses, what that uses, and so on. */
function followAll(front: readonly Pod[], usedBy: (pod: Pod) => Dependency[]): Dependency[] {
  const found: Dependency[] = [{ pods: front, isSeen: true }]
  const reached = new Set(front)
  for (const pod of reached)
    for (const dependency of usedBy(pod)) {
      found.push(dependency)
      for (const next of dependency.pods) reached.add(next)
    }
  return found
}

const ownersIn = (groups: readonly Pick<Dependency, 'pods'>[]) => [
  ...new Set(groups.flatMap(({ pods }) => pods.map(ownerOf))),
]

const podsOwnedBy = ({ pods }: Snapshot, owner: string) =>
  pods.filter((pod) => isActive(pod) && ownerOf(pod) === owner)

function onlyNodeOf(pods: readonly Pod[]): string | undefined {
  const [node, second] = nodesOf(pods.filter(({ ready }) => ready))
  return second ? undefined : node
}

function othersOf(snapshot: Snapshot, own: readonly Pod[], named: readonly string[]): Application['others'] {
  const isBeside = ({ namespace }: Pod) =>
    namespace !== SYSTEM && own.some((pod) => pod.namespace === namespace)
  const pods = snapshot.pods
    .filter((pod) => isActive(pod) && pod.owner.kind !== 'Job' && !own.includes(pod))
    .filter((pod) => isBeside(pod) || named.includes(ownerOf(pod)))
  return ownersIn([{ pods }]).flatMap((owner) => {
    const node = onlyNodeOf(podsOwnedBy(snapshot, owner))
    return node ? { owner, node, isNamed: named.includes(owner) } : []
  })
}

function directService(
  snapshot: Snapshot,
  { url: { hostname }, port, isBalancer }: Address,
): Service | undefined {
  const { name = '', namespace = '' } = serviceNamed(snapshot, hostname, 'default') ?? {}
  const isNode = isBalancer || isAddress(hostname)
  return (
    findService(snapshot, namespace, name) ??
    snapshot.services.find(({ clusterIp, addresses }) => [clusterIp, ...addresses].includes(hostname)) ??
    snapshot.services.find(({ ports }) => isNode && ports.some(({ nodePort }) => nodePort === port))
  )
}

function routedService(snapshot: Snapshot, { url: { hostname, pathname }, port, isBalancer }: Address) {
  const isHost = (host: string) =>
    host ? [hostname, hostname.replace(/^[^.]+/, '*')].includes(host) : isBalancer || isAddress(hostname)
  const [route] = snapshot.ingresses
    .flatMap(({ namespace, routes }) => routes.map((one) => ({ ...one, namespace })))
    .filter(({ host, path }) => [80, 443].includes(port) && isHost(host) && pathname.startsWith(path))
    .toSorted((one, other) => other.host.length - one.host.length || other.path.length - one.path.length)
  return route && findService(snapshot, route.namespace, route.service)
}

const podsWithHostPort = ({ pods }: Snapshot, { url, port, isBalancer }: Address) =>
  pods.filter(
    (pod) =>
      (isBalancer || isAddress(url.hostname)) &&
      isActive(pod) &&
      !isIngressController(pod) &&
      portsOf(pod).some(({ hostPort }) => hostPort === port),
  )

function pinnedClaimOf({ claims, pinnedVolumes }: Snapshot, pods: readonly Pod[]): string | undefined {
  const isMounted = ({ namespace, name }: Snapshot['claims'][number]) =>
    pods.some((pod) => pod.namespace === namespace && pod.claims.includes(name))
  return claims.find((claim) => isMounted(claim) && pinnedVolumes.includes(claim.volume))?.name
}

function describeBlock(snapshot: Snapshot, [pod]: readonly Pod[]): string {
  if (!pod) return ''
  const isOpen = portsOf(pod).some(({ containerPort: port, name, protocol }) => {
    const peer = { namespace: '', labels: {} }
    return (
      evaluatePolicies(snapshot, { direction: 'ingress', pod, peer, port, protocol, portNames: [name] }) ===
      'allowed'
    )
  })
  const policies = isOpen ? [] : isolating(snapshot, pod, 'ingress')
  if (!policies.length) return ''
  const names = listNames(policies.map(titleOf))
  const next = policies.some(isOfRke2)
    ? OWN_NAMESPACE
    : 'Allow its port without from, or probe it through an Ingress: set probe to http://HOST/PATH of its rule, or on the runner to http://localhost:8080/PATH with expose: 8080:80.'
  return `Probes come from nodes, and ${names} restricts who reaches ${ownerOf(pod)}. ${next}`
}

/** The pods of a part on these nodes. */
export const podsOn = ({ pods }: Part, nodes: readonly string[]) =>
  pods.filter(({ node }) => nodes.includes(node))

/** The candidate whose loss tests the application most. Of equal ones the first wins. */
export function chooseVictim<Candidate>(
  application: Application | undefined,
  candidates: readonly Candidate[],
  namesOf: (candidate: Candidate) => readonly string[],
): Candidate | undefined {
  const ranked = candidates.map((candidate) => ({
    candidate,
    harm: application ? harmOf(application, namesOf(candidate)) : [],
  }))
  return ranked.toSorted((a, b) => b.harm.map((count, at) => count - (a.harm[at] ?? 0)).find(Boolean) ?? 0)[0]
    ?.candidate
}

/** Counts what the loss of these nodes takes away, beginning with what is most likely to stop requests. */
function harmOf({ parts, others }: Application, nodes: readonly string[]): number[] {
  const hit = parts.filter((part) => podsOn(part, nodes).length)
  const whole = hit.filter(
    (part) => part.onlyNode || (part.pods.length > 1 && podsOn(part, nodes).length === part.pods.length),
  )
  const certain = whole.filter(({ foundBy }) => foundBy !== 'configuration')
  return [
    certain.filter(({ foundBy }) => foundBy === 'probe'),
    certain.filter(({ pinnedClaim }) => pinnedClaim),
    certain,
    whole.filter(({ pinnedClaim }) => pinnedClaim),
    whole,
    hit.filter(({ foundBy }) => foundBy === 'probe'),
    hit.filter(({ usedNodes }) => usedNodes.every((node) => nodes.includes(node))),
    others.filter(({ node, isNamed }) => isNamed && nodes.includes(node)),
    hit.flatMap((part) => podsOn(part, nodes)),
  ].map(({ length }) => length)
}

/** A reason why the loss of one node takes a part down, and what to change. */
export interface WeakPoint {
  readonly node: string
  /** Whether only a configuration says that the application uses the part. */
  readonly isGuess: boolean
  readonly what: string
  readonly remedy: string
}

const SPREAD = 'spread them with topologySpreadConstraints on kubernetes.io/hostname'

const ROLES = {
  probe: '',
  connection: ', which the application uses,',
  configuration: ', which the application’s configuration names,',
}

/** The single points of failure behind the URL. */
export function weakPointsOf({ parts }: Application): WeakPoint[] {
  return parts.flatMap(({ owner, foundBy, onlyNode: node, pods, pinnedClaim }) => {
    if (!node) return []
    const has = pods.length === 1 ? 'one replica,' : `all ${pods.length} replicas`
    const volume = pinnedClaim ? `, and its volume ${pinnedClaim} is bound to that node` : ''
    const remedy = pinnedClaim
      ? `Replicate the data of ${owner}: each replica needs a volume of its own, or storage that several nodes can mount.`
      : `Give ${owner} replicas on several nodes, and ${SPREAD}.`
    const what = `${owner}${ROLES[foundBy]} has ${has} on ${node}${volume}`
    return { node, isGuess: foundBy === 'configuration', what, remedy }
  })
}
