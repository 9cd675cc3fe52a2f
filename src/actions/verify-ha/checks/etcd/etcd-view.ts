import { showsEveryMachine } from '../../../../decisions/failures/last-resort.ts'
import { type ClusterNode, nodeOfMember } from '../../../../decisions/state/nodes.ts'
import { votersOf } from '../../../../decisions/state/quorum.ts'
import { answers, type NodeAnswer } from '../probes/query-nodes.ts'
import type { EtcdProbe, ServerProbe } from '../probes/server-script.ts'

export type Member = NonNullable<EtcdProbe['members']>[number]

/** What a server's own etcd member reports. */
export interface EtcdView {
  readonly node: ClusterNode
  readonly etcd: EtcdProbe
}

/** One line of evidence. */
export function describeView({ node, etcd }: EtcdView): string {
  const { status } = etcd
  if (!status) return `${node.name}: no answer (${etcd.reason || etcd.errors.status})`
  const health = etcd.healthy
    ? 'healthy'
    : `${isPartial(etcd) ? 'health unknown' : 'unhealthy'} (${etcd.reason || status.errors[0] || 'no reason given'})`
  const role = etcd.isLeader ? 'leader' : status.learner ? 'learner' : 'follower'
  return `${node.name}: ${health}, ${role}, member ${BigInt(status.memberId).toString(16)}, term ${status.term}, etcd ${status.version}`
}

/** A member that never started has no name, only its peer address. */
export const isMember = (node: ClusterNode, member: Member) =>
  member.name ? nodeOfMember(member.name) === node.name : member.peer === node.privateIp

/**
 * What is known of a voter:
 * - healthy: it reads through a majority, so there is a quorum (etcd's /health makes such a read)
 * - unhealthy: it answers that it can't
 * - down: its machine runs, and its etcd does not
 * - stopped: its machine does not run
 * - silent: it did not answer in time, which says nothing about its state
 * - unasked: it runs, but one of its ports could not be read, which says nothing about its health
 * - gone: its machine no longer exists
 * - unknown: its machine was not selected, or AWS does not list it
 */
type VoterState = 'healthy' | 'unhealthy' | 'down' | 'stopped' | 'silent' | 'unasked' | 'gone' | 'unknown'

export interface Voter {
  /** Name of its node. */
  readonly name: string
  readonly state: VoterState
}

export const namesIn = (all: readonly Voter[], ...states: readonly VoterState[]) =>
  all.filter(({ state }) => states.includes(state)).map(({ name }) => name)

/** @param isForeign whether the machines were selected by the user, who may have left some out */
export function statesOfVoters(
  members: readonly Member[],
  servers: readonly NodeAnswer<ServerProbe>[],
  isForeign: boolean,
): Voter[] {
  // Servers read the clocks of all other members, so this shows who is alive.
  const alive = new Set(answers(servers).flatMap(({ answer }) => answer.clocks.map((clock) => clock.of)))
  const showsAll = !isForeign && showsEveryMachine(servers.map(({ node }) => node))
  return votersOf(members).map((member) => {
    const server = servers.find(({ node }) => isMember(node, member))
    const name = server?.node.name ?? (nodeOfMember(member.name) || member.peer)
    if (server) return { name, state: stateOf(server) }
    return { name, state: showsAll && !alive.has(member.peer) ? 'gone' : 'unknown' }
  })
}

function stateOf(server: NodeAnswer<ServerProbe>): VoterState {
  if (server.node.state !== 'running') return 'stopped'
  if ('reason' in server) return 'silent'
  const { healthy, status, reason, errors } = server.answer.etcd
  if (healthy && status?.leader) return 'healthy'
  if (status?.leader === '') return 'unhealthy'
  if (isTimeout(reason) || (!status && Object.values(errors).some(isTimeout))) return 'silent'
  if (isPartial(server.answer.etcd)) return 'unasked'
  return status ? 'unhealthy' : 'down'
}

// Python's words for a connection that failed. Any other reason is etcd's own.
const NO_CONNECTION = /\[Errno |closed connection/

/** Whether only one of health and status could be read, and it shows no fault. They use different ports. */
export const isPartial = ({ healthy, status, reason }: EtcdProbe): boolean =>
  healthy ? !status : Boolean(status?.leader) && NO_CONNECTION.test(reason)

/** Whether this is the message of a request that timed out. */
export const isTimeout = (message: string): boolean => /timed? ?out|deadline exceeded/i.test(message)
