import {
  findService,
  isActive,
  isIngressController,
  ownerOf,
  podsOf,
  portsOf,
  serviceNamed,
  servicesUsedBy,
  titleOf,
} from './look-up.ts'
import { evaluatePolicies, isOfRke2, isolating, OWN_NAMESPACE } from './network-policies.ts'
import { listNames } from './problem.ts'
import type { Pod, Service, Snapshot } from './snapshot.ts'

/** A Deployment, or another owner of pods, that a request needs. */
export interface Part {
  /** `Deployment shop/web` */
  readonly owner: string
  /** Whether it gets the requests. Otherwise a part that does names its Service. */
  readonly isFront: boolean
  /** Those that are ready. */
  readonly pods: readonly { name: string; node: string }[]
  /** The claim that ties its only pod to a node. */
  readonly pinnedClaim?: string | undefined
}

/** What is behind a URL. */
export interface Application {
  readonly parts: readonly Part[]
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

/** Follows a URL through an Ingress, a NodePort or a Service to its pods. Undefined if it leads to none that is known. */
export function findApplication(snapshot: Snapshot, address: Address): Application | undefined {
  const direct = directService(snapshot, address)
  const service = direct ?? routedService(snapshot, address)
  const front = service ? podsOf(snapshot, service) : podsWithHostPort(snapshot, address)
  if (!front.length) return undefined
  const all = new Set(front)
  for (const pod of all)
    for (const used of servicesUsedBy(snapshot, pod))
      for (const other of podsOf(snapshot, used)) all.add(other)
  const parts = [...new Set([...all].map(ownerOf))].map((owner): Part => {
    const ready = [...all].filter((pod) => ownerOf(pod) === owner && pod.ready)
    const pods = ready.flatMap(({ replicas }) => replicas.map(({ name, node }) => ({ name, node })))
    const isFront = front.some((pod) => ownerOf(pod) === owner)
    return {
      owner,
      isFront,
      pods,
      pinnedClaim: ready.length === 1 ? pinnedClaimOf(snapshot, ready) : undefined,
    }
  })
  return {
    parts,
    isReady: [...all].every(({ ready }) => ready),
    blocked: direct ? describeBlock(snapshot, front) : '',
  }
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
    : 'Allow its port without from, or probe it through an Ingress.'
  return `Probes come from nodes, and ${names} restricts who reaches ${ownerOf(pod)}. ${next}`
}

/** The pods of a part on these nodes. */
export const podsOn = ({ pods }: Part, nodes: readonly string[]) =>
  pods.filter(({ node }) => nodes.includes(node))

/**
 * The candidate whose loss tests the application most: one that has a pod behind the URL, then one that takes a whole part with it, then the
 * one with the most pods. Of equal ones the first wins.
 */
export function chooseVictim<Candidate>(
  application: Application | undefined,
  candidates: readonly Candidate[],
  nodesOf: (candidate: Candidate) => readonly string[],
): Candidate | undefined {
  const scoreOf = (candidate: Candidate) => {
    const hit = (application?.parts ?? []).filter((part) => podsOn(part, nodesOf(candidate)).length)
    const counts = hit.map((part) => ({ ...part, lost: podsOn(part, nodesOf(candidate)).length }))
    return (
      1e6 * Number(hit.some(({ isFront }) => isFront)) +
      1e3 * counts.filter(({ lost, pods }) => lost === pods.length).length +
      counts.reduce((sum, { lost }) => sum + lost, 0)
    )
  }
  return candidates.toSorted((one, other) => scoreOf(other) - scoreOf(one))[0]
}

/** A reason why the loss of one node takes a part down, and what to change. */
export interface WeakPoint {
  readonly node: string
  readonly what: string
  readonly remedy: string
}

const SPREAD = 'spread them with topologySpreadConstraints on kubernetes.io/hostname'

/** The single points of failure behind the URL. Several owners behind one Service stand in for each other. */
export function weakPointsOf({ parts }: Application): WeakPoint[] {
  const frontNodes = new Set(
    parts.flatMap(({ isFront, pods }) => (isFront ? pods.map(({ node }) => node) : [])),
  )
  return parts.flatMap(({ owner, isFront, pods, pinnedClaim }) => {
    const node = pods[0]?.node
    if (!node || pods.some((pod) => pod.node !== node) || (isFront && frontNodes.size > 1)) return []
    const who = isFront ? owner : `${owner}, which the application uses,`
    const has = pods.length === 1 ? 'one replica,' : `all ${pods.length} replicas`
    const volume = pinnedClaim ? `, and its volume ${pinnedClaim} is bound to that node` : ''
    const remedy = pinnedClaim
      ? `Replicate the data of ${owner}: each replica needs a volume of its own, or storage that several nodes can mount.`
      : `Give ${owner} replicas on several nodes, and ${SPREAD}.`
    return { node, what: `${who} has ${has} on ${node}${volume}`, remedy }
  })
}
