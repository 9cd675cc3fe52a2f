import { formatProgress, type RunEvent } from '../../../runtime/events.ts'
import type { LogEntry } from '../../../runtime/log.ts'

/** The progress of a phase. Times are in seconds since the start of the run. */
export interface PhaseProgress {
  name: string
  startedAt: number
  endedAt: number | undefined
  outcome: 'running' | 'done' | 'failed'
  /** Its last message. */
  latest: string
  /** What it waits for, and what is missing; empty if it doesn't wait. */
  awaited: string
  /** Such as `node 2 of 5`, in a phase that takes one node after another. */
  position?: string
}

const LASTING: readonly (RunEvent['type'] | undefined)[] = ['plan', 'cost', 'outcome', 'deleted']

/** Whether an entry stays on the screen in full. The others only update the row of their phase. */
export const isLasting = ({ level, event }: LogEntry): boolean =>
  level !== 'info' || LASTING.includes(event?.type)

/**
 * The phases after a log entry, in the order of their first entries. A phase that only logs its end is a group of other phases,
 * and is omitted.
 */
export function advancePhases(phases: readonly PhaseProgress[], entry: LogEntry): PhaseProgress[] {
  if (!entry.phase || isLasting(entry)) return [...phases]
  const known = phases.find(({ name }) => name === entry.phase)
  if (!known)
    return entry.event?.type === 'phase' ? [...phases] : [...phases, applyEvent(startPhase(entry), entry)]
  return phases.map((phase) => (phase === known ? applyEvent(known, entry) : phase))
}

const startPhase = ({ phase, seconds }: LogEntry): PhaseProgress => ({
  name: phase,
  startedAt: seconds,
  endedAt: undefined,
  outcome: 'running',
  latest: '',
  awaited: '',
})

function applyEvent(phase: PhaseProgress, { event, message, seconds }: LogEntry): PhaseProgress {
  if (event?.type === 'waiting') return { ...phase, awaited: `${event.for}: ${event.missing}` }
  if (event?.type === 'progress') {
    const position = formatProgress(event)
    return { ...phase, position, latest: message.replace(`${position}: `, ''), awaited: '' }
  }
  if (event?.type !== 'phase') return { ...phase, latest: message, awaited: '' }
  return endPhase({ ...phase, startedAt: seconds - event.seconds }, seconds, event.state)
}

/** Ends a phase. Keeps its last message. */
export const endPhase = (
  phase: PhaseProgress,
  seconds: number,
  outcome: 'done' | 'failed',
): PhaseProgress => ({ ...phase, endedAt: seconds, outcome, awaited: '' })
