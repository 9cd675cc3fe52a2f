import { join } from 'node:path'
import { nextRun } from '../../../../src/decisions/values/cron.ts'
import { messageOf } from '../../../../src/runtime/errors.ts'
import type { NodeConfig } from '../config/node-config.ts'
import { log } from '../log.ts'
import { sleep } from '../timing.ts'
import { saveSnapshot } from './save-snapshot.ts'
import { pruneSnapshots } from './snapshot-files.ts'

// A timer of Node.js can't wait longer than 24 days.
const MAX_SLEEP_MS = 86_400_000

/** Takes snapshots as scheduled, and keeps the newest. RKE2 ignores an invalid schedule. `speed` does not change the time of day. */
export async function scheduleSnapshots(
  { nodeName, snapshots }: Pick<NodeConfig, 'nodeName' | 'snapshots'>,
  signal: AbortSignal,
): Promise<void> {
  const { schedule, directory, name, retention } = snapshots
  for (;;) {
    const next = schedule === undefined ? undefined : nextRun(schedule, Date.now())
    if (next === undefined) return
    while (Date.now() < next && !signal.aborted) await sleep(Math.min(next - Date.now(), MAX_SLEEP_MS))
    if (signal.aborted) return
    try {
      await saveSnapshot(join(directory, `${name}-${nodeName}-${Math.floor(Date.now() / 1000)}`))
      pruneSnapshots(directory, `${name}-${nodeName}`, retention)
    } catch (error) {
      log.error(`Failed to take etcd snapshot: ${messageOf(error)}`)
    }
  }
}
