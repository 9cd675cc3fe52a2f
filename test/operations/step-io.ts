import { systemClock } from '../../src/runtime/clock.ts'
import type { ActionIo } from '../../src/runtime/define-action.ts'
import { createLog, formatEntry } from '../../src/runtime/log.ts'

const RUN = { GITHUB_RUN_ID: '42', GITHUB_RUN_ATTEMPT: '1', GITHUB_REPOSITORY: 'acme/shop' }

/** The ActionIo of a step, with its outputs. The saved state is available to the post step. */
export function stepIo(env: Record<string, string> = {}, { hasPostStep = true } = {}) {
  const lines: string[] = []
  const summaries: string[] = []
  const outputs: Record<string, string> = {}
  const state = new Map<string, string>()
  const io: ActionIo = {
    log: createLog(
      { write: (entry) => lines.push(`${entry.level} ${formatEntry(entry)}`), mask: () => {} },
      Date.now,
    ),
    clock: systemClock,
    signal: new AbortController().signal,
    env: { AWS_REGION: 'eu-west-1', ...RUN, ...env },
    output: (name, value) => {
      outputs[name] = value
    },
    exportVariable: () => {},
    state: { save: (name, value) => void state.set(name, value), get: (name) => state.get(name) ?? '' },
    summary: async (markdown) => void summaries.push(markdown),
    hasPostStep,
    tempDirectory: '',
  }
  return { io, lines, summaries, outputs, state }
}
