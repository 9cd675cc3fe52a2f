import type { RunEvent } from './events.ts'
import { printableText } from './printable-text.ts'

/** The log of a run. Each line carries the name of its phase, because phases overlap, which GitHub's log groups don't support. */
export interface Log {
  /** @param event the message as data, for screens and programs */
  info(message: string, event?: RunEvent): void
  /** What the run waits for, and what is still missing. Logged again only when that changes. */
  waiting(what: string, missing: string): void
  notice(message: string, event?: RunEvent): void
  warning(message: string, event?: RunEvent): void
  error(message: string, event?: RunEvent): void
  /** Masks `value` in everything that is printed from now on. Call it where a secret is created or read. */
  secret(value: string): void
  scoped(name: string): Log
}

export type Level = 'info' | 'notice' | 'warning' | 'error'

export interface LogEntry {
  readonly level: Level
  /** Seconds since the run began. */
  readonly seconds: number
  /** The name of the phase; empty outside of phases. */
  readonly phase: string
  readonly message: string
  readonly event?: RunEvent
}

/** Receives log entries: the runner's log, a screen, or the list of a test. */
export interface Sink {
  write(entry: LogEntry): void
  mask(value: string): void
}

/** `now` gives milliseconds. */
export function createLog(sink: Sink, now: () => number): Log {
  const started = now()
  const awaited = new Map<string, string>()
  const build = (phase: string): Log => {
    const write =
      (level: Level) =>
      (message: string, event?: RunEvent): void =>
        sink.write({
          level,
          seconds: (now() - started) / 1000,
          phase,
          message: printableText(message),
          ...(event && { event }),
        })
    return {
      info: write('info'),
      notice: write('notice'),
      warning: write('warning'),
      error: write('error'),
      waiting(what, missing) {
        const key = `${phase}/${what}`
        if (awaited.get(key) === missing) return
        awaited.set(key, missing)
        write('info')(`… ${what}: ${missing}`, { type: 'waiting', for: what, missing })
      },
      secret: (value) => sink.mask(value),
      scoped: (inner) => build(inner),
    }
  }
  return build('')
}

/** `  12.3s  join-servers           pr-42-server-2 joined` */
export const formatEntry = ({ seconds, phase, message }: LogEntry): string =>
  `${seconds.toFixed(1).padStart(6)}s  ${phase ? `${phase.padEnd(22)} ` : ''}${message}`

/** A log that discards everything. */
export const silentLog: Log = createLog({ write: () => {}, mask: () => {} }, () => 0)
