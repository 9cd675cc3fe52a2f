import { createInterface } from 'node:readline'
import type { CommandCall } from './commands.ts'

/** Whether a person can answer. Some CI systems, such as Buildkite, run scripts in a terminal. */
export const canAsk = ({ output }: CommandCall): boolean =>
  Boolean(process.stdin.isTTY && process.stdout.isTTY) && output !== 'json' && !process.env['CI']

/** Asks for the cluster's name. @returns whether it was typed; false after Ctrl-C or Ctrl-D */
export async function confirmByName(cluster: string, signal: AbortSignal): Promise<boolean> {
  process.stdout.write(`\nTo continue, type the cluster’s name (${cluster}): `)
  // The terminal itself edits the line, and turns Ctrl-C into the signal.
  const lines = createInterface({ input: process.stdin, terminal: false, signal })
  const first = await lines[Symbol.asyncIterator]().next()
  lines.close()
  return !first.done && first.value.trim() === cluster
}
