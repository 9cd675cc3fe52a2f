import { randomUUID } from 'node:crypto'
import { SSMClient } from '@aws-sdk/client-ssm'
import { expect, test } from '@jest/globals'
import { ready } from '../../../src/platform/nodes/scripts.ts'
import { ssmRunner } from '../../../src/platform/nodes/ssm-runner.ts'
import { systemClock } from '../../../src/runtime/clock.ts'
import { hurriedClock } from '../../simulator/virtual-time.ts'
import { answering } from '../aws/model/answering.ts'

// These mocks have no keys. node-keys.test.ts has the encrypted way.
const plain = () => ({ ...ready(), isPublic: true })

/** A Run Command that has finished at the first poll. Counts calls by operation. */
function countingSsm() {
  const calls: Record<string, number> = {}
  const targets = new Map<string, string[]>()
  const answer = JSON.stringify({ arch: 'x86_64', os: 'Ubuntu', kernel: '6.8' })
  const ssm = answering(new SSMClient({ region: 'eu-west-1' }), (operation, input: Sent) => {
    calls[operation] = (calls[operation] ?? 0) + 1
    // By default no further nodes get the command after the first failure.
    if (operation === 'SendCommand') expect(input).toMatchObject({ MaxErrors: '100%' })
    if (input.InstanceIds) {
      if (input.InstanceIds.length > 50) throw new Error('more than 50 targets')
      const id = randomUUID()
      targets.set(id, input.InstanceIds)
      return { Command: { CommandId: id } }
    }
    return {
      CommandInvocations: (targets.get(input.CommandId ?? '') ?? []).map((InstanceId) => ({
        InstanceId,
        CommandId: input.CommandId,
        Status: 'Success',
        StatusDetails: 'Success',
        CommandPlugins: [{ ResponseCode: 0, Output: answer }],
      })),
    }
  })
  return { calls, ssm }
}

interface Sent {
  InstanceIds?: string[]
  CommandId?: string
}

test.each([
  [10, 1],
  [50, 1],
  [100, 2],
  [1000, 20],
])('%i nodes need %i commands, and as many polls', async (count, commands) => {
  const { calls, ssm } = countingSsm()
  const nodes = Array.from({ length: count }, (_, at) => ({
    instanceId: `i-${String(at).padStart(8, '0')}`,
    name: `n-${at}`,
  }))
  const { signal } = new AbortController()
  const outcomes = await ssmRunner({ ssm, clock: systemClock, signal }).run(plain(), nodes)
  expect(outcomes.map(({ node, ok }) => [node.name, ok])).toEqual(nodes.map(({ name }) => [name, true]))
  expect(calls).toEqual({ SendCommand: commands, ListCommandInvocations: commands })
})

test('after a cancellation, only a script that cleans up still runs', async () => {
  const runner = ssmRunner({ ssm: countingSsm().ssm, clock: systemClock, signal: AbortSignal.abort() })
  await expect(runner.run(plain(), [node])).rejects.toThrow('aborted')
  expect(await runner.run({ ...plain(), isCleanup: true }, [node])).toMatchObject([{ ok: true }])
})

const answer = JSON.stringify({ arch: 'x86_64', os: 'Ubuntu', kernel: '6.8' })
const node = { instanceId: 'i-00000000', name: 'demo-server-1' }
const COMMAND = randomUUID()
const awsError = (name: string, httpStatusCode: number) =>
  Object.assign(new Error(`${name} on purpose`), { name, $metadata: { httpStatusCode } })

type Invocation = Record<string, unknown>
const ended = (details: string, code: number, output: string): Invocation => ({
  InstanceId: node.instanceId,
  CommandId: COMMAND,
  StatusDetails: details,
  Status: details.replace(/^(Delivery|Execution)(?=TimedOut)/, ''),
  CommandPlugins: [{ ResponseCode: code, Output: output }],
})

interface Script {
  /** The results of the calls of an operation, in order. The last one is repeated. */
  SendCommand?: (Error | object)[]
  ListCommandInvocations?: (Error | Invocation[])[]
  GetCommandInvocation?: (Error | object)[]
}

/** Runs a script on one node, with these results of the API. */
async function runWith(script: Script, sent = plain()) {
  const calls: string[] = []
  const requests: Required<Script> = {
    SendCommand: [{ Command: { CommandId: COMMAND } }],
    ListCommandInvocations: [[ended('Success', 0, answer)]],
    GetCommandInvocation: [{}],
    ...script,
  }
  const ssm = answering(new SSMClient({ region: 'eu-west-1' }), (operation) => {
    const before = calls.filter((one) => one === operation).length
    calls.push(operation)
    if (operation === 'CancelCommand') return {}
    const answers = requests[operation as keyof Script]
    const next = answers[Math.min(before, answers.length - 1)]
    if (next instanceof Error) throw next
    return Array.isArray(next) ? { CommandInvocations: next } : next
  })
  const { signal } = new AbortController()
  const clock = hurriedClock(0)
  const outcome = await ssmRunner({ ssm, clock, signal })
    .run(sent, [node])
    .then(([one]) => one)
    .catch((error: Error) => error)
  return { outcome, calls, seconds: clock.now() / 1000 }
}

const long = ended('Success', 0, `${'x'.repeat(2_400)}\n---Output truncated---`)

test.each<[string, Script]>([
  [
    'nothing in the list for the first moments',
    { ListCommandInvocations: [[], [], [ended('Success', 0, answer)]] },
  ],
  [
    'statuses on the way',
    {
      ListCommandInvocations: [
        ...['Pending', 'Delayed', 'InProgress'].map((status) => [ended(status, -1, '')]),
        [ended('Success', 0, answer)],
      ],
    },
  ],
  [
    'an invocation that is listed and does not exist yet',
    {
      ListCommandInvocations: [[long]],
      GetCommandInvocation: [
        awsError('InvocationDoesNotExist', 400),
        { StandardOutputContent: `${'x'.repeat(3_000)}\n${answer}\n` },
      ],
    },
  ],
])('the answer is returned despite %s', async (_, script) => {
  expect((await runWith(script)).outcome).toMatchObject({ ok: true, answer: { arch: 'x86_64' } })
})

const lost =
  'document process failed unexpectedly: ipc messaging received timeout signal, check [ssm-document-worker]/[ssm-session-worker] log for crash reason'
test.each<[string, Invocation, number, RegExp]>([
  ['DeliveryTimedOut', ended('DeliveryTimedOut', -1, ''), -1, /the SSM agent on the node does not respond/],
  ['137', ended('ExecutionTimedOut', 137, 'half'), 137, /it timed out, or the machine ran out of memory/],
  [
    'a worker that is lost each time',
    ended('Failed', 1, lost),
    1,
    /lost its worker: the machine restarted, or/,
  ],
  [
    'an agent without space',
    ended('Failed', 1, '\n----------ERROR-------\nfailed to create script file. write _script.sh'),
    1,
    /the disk of \/var\/lib\/amazon is full/,
  ],
  ['Undeliverable', ended('Undeliverable', -1, ''), -1, /can’t reach the node/],
  ['Terminated', ended('Terminated', -1, ''), -1, /too many other nodes failed/],
  ['an undocumented status', ended('InvalidPlatform', -1, ''), -1, /InvalidPlatform, exit code -1/],
  ['an exit code', ended('Failed', 3, 'out\n----------ERROR-------\nwhy'), 3, /Failed, exit code 3/],
])('%s is explained', async (_, invocation, exitCode, reason) => {
  const { outcome } = await runWith({ ListCommandInvocations: [[invocation]] })
  expect(outcome).toMatchObject({ ok: false, exitCode, reason: expect.stringMatching(reason) })
})

test('a command that was not delivered is sent once more, since an agent may be restarting', async () => {
  const undelivered = [ended('DeliveryTimedOut', -1, '')]
  const restarted = await runWith({ ListCommandInvocations: [undelivered, [ended('Success', 0, answer)]] })
  expect(restarted.outcome).toMatchObject({ ok: true })
  const gone = await runWith({ ListCommandInvocations: [undelivered] })
  expect(gone.calls.filter((call) => call === 'SendCommand')).toHaveLength(2)
  const deleted = await runWith({
    SendCommand: [{ Command: { CommandId: COMMAND } }, awsError('InvalidInstanceId', 400)],
    ListCommandInvocations: [undelivered],
  })
  expect(deleted.outcome).toMatchObject({ ok: false, reason: expect.stringContaining('does not respond') })
})

const countSent = ({ calls }: { calls: string[] }) => calls.filter((call) => call === 'SendCommand').length

test('a script is sent again if the agent’s worker has crashed, three times in all', async () => {
  const crashed = [ended('Failed', 1, lost)]
  const recovered = await runWith({
    ListCommandInvocations: [crashed, crashed, [ended('Success', 0, answer)]],
  })
  expect(recovered.outcome).toMatchObject({ ok: true })
  expect(countSent(await runWith({ ListCommandInvocations: [crashed] }))).toBe(3)
})

test('a script that has failed by itself is not sent again, and neither is the outage of a drill', async () => {
  expect(countSent(await runWith({ ListCommandInvocations: [[ended('Failed', 1, 'no')]] }))).toBe(1)
  const outage = { ...plain(), causesOutage: true }
  expect(countSent(await runWith({ ListCommandInvocations: [[ended('Failed', 1, lost)]] }, outage))).toBe(1)
})

test('an answer after the first 24,000 bytes is reported as truncated', async () => {
  const cut = { StandardOutputContent: `${'x'.repeat(23_980)}--output truncated--` }
  const { outcome } = await runWith({ ListCommandInvocations: [[long]], GetCommandInvocation: [cut] })
  expect(outcome).toMatchObject({ ok: false, reason: expect.stringContaining('output was truncated') })
})

test('a permission error is not retried', async () => {
  const { outcome, calls } = await runWith({ SendCommand: [awsError('AccessDeniedException', 400)] })
  expect(outcome).toMatchObject({ hint: expect.stringContaining('lacks a permission') })
  expect(calls).toEqual(['SendCommand'])
})

test('a node that never answers has a failed outcome, and its command keeps its own timeout', async () => {
  const { outcome } = await runWith({ ListCommandInvocations: [[ended('InProgress', -1, '')]] })
  expect(outcome).toMatchObject({ ok: false, reason: 'ready did not finish in time' })
})
