import {
  CancelCommandCommand,
  type CommandInvocation,
  GetCommandInvocationCommand,
  paginateListCommandInvocations,
  SendCommandCommand,
  type SSMClient,
} from '@aws-sdk/client-ssm'
import * as z from 'zod'
import { timeTag } from '../../decisions/state/tags.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { batches } from '../../runtime/batches.ts'
import type { Clock } from '../../runtime/clock.ts'
import { awaitCountdown, countdown } from '../../runtime/countdown.ts'
import { UserError } from '../../runtime/errors.ts'
import { silentLog } from '../../runtime/log.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { required } from '../../runtime/required.ts'
import { FIRST_PAUSE_MS, waitFor } from '../../runtime/wait-for.ts'
import { optional, withCallOptions } from '../aws/call-options.ts'
import { currentCloud } from '../aws/cloud.ts'
import { awsCode, isRetryable } from '../aws/errors.ts'
import { errorHint } from '../aws/explain-error.ts'
import { canFallBack } from '../aws/fallback.ts'
import { allPages } from '../aws/pages.ts'
import { retry } from '../aws/retry.ts'
import { defineScript } from './define-script.ts'
import { encryptedLine, keyringOf, type NodeCommand } from './encrypted-commands.ts'
import {
  BATCH,
  DeadlineError,
  type NodeAddress,
  type NodeRunner,
  type Outcome,
  type Script,
} from './node-runner.ts'
import { isWorkerLost, outcomeOf } from './outcome.ts'
import { noteListing, quickestListing, takeTurn } from './polling-pace.ts'
import { runTogether } from './run-together.ts'
import { commandLine } from './script.ts'

interface RunnerOptions {
  ssm: SSMClient
  clock: Clock
  signal: AbortSignal
  /** The run's `timeout` in seconds. If it is short, a node that does not respond is not waited for longer. */
  timeout?: number | undefined
}

interface RunOptions extends RunnerOptions {
  /** Aborted at the script's deadline. Unlike a cancellation, that also ends the requests that are under way. */
  abortSignal: AbortSignal
}

// How long Run Command waits until the agent starts the script. The minimum is 30.
const DELIVERY_SECONDS = 60
// An agent that restarts, for an update for example, may be away for a minute.
const DELIVERIES = 2
// The agent takes a minute to notice each loss of its worker.
const WORKER_ATTEMPTS = 3
// The service learns a little later than the node that the script has ended.
const GRACE_SECONDS = 15
const OUTPUT_SECONDS = 60
const KEY_SECONDS = 30
// This run knows AWS's time only to a few seconds.
const CLOCK_MARGIN_MS = 5_000
// A cancellation has its own timeout, because AWS itself may be unresponsive.
const CANCEL_MS = 10_000

const isHurried = ({ timeout = Infinity }: RunnerOptions) => timeout <= DELIVERY_SECONDS

/** Runs scripts with SSM Run Command. */
export function ssmRunner(options: RunnerOptions): NodeRunner {
  return {
    async run(script, nodes, signal) {
      const outcomes = await withDeadline(options.clock, script, nodes, (abortSignal) =>
        runTogether(
          {
            ...options,
            abortSignal,
            signal: anySignal(
              abortSignal,
              ...(script.isCleanup ? [] : [options.signal]),
              ...(signal ? [signal] : []),
            ),
          },
          batches(nodes, BATCH).map((batch) => (context: RunOptions) => runBatch(context, script, batch)),
        ),
      )
      return outcomes.flat()
    },
  }
}

/** Aborts the signal of `work` at the script's deadline, and waits until it has cancelled its commands. @throws DeadlineError */
async function withDeadline<T>(
  clock: Clock,
  { name, deadline }: Script<unknown>,
  nodes: readonly NodeAddress[],
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const [late, ended] = [new AbortController(), new AbortController()]
  const where = nodes.length === 1 ? nodes[0]?.name : `${nodes.length} nodes`
  if (deadline !== undefined)
    awaitCountdown(clock, (deadline - clock.now()) / 1000, ended.signal).then(
      () =>
        late.abort(new DeadlineError(`the script ${name} on ${where} has not ended`, { code: 'timeout' })),
      () => undefined,
    )
  try {
    return await work(late.signal)
  } catch (error) {
    late.signal.throwIfAborted()
    throw error
  } finally {
    ended.abort()
  }
}

/** A request for the nodes' public keys has the name of the script that needs them, because its failure is reported as that script's. */
type Sent<Answer> = Script<Answer> & { readonly asksForKey?: true }

/** Asks the nodes whose keys this run doesn't have yet. @returns the outcomes of those that have sent none */
async function fetchKeys(options: RunOptions, { name }: Script<unknown>, nodes: readonly NodeAddress[]) {
  const keyring = keyringOf(options.ssm)
  const unknown = nodes.filter((node) => !keyring.has(node))
  if (!unknown.length) return []
  // A key is noted when it is read, so any outcome that remains is a failure.
  const request = defineScript({ name, body: '', answer: z.never(), timeoutSeconds: KEY_SECONDS })
  const outcomes = await sendBatch(options, { ...request, asksForKey: true }, unknown)
  return outcomes.filter(({ node }) => !keyring.has(node))
}

async function runBatch<Answer>(
  options: RunOptions,
  script: Script<Answer>,
  nodes: readonly NodeAddress[],
): Promise<Outcome<Answer>[]> {
  const keyless = script.isPublic ? [] : await fetchKeys(options, script, nodes)
  const others = nodes.filter((node) => !keyless.some((outcome) => outcome.node === node))
  const outcomes = [...keyless, ...(others.length ? await sendBatch(options, script, others) : [])]
  return outcomes.toSorted((a, b) => nodes.indexOf(a.node) - nodes.indexOf(b.node))
}

function commandOf({ ssm }: RunOptions, script: Sent<unknown>, nodes: readonly NodeAddress[]): NodeCommand {
  if (!script.asksForKey && !script.isPublic) return keyringOf(ssm).encrypt(script, nodes)
  return { line: script.asksForKey ? encryptedLine() : commandLine(script), read: (_, output) => output }
}

async function sendBatch<Answer>(
  options: RunOptions,
  script: Sent<Answer>,
  nodes: readonly NodeAddress[],
  attempt = 1,
): Promise<Outcome<Answer>[]> {
  const command = commandOf(options, script, nodes)
  const commandId = await send(options, script, command.line, nodes)
  try {
    const ended = await waitForEnd(options, script, commandId, nodes)
    const outcomeOn = async (node: NodeAddress) => {
      const result = await readOutput(options, ended.get(node.instanceId))
      return outcomeOf(script, node, result && { ...result, output: command.read(node, result.output) })
    }
    const sendAgain = (next: Sent<Answer>, some: readonly NodeAddress[]) =>
      sendBatch(options, next, some, attempt + 1).catch((error: unknown) => {
        // The machine was deleted meanwhile.
        if (awsCode(error) === 'InvalidInstanceId') return []
        throw error
      })
    // After a reboot, a node can't read the script, and answers with its new key.
    const rebooted = nodes.filter((node) =>
      keyringOf(options.ssm).learn(node, outputOf(ended.get(node.instanceId))),
    )
    const isRepeated = rebooted.length > 0 && !script.asksForKey && attempt <= WORKER_ATTEMPTS
    const repeated = isRepeated ? sendAgain(script, rebooted) : undefined
    return await Promise.all(
      nodes.map(async (node) => {
        const next = scriptToResend(options, script, ended.get(node.instanceId), attempt)
        const again = await (next ? sendAgain(next, [node]) : repeated)
        return again?.find((outcome) => outcome.node === node) ?? outcomeOn(node)
      }),
    )
  } catch (error) {
    // Nothing waits for the command any more, and a script that continues could disturb the next run.
    const abortSignal = AbortSignal.timeout(CANCEL_MS)
    await optional(options.ssm)
      .send(new CancelCommandCommand({ CommandId: commandId }), { abortSignal })
      .catch(() => undefined)
    throw error
  }
}

const outputOf = (invocation: CommandInvocation | undefined) => invocation?.CommandPlugins?.[0]?.Output ?? ''

/** What to send after a failure that may pass. The setting RESENT tells a script that it may have started before. */
function scriptToResend<Answer>(
  options: RunOptions,
  script: Sent<Answer>,
  invocation: CommandInvocation | undefined,
  attempt: number,
): Sent<Answer> | undefined {
  if (isUndelivered(invocation)) return attempt < DELIVERIES && !isHurried(options) ? script : undefined
  if (!isWorkerLost(outputOf(invocation))) return undefined
  if (script.causesOutage || attempt >= WORKER_ATTEMPTS) return undefined
  return { ...script, settings: { ...script.settings, RESENT: 'true' } }
}

/** The script never started, and will not. */
const isUndelivered = (invocation: CommandInvocation | undefined) =>
  invocation?.StatusDetails?.replaceAll(' ', '') === 'DeliveryTimedOut'

/**
 * Waits for a command that may be this script's, whose response was lost. SendCommand has no token, so that is only a guess, and its
 * result is not used.
 */
async function awaitLostCommand(
  options: RunOptions,
  script: Script<unknown>,
  nodes: readonly NodeAddress[],
  sentAt: number,
): Promise<void> {
  const { ssm, signal, abortSignal } = options
  const Filters = [{ key: 'InvokedAfter' as const, value: timeTag(sentAt - CLOCK_MARGIN_MS) }]
  const pages = paginateListCommandInvocations(
    { client: withCallOptions(ssm, { signal }) },
    { InstanceId: nodes[0]?.instanceId, Filters },
    { abortSignal },
  )
  const recent = await allPages(pages, 'CommandInvocations').catch((error: unknown) => {
    if (isRetryable(error) || !canFallBack(error, signal)) throw error
    return []
  })
  const lost = recent.find((invocation) => invocation.Comment === commentFor(script) && !isEnded(invocation))
  if (lost?.CommandId) await waitForEnd(options, script, lost.CommandId, nodes)
}

const commentFor = ({ name, asksForKey }: Sent<unknown>) => `rke2-action ${asksForKey ? 'node-key' : name}`

/** Every script can run twice, but not all of them twice at once. A user's command runs only once, because the node knows its id. */
async function send(
  options: RunOptions,
  script: Sent<unknown>,
  line: string,
  nodes: readonly NodeAddress[],
): Promise<string> {
  const command = new SendCommandCommand({
    DocumentName: 'AWS-RunShellScript',
    InstanceIds: nodes.map((node) => node.instanceId),
    Parameters: { commands: [line], executionTimeout: [String(script.timeoutSeconds)] },
    TimeoutSeconds: isHurried(options) ? Math.max(30, Math.ceil(options.timeout ?? 0)) : DELIVERY_SECONDS,
    // By default Run Command does not start the script on further nodes after the first failure.
    MaxErrors: '100%',
    Comment: commentFor(script),
  })
  const sentAt = options.clock.now()
  const afterLostAnswer = async () => {
    // A script with a pace of its own measures something, and must not start late.
    if (!script.pollMs) await awaitLostCommand(options, script, nodes, sentAt)
    return false
  }
  try {
    const { ssm, signal, abortSignal } = options
    const { Command } = await withCallOptions(ssm, { signal, afterLostAnswer }).send(command, { abortSignal })
    return required(Command?.CommandId, 'the id of the command')
  } catch (error) {
    if (error instanceof UserError) throw error
    const names = nodes.map((node) => node.name).join(', ')
    const notManaged = awsCode(error) === 'InvalidInstanceId'
    throw new UserError(`can’t run ${script.name} on ${names}: ${(error as Error).message}`, {
      code: 'command-not-sent',
      hint: notManaged
        ? 'One of these machines is not registered with SSM. Check that it and its SSM agent are running, and that it can reach the SSM endpoints. An EC2 instance also needs an instance profile, and a machine of your own may have been deregistered.'
        : (errorHint(error) ?? `Run ${thisStep()} again.`),
      cause: error,
    })
  }
}

/** Waits for the invocations, and returns them by instance. Those that have not ended at the deadline are missing. */
async function waitForEnd(
  { ssm, clock, signal, abortSignal }: RunOptions,
  script: Script<unknown>,
  commandId: string,
  nodes: readonly NodeAddress[],
): Promise<Map<string, CommandInvocation>> {
  const within = DELIVERY_SECONDS + script.timeoutSeconds + GRACE_SECONDS
  const secondsLeft = countdown(clock, within)
  const sentAt = clock.now()
  const listingMs = script.pollMs ?? quickestListing(ssm) ?? FIRST_PAUSE_MS
  const firstPauseMs = script.pollMs ?? Math.max(FIRST_PAUSE_MS, listingMs / 2)
  const maxPauseMs = script.pollMs ?? currentCloud().maxPauseMs
  // The list is still empty for a second or two after SendCommand.
  await clock.sleep(listingMs, signal)
  let polls = 0
  return await waitFor({
    what: script.name,
    withinSeconds: within + GRACE_SECONDS,
    next: `Run ${thisStep()} again.`,
    clock,
    log: silentLog,
    signal,
    firstPauseMs,
    ...(maxPauseMs && { maxPauseMs }),
    probe: async () => {
      // A script with a pace of its own measures something, and the local cloud doesn't throttle.
      const pause = maxPauseMs ? 0 : takeTurn(ssm, clock.now())
      if (pause) await clock.sleep(pause, signal)
      // A busy runner's timers fire late, which says nothing about AWS.
      const waitedMs = polls++ ? Math.max(listingMs, clock.now() - sentAt) : listingMs
      const listed = await listInvocations(withCallOptions(ssm, { signal }), commandId, abortSignal)
      if (listed.length && !script.pollMs) noteListing(ssm, waitedMs)
      const ended = new Map(
        listed.filter(isEnded).map((invocation) => [invocation.InstanceId ?? '', invocation]),
      )
      if (ended.size >= nodes.length || !secondsLeft()) return { done: ended }
      return { notYet: `${nodes.length - ended.size} of ${nodes.length} nodes` }
    },
  })
}

async function listInvocations(
  ssm: SSMClient,
  commandId: string,
  abortSignal: AbortSignal,
): Promise<CommandInvocation[]> {
  const listed: CommandInvocation[] = []
  const pages = paginateListCommandInvocations(
    { client: ssm },
    { CommandId: commandId, Details: true, MaxResults: 50 },
    { abortSignal },
  )
  for await (const page of pages) listed.push(...(page.CommandInvocations ?? []))
  return listed
}

/** An undocumented state also counts as ended, and as a failure. */
const isEnded = ({ Status }: CommandInvocation) =>
  !['Pending', 'InProgress', 'Delayed', 'Cancelling'].includes(Status ?? 'Pending')

/**
 * The output of a script on one node. The list of invocations already has up to 2,500 bytes per node. Only a longer output needs a call
 * for that node.
 */
async function readOutput(options: RunOptions, invocation: CommandInvocation | undefined) {
  if (!invocation) return undefined
  const [plugin] = invocation.CommandPlugins ?? []
  const short = {
    status: invocation.StatusDetails ?? invocation.Status ?? '',
    exitCode: plugin?.ResponseCode ?? -1,
  }
  const output = plugin?.Output ?? ''
  if (!/---(Output|Error) truncated---/.test(output)) return { ...short, output }
  const { CommandId, InstanceId } = invocation
  // The invocation may be listed already, but not yet available for this call.
  const { ssm, clock, signal, abortSignal } = options
  const what = `the output of ${CommandId} on ${InstanceId}`
  const whole = await retry(
    { what, withinSeconds: OUTPUT_SECONDS, next: `Run ${thisStep()} again.`, clock, signal, log: silentLog },
    (error) => awsCode(error) === 'InvocationDoesNotExist',
    () =>
      withCallOptions(ssm, { signal }).send(new GetCommandInvocationCommand({ CommandId, InstanceId }), {
        abortSignal,
      }),
  )
  return { ...short, output: whole.StandardOutputContent ?? '' }
}
