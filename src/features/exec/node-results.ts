import { groupLines, shorten } from '../../runtime/name-ranges.ts'
import { printableText } from '../../runtime/printable-text.ts'

/** How a command has ended on one node. */
export interface NodeResult {
  readonly node: string
  /** `unknown`: the command may have run or not, and may still run. */
  readonly status: 'exited' | 'timed-out' | 'unknown'
  /** Null unless the command has exited. */
  readonly exitCode: number | null
  readonly stdout: string
  readonly stderr: string
  /** The bytes of a stream that is not UTF-8, and so differs from its text. */
  readonly stdoutBase64?: string | undefined
  readonly stderrBase64?: string | undefined
  /** How much is missing at the beginning of the output. */
  readonly omittedBytes: number
  /** Whether the command has read any of its input. */
  readonly readInput: boolean
  /** Why the status is unknown. */
  readonly reason?: string
}

/** 124 and 255 follow timeout(1) and ssh(1). 125 is what docker run returns for a failure of its own. */
export const EXIT_CODES = { 'timed-out': 124, incomplete: 125, unknown: 255 } as const

const exitCodeOf = ({ status, exitCode, omittedBytes }: NodeResult): number =>
  status === 'exited' ? exitCode || (omittedBytes ? EXIT_CODES.incomplete : 0) : EXIT_CODES[status]

/** The highest exit code of all nodes, so 0 only if the command has succeeded on each, and its output is whole. */
export const exitCodeOfAll = (results: readonly NodeResult[]): number => Math.max(...results.map(exitCodeOf))

/** On which nodes the command has not succeeded, and why; undefined if it has on all. */
export function describeFailures(results: readonly NodeResult[]): string | undefined {
  const failures = results.filter(exitCodeOf).map(({ node, status, exitCode, reason }) => ({
    name: node,
    what: {
      exited: exitCode ? `exit code ${exitCode}` : 'exit code 0, but the output is incomplete',
      'timed-out': 'stopped at the timeout',
      unknown: `result unknown (${reason})`,
    }[status],
  }))
  return failures.length ? shorten(groupLines(failures), 10) : undefined
}

type StreamName = 'stdout' | 'stderr'

export function bytesOf(
  result: Pick<NodeResult, StreamName | `${StreamName}Base64`>,
  stream: StreamName,
): Buffer {
  const base64 = result[`${stream}Base64`]
  return base64 === undefined ? Buffer.from(result[stream]) : Buffer.from(base64, 'base64')
}

/** The lines of an output, for a terminal or a log. */
export const linesOf = (output: string): string[] =>
  output ? printableText(output).replace(/\n$/, '').split('\n') : []
