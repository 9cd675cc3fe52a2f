import { FatalError, log } from '../log.ts'
import { sleep } from '../timing.ts'
import type { EtcdMember } from './etcd-config.ts'
import { type Etcd, EtcdError, type Member, Unreachable } from './gateway.ts'

export interface Peer {
  name: string
  peerUrl: string
}

/** Plans joining a cluster: the resulting members, and whether this one must be added. */
export function planJoin(members: readonly Member[], self: EtcdMember): { peers: Peer[]; add: boolean } {
  const own = `https://${self.ip}:2380`
  const isSelf = (member: Member) =>
    member.peerURLs.includes(own) && (member.name === '' || member.name === self.name)
  const peers = members.flatMap((member) =>
    member.peerURLs.map((peerUrl) => ({ name: isSelf(member) ? self.name : member.name, peerUrl })),
  )
  const add = !members.some(isSelf)
  // A member that was added and never started has no name yet, and can't be written into initial-cluster.
  const named = peers.filter(({ name }) => name !== '')
  return { peers: add ? [...named, { name: self.name, peerUrl: own }] : named, add }
}

// Temporary errors: etcd rejects a second learner, and any change while a member is down.
const PASSING = /too many learner members|unhealthy cluster|not enough started members/

/**
 * Adds this server as a learner to the cluster of `existing`, and retries every `retryMs` while etcd can't accept another member.
 * @throws EtcdError for any other error, FatalError when no member responds.
 */
export async function joinEtcd(existing: Etcd, self: EtcdMember, retryMs: number): Promise<Peer[]> {
  for (;;) {
    try {
      const { peers, add } = planJoin(await existing.members(), self)
      if (!add) return peers
      await existing.addLearner(`https://${self.ip}:2380`)
      log.info(`Added learner ${self.name}=https://${self.ip}:2380 to etcd cluster`)
      return peers
    } catch (error) {
      if (!(error instanceof EtcdError) || error instanceof Unreachable) throw unreachable(error)
      if (!PASSING.test(error.message)) throw error
      log.info(`Waiting for other members to finish joining etcd cluster: ${error.message}`)
    }
    await sleep(retryMs)
  }
}

/** A real RKE2 continues with an etcd that can't start, and fails after 15 minutes. This one fails immediately. */
function unreachable(error: unknown): FatalError {
  log.error('Failed to get member list from etcd cluster. Will assume this member is already added')
  return new FatalError(`Error: etcd cluster join failed: ${(error as Error).message}`)
}
