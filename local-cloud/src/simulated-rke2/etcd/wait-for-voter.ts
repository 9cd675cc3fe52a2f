import { log } from '../log.ts'
import { sleep } from '../timing.ts'
import { type Etcd, EtcdError } from './gateway.ts'
import type { Peer } from './join-etcd.ts'

type EtcdReader = Pick<Etcd, 'status' | 'members'>

/** Waits until this server's own etcd member responds, has a leader, and is a voter with the expected name and address. Like RKE2, without a timeout. */
export async function waitForVoter(etcd: EtcdReader, self: Peer, retryMs: number): Promise<void> {
  let lastReason = ''
  for (;;) {
    const missing = await findMissing(etcd, self)
    if (missing === undefined) return
    if (missing !== lastReason) log.info(`Failed to test etcd connection: ${missing}`)
    lastReason = missing
    await sleep(retryMs)
  }
}

async function findMissing(etcd: EtcdReader, self: Peer): Promise<string | undefined> {
  try {
    const { leader, isLearner } = await etcd.status()
    if (isLearner) return 'this server has not yet been promoted from learner to voting member'
    if (leader === undefined) return 'etcdserver: no leader'
    const members = await etcd.members()
    if (members.some(({ name, peerURLs }) => name === self.name && peerURLs.includes(self.peerUrl)))
      return undefined
    const found = members.map(({ name, peerURLs }) => `${name}=${peerURLs[0]}`).join(' ')
    const expected = `${self.name}=${new URL(self.peerUrl).hostname}`
    return `this server is not a member of the etcd cluster. Found [${found}], expect: ${expected}`
  } catch (error) {
    if (error instanceof EtcdError) return error.message
    throw error
  }
}
