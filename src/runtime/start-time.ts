import { readFileSync } from 'node:fs'
import { attempt } from './attempt.ts'

/** When a process started, in clock ticks since boot, see proc(5), as pids are reused. Undefined when it has ended. */
export function startTimeOf(pid: number): string | undefined {
  const stat = attempt(() => readFileSync(`/proc/${pid}/stat`, 'utf8')) ?? ''
  // The process name before the state, in brackets, may contain anything.
  const [state, ...rest] = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  // A zombie has ended, but its parent has not collected its status.
  return state === 'Z' ? undefined : rest[18]
}
