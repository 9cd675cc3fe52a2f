import { createBriefFilter } from './brief-filter.ts'
import { type Clock, steadyNow } from './clock.ts'
import { createLog, type Log, type LogEntry } from './log.ts'

/** Longer than the pause after which the brief log shows a wait. */
const SILENCE_MS = 25_000

/**
 * Runs work with a log that is never silent for more than 25 s. It then repeats the latest wait, and says since when it lasts.
 * Lines that the brief log of `cloud: local` leaves out don't end a silence.
 */
export async function withProgress<Io extends { log: Log; clock: Clock }, T>(
  io: Io,
  work: (io: Io) => T | Promise<T>,
): Promise<T> {
  const { log, clock } = io
  const started = steadyNow(clock)
  const isShown = createBriefFilter()
  /** The phases whose last line is a wait, the latest last. */
  const waits = new Map<string, LogEntry>()
  let last: LogEntry | undefined
  let shownAt = started
  const print = (entry: LogEntry) => {
    if (isShown(entry)) shownAt = steadyNow(clock)
    log.scoped(entry.phase)[entry.level](entry.message, entry.event)
  }
  const write = (entry: LogEntry) => {
    last = entry
    // A detail comes from work beside the wait.
    if (entry.event?.type !== 'detail') waits.delete(entry.phase)
    if (entry.event?.type === 'waiting') waits.set(entry.phase, entry)
    // A wait outside the phases has no line of its own that ends it.
    else if (entry.event?.type !== 'detail') waits.delete('')
    print(entry)
  }
  const ended = new AbortController()
  const breakSilences = async () => {
    while (!ended.signal.aborted) {
      const left = shownAt + SILENCE_MS - steadyNow(clock)
      if (left > 0) await clock.sleep(left, ended.signal).catch(() => undefined)
      else print(reminderOf([...waits.values()].at(-1) ?? last, (steadyNow(clock) - started) / 1000))
    }
  }
  const reminders = breakSilences()
  try {
    return await work({ ...io, log: createLog({ write, mask: log.secret }, () => steadyNow(clock)) })
  } finally {
    ended.abort()
    await reminders
  }
}

function reminderOf(last: LogEntry | undefined, seconds: number): LogEntry {
  const phase = last && last.event?.type !== 'phase' ? last.phase : ''
  const wait =
    last?.event?.type === 'waiting' ? last.event : { for: phase || 'the run', missing: 'still running' }
  const missing = `${wait.missing} (for ${Math.round(seconds - (last?.seconds ?? 0))} s)`
  const event = { type: 'waiting', for: wait.for, missing } as const
  return { level: 'info', seconds, phase, message: `… ${wait.for}: ${missing}`, event }
}
