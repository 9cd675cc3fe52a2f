import { log } from '../log.ts'
import { type Scale, sleep } from '../timing.ts'

const RETRY_SECONDS = 5

interface Signals {
  once(signal: 'SIGTERM', listener: () => void): unknown
  off(signal: 'SIGTERM', listener: () => void): unknown
}

/**
 * A server with data first compares that with its files, with a temporary etcd that answers at the second attempt. SIGTERM ends only the wait
 * between attempts: each further one fails at once, forever, until systemd kills the process (k3s, pkg/cluster/bootstrap.go, reconcileEtcd).
 */
export async function reconcileData(scale: Scale, signals: Signals = process): Promise<void> {
  log.info('Managed etcd cluster bootstrap already complete and initialized')
  log.info('Starting temporary etcd to reconcile with datastore')
  let hangs = false
  const hang = () => {
    hangs = true
  }
  signals.once('SIGTERM', hang)
  log.info(
    'Failed to test temporary data store connection: failed to get etcd status: context deadline exceeded',
  )
  await sleep(scale(RETRY_SECONDS))
  while (hangs) {
    log.info('Failed to test temporary data store connection: failed to get etcd status: context canceled')
    await sleep(1_000)
  }
  signals.off('SIGTERM', hang)
  log.info('etcd temporary data store connection OK')
}
