import { readFileSync, readlinkSync } from 'node:fs'
import { attempt } from './attempt.ts'
import { startTimeOf } from './start-time.ts'

/**
 * Identifies a process across machines and reboots, by boot id, pid namespace, pid and start time, see proc(5). Empty for a process
 * that has ended, and on systems without /proc.
 */
export function processMark(pid: number = process.pid): string {
  const boot = attempt(() => readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim())
  const parts = [boot, attempt(() => readlinkSync('/proc/self/ns/pid')), pid, startTimeOf(pid)]
  return parts.includes(undefined) ? '' : parts.join('/')
}

/** `unknown` for a process of another machine or container. */
export type Life = 'living' | 'ended' | 'unknown'

export function lifeOf(mark: string): Life {
  const [boot, namespace, pid] = mark.split('/')
  const [ownBoot, ownNamespace] = processMark().split('/')
  if (!mark || boot !== ownBoot || namespace !== ownNamespace) return 'unknown'
  return processMark(Number(pid)) === mark ? 'living' : 'ended'
}

/** False only when the process ran on this machine and has ended. */
export const mayBeRunning = (mark: string): boolean => lifeOf(mark) !== 'ended'
