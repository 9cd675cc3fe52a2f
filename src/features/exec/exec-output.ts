import { UserError } from '../../runtime/errors.ts'
import { fileDescriptor, flush, type OutputStream } from '../../runtime/lost-output.ts'
import { hasWorkflowCommand, withoutWorkflowCommands } from '../../runtime/printable-text.ts'
import { bytesOf, linesOf, type NodeResult } from './node-results.ts'

/**
 * Prints the nodes' output, each line after its node's name. If the user has named a single node, a pipe or file gets the bytes unchanged.
 * @throws UserError if the output was altered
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

/** In a workflow, any pipe may lead to the runner. */
const isUnsafe = (stream: OutputStream, output: string) =>
  Boolean(process.env['GITHUB_ACTIONS']) && fileDescriptor(stream) === undefined && hasWorkflowCommand(output)

/** Waits for a slow pipe, so that stdout and stderr stay in order if they share it. */
async function write(stream: OutputStream, data: string | Buffer): Promise<void> {
  if (!data.length) return
  stream.write(data)
  await flush(stream)
}
