import { attempt } from '../kubernetes/attempt.ts'
import { log } from '../log.ts'
import { poll, sleep } from '../timing.ts'
import type { Etcd } from './gateway.ts'

/**
 * On the etcd leader, promotes every learner that has caught up. On other members it does nothing. Runs until `signal` is aborted.
 */
export async function promoteLearners(etcd: Etcd, tickMs: number, signal: AbortSignal): Promise<void> {
  await sleep(tickMs)
  // Without a leader, or while a learner is behind, retry at the next tick.
  await poll(() => attempt(() => tick(etcd)), tickMs, signal)
}

async function tick(etcd: Etcd): Promise<void> {
  const { header, leader } = await etcd.status()
  if (leader !== header.member_id) return
  for (const { ID, name, isLearner } of await etcd.members()) {
    if (!isLearner || name === '') continue
    await etcd.promote(ID)
    log.info(`Promoted learner ${name}`)
  }
}
