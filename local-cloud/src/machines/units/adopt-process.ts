import { startTimeOf } from '../../../../src/runtime/start-time.ts'
import type { RunningLine } from './run-line.ts'

/** Interval for polling a process that is not a child of the cloud, milliseconds. */
const POLL_MS = 200

/**
 * A process that a service has declared as its main process by `MAINPID=`. It is not a child of the cloud, so its exit code is
 * unknown and counts as success, as systemd does for processes that are not its children.
 */
export function adoptProcess(pid: number): RunningLine {
  const startedAt = startTimeOf(pid)
  const isAlive = () => startedAt !== undefined && startTimeOf(pid) === startedAt
  const waitForExit = async () => {
    while (isAlive()) await new Promise((resolve) => setTimeout(resolve, POLL_MS))
    return { code: 0, signal: null }
  }
  return {
    exit: waitForExit(),
    pid: () => (isAlive() ? pid : undefined),
    lastPid: () => pid,
    resume: () => undefined,
  }
}
