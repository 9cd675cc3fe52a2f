import { groupLines, shorten } from '../../kit/name-ranges.ts'
import { printableText } from '../../kit/printable-text.ts'

/** How a command has ended on one node. */
export interface NodeResult {
  readonly node: string
  /** `unknown`: the command may have run or not, and may still run. */
  readonly status: 'exited' | 'timed-out' | 'unknown'
  /** Null unless it has exited. */
  readonly exitCode: number | null
  readonly stdout: string
  readonly stderr: string
  /** How much is missing at the beginning of the output. */
  readonly omittedBytes: number
  /** Why the status is unknown. */
  readonly reason?: string
}

/** As with timeout(1) and ssh(1). */
const EXIT_CODES = { 'timed-out': 124, unknown: 255 } as const

/** The highest exit code of all nodes, so 0 only if the command has succeeded on each. */
export const exitCodeOfAll = (results: readonly NodeResult[]): number =>
  Math.max(
    ...results.map(({ status, exitCode }) => (status === 'exited' ? (exitCode ?? 0) : EXIT_CODES[status])),
  )

/** On which nodes the command has not succeeded, and why; undefined if it has on all. */
export function describeFailures(results: readonly NodeResult[]): string | undefined {
  const failures = results
    .filter(({ exitCode }) => exitCode !== 0)
    .map(({ node, status, exitCode, reason }) => ({
      name: node,
      what: {
        exited: `exit code ${exitCode}`,
        'timed-out': 'stopped at the timeout',
        unknown: `result unknown (${reason})`,
      }[status],
    }))
  return failures.length ? shorten(groupLines(failures), 10) : undefined
}

/** The lines of an output, for a terminal or a log. */
export const linesOf = (output: string): string[] =>
  output ? printableText(output).replace(/\n$/, '').split('\n') : []
