import { readdirSync, readFileSync } from 'node:fs'
import { attempt } from '../../runtime/attempt.ts'
import { type Clock, steadyNow } from '../../runtime/clock.ts'
import { startTimeOf } from '../../runtime/start-time.ts'

// The runner kills a cancelled step after ten seconds.
const GRACE_MS = 5_000
const POLL_MS = 100

/**
 * Sends SIGTERM to the processes of a session and to their descendants, and SIGKILL to those that are left after five seconds.
 * A process group would miss some, because `timeout` and shells with job control start groups of their own.
 */
export async function stopProcesses(session: number, clock: Clock): Promise<void> {
  // By start time, as pids are reused. A descendant in another session can't be traced once its parent has ended.
  const seen = new Map<number, string | undefined>()
  const findLiving = () => {
    const known = [...seen].flatMap(([pid, start]) => (startTimeOf(pid) === start ? pid : []))
    const living = findFamily(session, known)
    for (const pid of living) seen.set(pid, startTimeOf(pid) ?? 'ended')
    return living
  }
  const send = (signal: NodeJS.Signals) => {
    // It may have ended meanwhile, or belong to root.
    for (const pid of findLiving()) attempt(() => process.kill(pid, signal))
  }
  send('SIGTERM')
  const end = steadyNow(clock) + GRACE_MS
  while (findLiving().length && steadyNow(clock) < end) await clock.sleep(POLL_MS)
  send('SIGKILL')
}

/** The processes of the session, those of `known`, and all their descendants. */
function findFamily(session: number, known: readonly number[]): number[] {
  const all = listProcesses()
  const family = new Set([...known, ...all.filter((one) => one.session === session).map(({ pid }) => pid)])
  for (const member of family) for (const { pid, parent } of all) if (parent === member) family.add(pid)
  return [...family]
}

/** Without zombies. See proc(5). */
const listProcesses = () =>
  readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      const stat = attempt(() => readFileSync(`/proc/${pid}/stat`, 'utf8')) ?? ''
      // The process name before the state, in brackets, may contain anything.
      const [state, parent, , session] = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
      return stat && state !== 'Z'
        ? { pid: Number(pid), parent: Number(parent), session: Number(session) }
        : []
    })
