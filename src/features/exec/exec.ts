import { randomUUID } from 'node:crypto'
import { assertOwner } from '../../context/assert-owner.ts'
import type { ClusterRef, Context } from '../../context/context.ts'
import { type ContextIo, openContext } from '../../context/open-context.ts'
import { allNodes, type ClusterNode, nodeNamesOf } from '../../decisions/state/nodes.ts'
import { assertSameCluster } from '../../phases/assert-same-cluster.ts'
import { describeMissingCluster } from '../../phases/known-clusters.ts'
import { allowRenewalOfCaller } from '../../platform/github/renew-credentials.ts'
import { type NodeFile, readFileParts } from '../../platform/nodes/file-parts.ts'
import type { NodeAddress, Outcome } from '../../platform/nodes/node-runner.ts'
import { unpack } from '../../platform/nodes/node-text.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import {
  type CommandRequest,
  commandResult,
  execCommand,
  stopCommand,
} from '../../platform/nodes/user-scripts.ts'
import { countdown } from '../../runtime/countdown.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { printableText } from '../../runtime/printable-text.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { DEFAULT_GROUP } from '../../settings/values/agent-groups.ts'
import { runOnEach } from '../diagnosis/collect-logs.ts'
import { bytesOf, type NodeResult } from './node-results.ts'
import { selectNodes } from './select-nodes.ts'
import { type Input, sendInput, sendLateInput } from './send-input.ts'

export interface ExecOptions {
  readonly 'cluster-name': string
  readonly 'cluster-owner'?: string | undefined
  readonly 'aws-region'?: string | undefined
  readonly on: readonly string[]
  /** Seconds. */
  readonly timeout: number
  /** `--as-of`, in milliseconds since the epoch. */
  readonly asOf?: number | undefined
}

/** A program with its arguments, or an interpreter and its script. */
export interface UserCommand extends Pick<CommandRequest, 'arguments' | 'script'> {
  /** Without input, stdin is /dev/null. */
  readonly input?: Input | undefined
}

const MIB = 1024 * 1024
// Limits for each stream, because the output of all nodes is held in memory.
const MAX_BYTES = { ofNode: 16 * MIB, ofAll: 64 * MIB }
// Time after the timeout for a node to stop the command and report that.
const GRACE_SECONDS = 60
const COPY_SECONDS = 600
const STOP_SECONDS = 30

/**
 * Runs a command on nodes, all at once, and returns a result for each. Takes no lease. If the run is cancelled, it stops the command.
 * @throws UserError if there is no such cluster or node, before the command starts anywhere
 */
export async function execOnNodes(
  options: ExecOptions,
  { input, ...command }: UserCommand,
  io: ContextIo,
): Promise<NodeResult[]> {
  const spec = {
    clusterName: options['cluster-name'],
    clusterOwner: options['cluster-owner'],
    awsRegion: options['aws-region'],
  }
  const context = openContext(spec, io)
  await allowRenewalOfCaller(context.aws, {
    ...io,
    consequence: 'If they expire, the result of the command can’t be retrieved.',
  })
  await assertOwner(context)
  await assertSameCluster(context.aws, spec.clusterName, options)
  const nodes = await findNodes(context, options.on)
  const running = nodes.filter(({ state }) => state === 'running')
  const outputBytes = Math.min(MAX_BYTES.ofNode, Math.floor(MAX_BYTES.ofAll / nodes.length))
  const request = {
    ...command,
    id: randomUUID(),
    timeoutSeconds: options.timeout,
    outputBytes,
    hasInput: Boolean(input),
  }
  io.log.info(`running the command on ${formatNames(nodeNamesOf(nodes))}`)
  const files = await runAndCopy(context, request, running, input).catch(async (error: unknown) => {
    await stop(spec, io, request.id, running)
    throw error
  })
  const results = nodes.map(({ name, state }) => {
    const file = files.find(({ node }) => node.name === name)
    return file
      ? toResult(file, outputBytes)
      : unknown(name, `the machine is ${state}, so the command was not sent`)
  })
  for (const { node, omittedBytes } of results.filter((result) => result.omittedBytes))
    io.log.warning(
      `${node}: the first ${omittedBytes} bytes of the output were dropped, because only the last ${outputBytes} bytes of each stream are kept. Write it to a file on the node, and fetch that compressed or in parts`,
    )
  return results
}

async function findNodes(context: Context<ClusterRef>, words: readonly string[]): Promise<ClusterNode[]> {
  const { aws, spec } = context
  const nodes = await context.nodes()
  const all = allNodes(nodes)
  if (!all.length)
    throw new UserError(await describeMissingCluster(aws, spec.clusterName), { code: 'cluster-missing' })
  const found = selectNodes(nodes, words)
  if ('selected' in found) return found.selected
  const groups = [...new Set(all.flatMap(({ group }) => group ?? []))].filter(
    (group) => group !== DEFAULT_GROUP,
  )
  throw new UserError(found.faults.map((fault) => `on: ${fault}`).join('\n'), {
    code: 'node-unknown',
    hint: `Nothing was run. ${spec.clusterName} has ${formatNames(nodeNamesOf(all))}${groups.length ? `. Groups: ${groups.join(', ')}` : ''}.`,
  })
}

async function runAndCopy(
  context: Context<ClusterRef>,
  request: CommandRequest,
  nodes: readonly NodeAddress[],
  input: Input | undefined,
): Promise<NodeFile[]> {
  const { clock, runner, signal } = context
  if (input && 'bytes' in input) await sendInput(context, request.id, input.bytes, nodes)
  const done = new AbortController()
  const [ended] = await runTogether(context, [
    (own) => awaitEnd(own, request, nodes).finally(() => done.abort()),
    (own) => input && 'later' in input && sendLateInput(own, request.id, input.later, nodes, done.signal),
  ])
  const secondsLeft = countdown(clock, Math.max(COPY_SECONDS, request.timeoutSeconds))
  const files = await readFileParts(
    async (part, some) => (part ? await runOnEach(runner, execCommand(request, part), some) : ended),
    nodes,
    () => signal.aborted || !secondsLeft(),
  )
  signal.throwIfAborted()
  return files
}

type FirstPart = Outcome<{ parts: number; part: string; end: true }>

/** The first part of each node's result, or why there is none. */
function awaitEnd(context: Context<ClusterRef>, request: CommandRequest, nodes: readonly NodeAddress[]) {
  const ended: FirstPart[] = []
  let open = nodes
  let hasStarted = false
  return waitFor({
    ...context,
    what: 'the command',
    withinSeconds: request.timeoutSeconds + GRACE_SECONDS,
    next: '',
    probe: async (secondsLeft) => {
      const script = execCommand({ ...request, hasStarted }, 0)
      const outcomes = await runOnEach(context.runner, script, open)
      hasStarted = true
      context.signal.throwIfAborted()
      const isRunning = (outcome: FirstPart) => outcome.ok && !outcome.answer.parts
      ended.push(...outcomes.filter((outcome) => !isRunning(outcome)))
      open = outcomes.filter(isRunning).map(({ node }) => node)
      if (open.length && secondsLeft) return { notYet: formatNames(nodeNamesOf(open)) }
      const stuck = {
        ok: false,
        exitCode: -1,
        reason: 'the command is still running after the timeout',
        output: '',
      } as const
      return { done: [...ended, ...open.map((node) => ({ node, ...stuck }))] }
    },
  })
}

/** Stops the command on the nodes. Uses a new signal, because the run's signal may be aborted. */
async function stop(
  spec: ClusterRef,
  io: ContextIo,
  id: string,
  nodes: readonly NodeAddress[],
): Promise<void> {
  const { runner } = openContext(spec, { ...io, signal: AbortSignal.timeout(STOP_SECONDS * 1000) })
  const outcomes = await runOnEach(runner, stopCommand(id), nodes)
  const left = outcomes
    .filter((outcome) => !outcome.ok || !outcome.answer.stopped)
    .map(({ node }) => node.name)
  if (left.length) io.log.warning(`the command may continue on ${formatNames(left)} until its timeout`)
}

const unknown = (node: string, reason: string): NodeResult => ({
  node,
  status: 'unknown',
  exitCode: null,
  stdout: '',
  stderr: '',
  omittedBytes: 0,
  readInput: false,
  reason: printableText(reason).replaceAll('\n', ' '),
})

function toResult({ node: { name }, packed, fault }: NodeFile, outputBytes: number): NodeResult {
  if (fault) return unknown(name, fault)
  try {
    // In JSON, a byte may take six characters.
    const text = unpack(packed, Math.ceil((13 * Math.max(outputBytes, MIB)) / 1e6)).toString()
    const { ending, code, ...fields } = commandResult.parse(JSON.parse(text))
    const output = {
      ...fields,
      stdout: bytesOf(fields, 'stdout').toString(),
      stderr: bytesOf(fields, 'stderr').toString(),
    }
    if (ending === 'timed-out') return { node: name, status: ending, exitCode: null, ...output }
    if (ending === 'exited' && code !== null) return { node: name, status: ending, exitCode: code, ...output }
    return unknown(name, 'the machine went down while the command ran, or its supervisor was killed')
  } catch (error) {
    return unknown(name, `the node’s response is corrupt: ${firstLineOf(error)}`)
  }
}
