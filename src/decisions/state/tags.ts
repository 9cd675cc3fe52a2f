import { names } from './names.ts'
import { type ClusterNode, type MachineCounts, PROTECTIONS, type Role } from './nodes.ts'
import { readTime } from './read-time.ts'

/** Tag keys. Without `/`, which EC2 does not allow if instance metadata shows tags. */
export const tagKeys = {
  cluster: 'rke2-action:cluster',
  role: 'rke2-action:role',
  index: 'rke2-action:index',
  /** On a machine: how many servers and agents were requested when it was launched. */
  servers: 'rke2-action:servers',
  agents: 'rke2-action:agents',
  group: 'rke2-action:group',
  /** On the user's own machines, which keep their host names. */
  hostname: 'rke2-action:hostname',
  address: 'rke2-action:address',
  /** On machines that reach one another through a tailnet, which also gives them a name. */
  mesh: 'rke2-action:mesh',
  dnsName: 'rke2-action:dns-name',
  /** On the machines of a load balancer of the user's own: the floating address, its VRRP router id, and after how many seconds an idle connection ends. */
  balancerAddress: 'rke2-action:balancer-address',
  balancerRouterId: 'rke2-action:balancer-router-id',
  balancerTimeout: 'rke2-action:balancer-timeout',
  /** On a machine that was launched in another zone, since AWS had no capacity in this one. */
  plannedZone: 'rke2-action:planned-zone',
  expiresAt: 'rke2-action:expires-at',
  run: 'rke2-action:run',
  repository: 'rke2-action:repository',
  rke2Version: 'rke2-action:rke2-version',
  /** On an image that bake-image made, and on its snapshots: the operating system, and the id of the image that it was made from. */
  baseImage: 'rke2-action:base-image',
  baseImageId: 'rke2-action:base-image-id',
  /** On such an image: containerd has the container images already. */
  imported: 'rke2-action:imported',
  /** On the images, snapshots and parameters of a saved cluster: the id of that save. */
  saved: 'rke2-action:saved',
  /** The same id on the machines of the original, until RKE2 runs on them again. */
  saving: 'rke2-action:saving',
  /** On the machines of a copy, whose nodes keep the names of the original: the prefix of those names. */
  nodePrefix: 'rke2-action:node-prefix',
  /** On a machine whose shutdown timer waits after a boot, so that a run can move it. The timer of a machine without this tag doesn't. */
  timerWaits: 'rke2-action:timer-waits',
  /** On a machine: what `protect` or a long lifetime has switched on in EC2. Only that is switched off again. */
  protection: 'rke2-action:protection',
  /** On an EBS volume: the reclaim policy that it had when a server shut down. */
  reclaimPolicy: 'rke2-action:reclaim-policy',
  /** On the user's own machines: the cluster's expiry is one that somebody chose, or it has none. A sweep can't read the settings. */
  ttlChecked: 'rke2-action:ttl-checked',
  /** On the join token: the run that `teardown: on-failure` may delete the cluster for, as it did not work before. */
  startedBy: 'rke2-action:started-by',
  /** On the join token of a cluster that no repository has created: the first one that has changed it. */
  adoptedBy: 'rke2-action:adopted-by',
  /** On the join token: the run and attempt whose job started the cluster, and then failed or was cancelled. */
  failedIn: 'rke2-action:failed-in',
  /** On a machine that a drill has powered off, until it is started again. */
  drill: 'rke2-action:drill',
  /** On a machine that is being removed from its cluster: the next run finishes that. */
  leaving: 'rke2-action:leaving',
  /** Set by the user, on any resource: the sweep keeps the cluster until then. */
  holdUntil: 'rke2-action:hold-until',
  /** The failed run that keeps the cluster for debugging, and until when: its teardown does not delete it before. */
  heldBy: 'rke2-action:held-by',
  /** When a run that was using the cluster was cancelled. */
  cancelledAt: 'rke2-action:cancelled-at',
  /** When a sweep first saw the cluster without an expiry. */
  markedAt: 'rke2-action:marked-at',
} as const

/** The tags that decide when a cluster or a save is deleted. */
export const LIFETIME_KEYS: readonly string[] = [
  tagKeys.expiresAt,
  tagKeys.holdUntil,
  tagKeys.heldBy,
  tagKeys.cancelledAt,
  tagKeys.markedAt,
  tagKeys.saved,
]

/** The value that clears a tag that names a run. A run may not delete tags, and Systems Manager accepts no empty value. */
export const NOBODY = 'nobody'

export type Tags = Readonly<Record<string, string>>

/** What the tags of every resource of a cluster are made of. */
export interface Ownership {
  readonly cluster: string
  /** Milliseconds since the epoch. */
  readonly expiresAt: number
  readonly run: string
  readonly repository: string
  /** The user's own tags. */
  readonly customTags: Tags
}

export function clusterTags({ cluster, expiresAt, run, repository, customTags }: Ownership): Tags {
  return {
    ...customTags,
    [tagKeys.cluster]: cluster,
    [tagKeys.expiresAt]: timeTag(expiresAt),
    [tagKeys.run]: run,
    [tagKeys.repository]: repository,
  }
}

/**
 * Tags for machines that are launched in one call. They all get the same tags, with the index of the first machine. EC2's launch
 * index is added to it, so that a thousand agents don't need a call each.
 */
export function launchTags(launch: {
  name: string
  role: Role
  firstIndex: number
  group: string | undefined
  plannedZone: string | undefined
  rke2Version: string
  wanted: MachineCounts
}): Tags {
  return {
    Name: launch.name,
    [tagKeys.role]: launch.role,
    [tagKeys.index]: String(launch.firstIndex),
    ...(launch.group ? { [tagKeys.group]: launch.group } : {}),
    ...(launch.plannedZone ? { [tagKeys.plannedZone]: launch.plannedZone } : {}),
    [tagKeys.rke2Version]: launch.rke2Version,
    [tagKeys.timerWaits]: 'true',
    [tagKeys.servers]: String(launch.wanted.servers),
    [tagKeys.agents]: String(launch.wanted.agents),
  }
}

/** Prefix of the tags that say which Kubernetes cluster created or uses an AWS resource. */
export const KUBERNETES_TAG = 'kubernetes.io/cluster/'

/**
 * The tag that Kubernetes' AWS controllers set on what they create for a cluster: load balancers, volumes, security groups. The value
 * `shared` is for resources that they only use.
 */
export const kubernetesTag = (cluster: string) => ({ key: `${KUBERNETES_TAG}${cluster}`, value: 'owned' })

/**
 * The tag that the AWS Load Balancer Controller sets on the load balancers, target groups and security groups that it creates. It
 * does not set `kubernetesTag`.
 */
export const controllerTag = (cluster: string) => ({ key: 'elbv2.k8s.aws/cluster', value: cluster })

/** Any one of these tags means that a controller inside the cluster created the resource. */
export const kubernetesTags = (cluster: string) => [kubernetesTag(cluster), controllerTag(cluster)]

/** UTC to the second: 2026-11-21T19:00:00Z. */
export const timeTag = (time: number) => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z')

/** The later of two times; NaN means none. */
export const latestTime = (a: number, b: number) =>
  Number.isNaN(a) ? b : Number.isNaN(b) ? a : Math.max(a, b)

/** Milliseconds since the epoch, for timers and messages; NaN if the tag is missing or not a time. A deletion needs `readTime`. */
export function timeOfTag(tag: string | undefined): number {
  const time = readTime(tag)
  return time.state === 'time' ? time.at : Number.NaN
}

/** A node's name becomes part of paths and commands, but a machine's agent or anybody who edits a tag may choose it. @returns '' if it is unsafe */
export const validName = (name = ''): string => (/^\w[\w.-]{0,252}$/.test(name) ? name : '')

type TaggedNode = Omit<ClusterNode, 'instanceId' | 'privateIp' | 'zone' | 'instanceType' | 'state'>

/** Reads a machine's tags; undefined if it is not a node of ours. @param launchIndex starts at 0 */
export function nodeOfTags(tags: Tags, launchIndex: number): TaggedNode | undefined {
  const { [tagKeys.cluster]: cluster, [tagKeys.role]: role, [tagKeys.index]: first } = tags
  const {
    [tagKeys.rke2Version]: rke2Version = '',
    [tagKeys.group]: group,
    [tagKeys.plannedZone]: zone,
    [tagKeys.saving]: saving,
  } = tags
  const prefix = validName(tags[tagKeys.nodePrefix]) || undefined
  if (!cluster || (role !== 'server' && role !== 'agent') || !/^\d+$/.test(first ?? '')) return undefined
  const index = Number(first) + launchIndex
  const protection = PROTECTIONS.find((one) => one === tags[tagKeys.protection])
  return {
    name: names.node(prefix ?? cluster, role, index),
    ...(prefix ? { prefix } : {}),
    ...(saving ? { saving } : {}),
    role,
    index,
    ...(group ? { group } : {}),
    ...(zone ? { plannedZone: zone } : {}),
    rke2Version,
    ...wantedOf(tags),
    expiresAt: timeOfTag(tags[tagKeys.expiresAt]),
    underDrill: tagKeys.drill in tags,
    ...(tagKeys.timerWaits in tags ? { timerWaits: true } : {}),
    ...(tagKeys.leaving in tags ? { leaving: true } : {}),
    ...(protection ? { protection } : {}),
  }
}

function wantedOf({ [tagKeys.servers]: servers = '', [tagKeys.agents]: agents = '' }: Tags) {
  if (!/^\d+$/.test(servers) || !/^\d+$/.test(agents)) return {}
  return { wanted: { servers: Number(servers), agents: Number(agents) } }
}
