/** `server` and `agent` are RKE2's own words for control-plane and worker nodes. */
export type Role = 'server' | 'agent'

/** What one of the user's own machines is for: it becomes a node, or part of the load balancer. */
export type MachineRole = Role | 'balancer'
export const MACHINE_ROLES: readonly MachineRole[] = ['server', 'agent', 'balancer']

export type ServerPart = 'etcd' | 'apiserver'

export interface MachineCounts {
  readonly servers: number
  readonly agents: number
}

/** What an instance is protected against: a shutdown only stops it, and EC2 may also refuse to terminate it. */
export const PROTECTIONS = ['shutdown', 'shutdown+termination'] as const
export type Protection = (typeof PROTECTIONS)[number]

/** Whether `protect` has switched on EC2's termination protection. A user may have done that too, which doesn't count. */
export const isLockedByUs = (node: Pick<ClusterNode, 'protection'> | undefined): boolean =>
  node?.protection === 'shutdown+termination'

/** A machine of a cluster, from its tags and from EC2. `name` is its node name in Kubernetes. */
export interface ClusterNode {
  readonly instanceId: string
  readonly name: string
  readonly role: Role
  /** What this server doesn't run. Only other tools give etcd and the API separate servers. */
  readonly lacks?: ServerPart | undefined
  /** From 1. Server 1 is the first server. */
  readonly index: number
  /** Empty until EC2 has assigned one. */
  readonly privateIp: string
  /** A name by which clients reach it, in a tailnet that has names. */
  readonly dnsName?: string
  /** What connects it with the other nodes, if not their own networks. */
  readonly mesh?: 'tailscale'
  /** Undefined until EC2 shows it. */
  readonly vpcId?: string
  readonly subnetId?: string
  /** Ids of an EC2 instance's security groups. */
  readonly securityGroups?: readonly string[]
  /** The tags of an EC2 instance that are not ours. */
  readonly userTags?: Readonly<Record<string, string>>
  /** How far answers of EC2's metadata service travel. */
  readonly hopLimit?: number | undefined
  /** Availability zone name: eu-west-1a. */
  readonly zone: string
  readonly instanceType: string
  /** The AMI of an EC2 instance. */
  readonly imageId?: string
  /** Name of its group of agents. */
  readonly group?: string
  /** The zone that was planned for it, if AWS had no capacity there. */
  readonly plannedZone?: string
  readonly state: 'pending' | 'running' | 'stopping' | 'stopped'
  /** The exact RKE2 version of the cluster: v1.35.4+rke2r1. */
  readonly rke2Version: string
  /** How many machines the cluster should have had when this one was launched; undefined for machines without these tags. */
  readonly wanted?: MachineCounts
  /** When the sweep may delete it, in milliseconds since the epoch. */
  readonly expiresAt: number
  /** Whether its shutdown timer waits after a boot. */
  readonly timerWaits?: boolean
  readonly spot?: boolean
  /** When EC2 first launched it, in milliseconds since the epoch. */
  readonly launchedAt?: number
  /** What we have switched on in EC2. A lock may only have begun. */
  readonly protection?: Protection
  /** A drill has powered it off and not started it again: the drill is running, or was killed. */
  readonly underDrill: boolean
  /** It is being removed from the cluster: the removal is running, or was interrupted. */
  readonly leaving?: boolean
  /** This run launches a machine to take its place. Until that has joined, it is a node like any other. */
  readonly isBeingReplaced?: boolean
  /** The id of the save that has stopped RKE2 on it: the save is running, or was interrupted. */
  readonly saving?: string
  /** The prefix of its name, if that is not the name of its cluster. */
  readonly prefix?: string
}

/** Whether a machine counts towards the requested size. */
export const isStaying = ({ leaving, isBeingReplaced }: ClusterNode): boolean => !leaving && !isBeingReplaced

/** Each list is sorted by index. */
export interface ClusterNodes {
  readonly servers: readonly ClusterNode[]
  readonly agents: readonly ClusterNode[]
}

/** Splits machines into servers and agents, each sorted by index. */
export function clusterNodes(machines: readonly ClusterNode[]): ClusterNodes {
  const of = (role: Role) =>
    machines.filter((machine) => machine.role === role).toSorted((a, b) => a.index - b.index)
  return { servers: of('server'), agents: of('agent') }
}

/** Servers first. */
export const allNodes = ({ servers, agents }: ClusterNodes): ClusterNode[] => [...servers, ...agents]

/** What the names of a cluster's nodes in EC2 begin with. A copy has those of its original, also for later machines. */
export const nodePrefixOf = (cluster: string, { servers, agents }: ClusterNodes): string =>
  (servers[0] ?? agents[0])?.prefix ?? cluster

/** The subnets of the machines. */
export const subnetsInUse = (nodes: ClusterNodes): string[] => [
  ...new Set(allNodes(nodes).flatMap(({ subnetId }) => subnetId ?? [])),
]

/** The highest requested numbers in the machines' tags; undefined if no machine has them. */
export function wantedOf(nodes: ClusterNodes): MachineCounts | undefined {
  const requested = allNodes(nodes).flatMap(({ wanted }) => wanted ?? [])
  if (!requested.length) return undefined
  return {
    servers: Math.max(...requested.map((one) => one.servers)),
    agents: Math.max(...requested.map((one) => one.agents)),
  }
}

export const idsOf = (nodes: readonly ClusterNode[]): string[] => nodes.map(({ instanceId }) => instanceId)

export const nodeNamesOf = (nodes: readonly { name: string }[]): string[] => nodes.map(({ name }) => name)

/** Whether a machine is outside of EC2. Systems Manager gives such a hybrid node an id that begins with `mi-`. */
export const isOwnMachine = ({ instanceId }: { readonly instanceId: string }): boolean =>
  instanceId.startsWith('mi-')

/** The node that an etcd member runs on: RKE2 names the member NODE-xxxxxxxx, with eight hexadecimal digits. */
export const nodeOfMember = (memberName: string) => memberName.replace(/-[0-9a-f]{8}$/, '')
