import { step } from '../../runtime/next-step.ts'
import type { ClusterNode } from '../state/nodes.ts'
import { quorumOf, votersOf } from '../state/quorum.ts'

/** A server whose machine is running: its own state, and how its etcd sees the cluster. */
export interface ServerState {
  readonly node: ClusterNode
  /** Its API is ready, its Node has EtcdIsVoter, and its etcd has a leader, so there is a quorum. */
  readonly member: boolean
  /** Its unit rke2-server is stopped. etcd and the API are static pods and keep running; only 9345 is down. */
  readonly down: boolean
  /** There is no etcd data on its disk: if etcd has a member at its address, the machine was reinstalled. */
  readonly empty?: boolean
  /** The etcd members as this server sees them; empty if its etcd doesn't answer. */
  readonly members: readonly EtcdMember[]
}

/** A server whose machine is running, with what decides whether it must start a new cluster. */
export interface FirstServerState {
  readonly node: ClusterNode
  readonly voter: boolean
  readonly unit: 'up' | 'starting' | 'down'
  /** It has etcd data on its disk. */
  readonly data: boolean
  readonly members: readonly EtcdMember[]
}

export type FirstServerPlan =
  | { error: string; hint: string }
  /** The cluster exists. */
  | { member: ClusterNode }
  /** These servers have the data of a cluster that is down: they restart it, instead of starting a new one. */
  | { resume: readonly ClusterNode[] }
  /** RKE2 runs on this server with its data, but has not confirmed its vote, as happens under load. It needs time, not an installation. */
  | { wait: ClusterNode }
  | { start: ClusterNode }

export interface EtcdMember {
  /** Hexadecimal, as RKE2's logs write it. */
  readonly id: string
  readonly name: string
  /** Address of its peer URL. */
  readonly address: string
  readonly learner: boolean
}

export type JoinPlan =
  | { error: string; hint: string }
  | {
      /** The server whose private address the others join through. */
      readyServer: ClusterNode
      /** Members whose unit is stopped: they are started first, without changes. */
      start: readonly ClusterNode[]
      /** Members without a machine, or whose machine was reinstalled: they must be removed before a server can join. */
      remove: readonly EtcdMember[]
      /** The servers of a wave start together, after the previous wave has joined. */
      waves: readonly (readonly ClusterNode[])[]
    }

/**
 * Decides which servers join, and through which one. Refuses to make etcd less fault tolerant than it is.
 * @param states the states of the servers whose machines are running
 * @param stopped servers whose machines are not running
 */
export function joinPlan(
  states: readonly ServerState[],
  stopped: readonly ClusterNode[],
  join: 'parallel' | 'serial',
): JoinPlan {
  const joined = states.filter((state) => state.member)
  const readyServer = joined.find((state) => !state.down) ?? joined[0]
  if (!readyServer) return errorWithoutReadyServer(states, stopped)
  const isVoter = ({ privateIp }: ClusterNode) =>
    readyServer.members.some((member) => member.address === privateIp && !member.learner)
  const missing = states.filter((state) => !state.member)
  const isReturning = ({ node, empty }: ServerState) => isVoter(node) && !empty
  const returning = missing.filter(isReturning).map(({ node }) => node)
  const joining = missing.filter((state) => !isReturning(state)).map(({ node }) => node)
  const dead = stopped.filter(isVoter)
  if (joining.length && dead.length) return errorWithDeadVoters(dead, joining)
  const machines = [...states.map((state) => state.node), ...stopped].map((node) => node.privateIp)
  const reinstalled = joining.filter(isVoter).map((node) => node.privateIp)
  return {
    readyServer: readyServer.node,
    start: joined.filter((state) => state.down).map((state) => state.node),
    remove: readyServer.members.filter(
      ({ address }) => !machines.includes(address) || reinstalled.includes(address),
    ),
    // Existing voters return first: until then etcd is unhealthy and accepts no new members.
    waves: [...(returning.length ? [returning] : []), ...wavesOf(joining, join)],
  }
}

/** Servers with data that a healthy etcd does not have as members: somebody may have deleted their Nodes. */
export function formerMembers(states: readonly ServerState[]): ClusterNode[] {
  const addresses = states
    .filter(({ member }) => member)
    .flatMap(({ members }) => members.map(({ address }) => address))
  if (!addresses.length) return []
  return states
    .filter(({ node, member, empty }) => !member && !empty && !addresses.includes(node.privateIp))
    .map(({ node }) => node)
}

function wavesOf(joining: readonly ClusterNode[], join: 'parallel' | 'serial'): ClusterNode[][] {
  if (!joining.length) return []
  return join === 'serial' ? joining.map((node) => [node]) : [[...joining]]
}

/** Only `recover` queries every member, so only it can tell that machines are permanently lost. */
export const runRecoverHint = (): string =>
  `Run ${step('recover')}. It shows whether the quorum can be restored or what would be lost, and changes nothing until you confirm.`

const withoutQuorum = (stopped: readonly ClusterNode[]) =>
  stopped.length
    ? `Run ${step('provision-nodes')}, which starts stopped machines. Once a majority is running, etcd recovers by itself. If machines no longer exist, run ${step('recover')}, which continues without them.`
    : `No server is stopped. ${runRecoverHint()}`

function errorWithoutReadyServer(states: readonly ServerState[], stopped: readonly ClusterNode[]): JoinPlan {
  const members = Math.max(0, ...states.map((state) => state.members.length))
  if (members < 2)
    return {
      error: 'no server has joined an etcd cluster yet',
      hint: `Run ${step('bootstrap-first-server')} first.`,
    }
  const { needed } = quorumOf(members)
  return {
    error: `etcd has lost its quorum: fewer than ${needed} of its ${members} members are running, so no server can join`,
    hint: withoutQuorum(stopped),
  }
}

function errorWithDeadVoters(dead: readonly ClusterNode[], joining: readonly ClusterNode[]): JoinPlan {
  const names = (nodes: readonly ClusterNode[]) => nodes.map((node) => node.name).join(', ')
  const causes = dead.map(({ name, state }) => `${name} is an etcd voter, but its machine is ${state}`)
  return {
    error: `can’t add ${names(joining)}: ${causes.join('; ')}, and etcd accepts no new member until every voter is back`,
    hint: `Start ${names(dead)}: run ${step('provision-nodes')}, which starts stopped machines.`,
  }
}

/**
 * Decides whether a server must start a new cluster. If one exists, even if only on the disks of machines that are still booting, an
 * empty server would start a second one.
 * @param states the states of the servers whose machines are running
 * @param first the server with index 1
 * @param stopped servers whose machines are not running
 */
export function firstServerPlan(
  states: readonly FirstServerState[],
  first: ClusterNode,
  stopped: readonly ClusterNode[],
): FirstServerPlan {
  const voters = states.filter((state) => state.voter)
  const member = voters.find(({ unit }) => unit === 'up') ?? voters.find(({ unit }) => unit === 'down')
  if (member) return { member: member.node }
  // This voter's unit is starting, or keeps failing. It has its data, so it starts no new cluster; it may need a new configuration.
  if (voters[0]) return { start: voters[0].node }
  const error = errorWithoutQuorum(states, stopped)
  if (error) return error
  const holders = states.filter(({ data }) => data).map(({ node }) => node)
  const firstState = states.find(({ node }) => node.instanceId === first.instanceId)
  if (firstState?.data) return firstState.unit === 'up' ? { wait: first } : { start: first }
  if (holders.length) return { resume: holders }
  return stopped.length ? errorWithUnseenDisks(stopped) : { start: first }
}

function errorWithUnseenDisks(stopped: readonly ClusterNode[]): FirstServerPlan {
  const names = stopped.map(({ name, state }) => `${name} is ${state}`).join(', ')
  return {
    error: `${names}: its disk may have the data of this cluster, and starting a first server now could create a second cluster`,
    hint: `Run ${step('provision-nodes')}, which starts stopped machines.`,
  }
}

/** Whether these machines are enough of the voters for a quorum. */
export function hasMajority(members: readonly EtcdMember[], machines: readonly ClusterNode[]): boolean {
  const voters = votersOf(members)
  const present = voters.filter(({ address }) => machines.some(({ privateIp }) => privateIp === address))
  return present.length >= quorumOf(voters.length).needed
}

/** The error if too few voters have a running machine for a quorum, in which case waiting would not help. */
function errorWithoutQuorum(
  states: readonly FirstServerState[],
  stopped: readonly ClusterNode[],
): FirstServerPlan | undefined {
  const member = states.find(({ members }) => members.length > 1)
  const running = states.map(({ node }) => node)
  if (!member || hasMajority(member.members, running)) return undefined
  return {
    error: `${member.node.name} belongs to an etcd cluster of ${member.members.length} members without a quorum: starting a first server now would create a second cluster`,
    hint: withoutQuorum(stopped),
  }
}
