import { linkSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { startTimeOf } from '../../../../src/runtime/start-time.ts'

const POLL_MS = 500

/**
 * Runs `work` while holding a lock between processes. The lock of a killed process is released.
 * @param onWait called once if another process holds the lock
 */
export async function withLock<T>(lock: string, onWait: () => void, work: () => Promise<T>): Promise<T> {
  const own = `${process.pid}-${startTimeOf(process.pid)}`
  // Create the file with the owner's name first, then link it, so that the lock is never empty.
  const claim = `${lock}.${own}`
  writeFileSync(claim, own)
  try {
    for (let waited = false; !tryLock(claim, lock); waited = true) {
      if (!waited) onWait()
      await new Promise((resolve) => setTimeout(resolve, POLL_MS))
    }
  } finally {
    rmSync(claim)
  }
  try {
    return await work()
  } finally {
    rmSync(lock, { force: true })
  }
}

function tryLock(claim: string, lock: string): boolean {
  try {
    linkSync(claim, lock)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    const [pid, started] = ownerOf(lock).split('-')
    if (startTimeOf(Number(pid)) === started) return false
    rmSync(lock, { force: true })
    return tryLock(claim, lock)
  }
}

function ownerOf(lock: string): string {
  try {
    return readFileSync(lock, 'utf8')
  } catch {
    return ''
  }
}
