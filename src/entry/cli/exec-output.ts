import { fstatSync, writeFileSync } from 'node:fs'
import { bytesOf, linesOf, type NodeResult } from '../../operations/exec/node-results.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { hasWorkflowCommand, withoutWorkflowCommands } from '../../runtime/printable-text.ts'

type TerminalStream = NodeJS.WriteStream & { readonly fd?: number }

/**
 * Prints the nodes' output, each line after its node's name. If the user has named a single node, a pipe or file gets the bytes unchanged.
 * @throws UserError if the output was altered, or not all of it was written
 */
export async function printOutput(
  nodes: readonly NodeResult[],
  [word = '']: readonly string[],
): Promise<void> {
  const isBare = nodes.length === 1 && (word === nodes[0]?.node || /^(server|agent)-\d+$/.test(word))
  for (const result of nodes)
    for (const name of ['stdout', 'stderr'] as const)
      await write(process[name], isBare ? asBytes(result, name) : asText(result[name], `${result.node}: `))
  if (isBare && isUnsafe(process.stdout, nodes[0]?.stdout ?? ''))
    throw new UserError(
      'the output was altered, because GitHub’s runner would take part of it for a workflow command',
      { code: 'output-altered', hint: 'To get it unchanged, redirect it to a file.' },
    )
}

const asBytes = (result: NodeResult, name: 'stdout' | 'stderr') =>
  process[name].isTTY || isUnsafe(process[name], result[name])
    ? asText(result[name], '')
    : bytesOf(result, name)

function asText(output: string, prefix: string): string {
  const text = linesOf(output)
    .map((line) => `${prefix}${line}\n`)
    .join('')
  return process.env['GITHUB_ACTIONS'] ? withoutWorkflowCommands(text) : text
}

const fileOf = ({ fd }: TerminalStream) => (fd !== undefined && fstatSync(fd).isFile() ? fd : undefined)

/** In a workflow, any pipe may lead to the runner. */
const isUnsafe = (stream: TerminalStream, output: string) =>
  Boolean(process.env['GITHUB_ACTIONS']) && fileOf(stream) === undefined && hasWorkflowCommand(output)

/**
 * Waits for a slow pipe, because the process ends next.
 * @throws UserError unless all was written, or the reader has gone, as with `| head`
 */
export async function write(stream: TerminalStream, data: string | Buffer): Promise<void> {
  if (!data.length) return
  const file = fileOf(stream)
  try {
    // Node's stream would not notice a partial write to a full disk.
    if (file !== undefined) writeFileSync(file, data)
    else
      await new Promise<void>((resolve, reject) =>
        stream.write(data, (error) => (error ? reject(error) : resolve())),
      )
  } catch (error) {
    if (!['EPIPE', 'ERR_STREAM_DESTROYED'].includes((error as NodeJS.ErrnoException).code ?? ''))
      throw new UserError(`the command has run, but its output could not be written: ${messageOf(error)}`, {
        code: 'output-not-written',
      })
  }
}
