import { styleText } from 'node:util'
import type { PhaseProgress } from './progress.ts'
import { shorten } from './wrap.ts'

const FRAMES = ['⠋', '⠙', '⠹', '⠸', '⠼', '⠴', '⠦', '⠧', '⠇', '⠏']

const mark = (phase: PhaseProgress, frame: number): string => {
  if (phase.outcome === 'done') return styleText('green', '✓')
  if (phase.outcome === 'failed') return styleText('red', '✗')
  return styleText('cyan', FRAMES[frame % FRAMES.length] as string)
}

// A longer name, such as that of a teardown in a sweep, shifts only its own row.
const MAX_NAME = 22
const MAX_LINES = 3

/**
 * A row per phase: mark, name, duration, and what it does or waits for. A phase that has ended gets one line until all have ended,
 * so that they fit on the screen. `now` is in seconds since the start.
 */
export function renderPhases(
  phases: readonly PhaseProgress[],
  now: number,
  frame: number,
  width: number,
): string {
  const names = Math.min(MAX_NAME, Math.max(0, ...phases.map(({ name }) => name.length)))
  const isOver = phases.every(({ outcome }) => outcome !== 'running')
  return phases
    .map((phase) => {
      const seconds = `${((phase.endedAt ?? now) - phase.startedAt).toFixed(1).padStart(5)} s`
      const name = phase.name.padEnd(names)
      const indent = ` ✓ ${name} ${seconds}  `.length
      const count = isOver || phase.outcome === 'running' ? MAX_LINES : 1
      const detail = shorten(describePhase(phase), Math.max(10, width - indent), count)
        .map((line) => (phase.awaited ? styleText('dim', line) : line))
        .join(`\n${' '.repeat(indent)}`)
      return ` ${mark(phase, frame)} ${name} ${styleText('dim', seconds)}  ${detail}`.trimEnd()
    })
    .join('\n')
}

function describePhase({ position, outcome, awaited, latest }: PhaseProgress): string {
  const doing = awaited ? `waiting for ${awaited}` : latest.replace(/^[✓✗] ?/, '')
  return position && outcome !== 'done' ? `${position}: ${doing}` : doing
}

// Columns for the name of a phase before its bar, and for its time after the bar.
const BESIDES = 34

/** One bar per phase, to show how they overlap. @param columns of the terminal */
export function renderTimeline(phases: readonly PhaseProgress[], total: number, columns = 80): string {
  const width = Math.max(10, Math.min(48, columns - BESIDES))
  const column = (seconds: number) => Math.round((seconds / Math.max(total, 0.1)) * width)
  return phases
    .map((phase) => {
      const end = phase.endedAt ?? total
      const from = column(phase.startedAt)
      const bar = `${' '.repeat(from)}${'█'.repeat(Math.max(1, column(end) - from))}`.padEnd(width + 1)
      return `  ${phase.name.padEnd(22)} ${styleText('blue', bar)} ${(end - phase.startedAt).toFixed(1).padStart(5)} s`
    })
    .join('\n')
}
