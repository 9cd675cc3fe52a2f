import { randomUUID } from 'node:crypto'
import { SSMClient } from '@aws-sdk/client-ssm'
import { expect, test } from '@jest/globals'
import { bootstrapFirstServer } from '../../src/actions/bootstrap-first-server/bootstrap-first-server.ts'
import { joinServers } from '../../src/actions/join-servers/join-servers.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../src/context/context.ts'
import { runPhases } from '../../src/context/phase.ts'
import type { ClusterNode } from '../../src/decisions/state/nodes.ts'
import { awaitJoined } from '../../src/phases/nodes/await-nodes.ts'
import { ssmRunner } from '../../src/platform/nodes/ssm-runner.ts'
import { systemClock } from '../../src/runtime/clock.ts'
import { describeError } from '../../src/runtime/errors.ts'
import { silentLog } from '../../src/runtime/log.ts'
import { answering } from '../platform/aws/model/answering.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'
import { skipWaits } from '../simulator/skip-waits.ts'

// All times are those of the virtual clock. The timeout is 20 s, and a last probe has 15 s.

const node = { instanceId: 'i-00000000', name: 'demo-server-3' } as ClusterNode
const STARTING = {
  name: node.name,
  unit: 'activating',
  restarts: 0,
  etcd: false,
  readyz: false,
  voter: false,
}
const output = JSON.stringify({ ...STARTING, data: false, tail: 'etcd cluster join failed', members: [] })

/** Run Command, in which the first scripts end after these seconds, and later ones never. */
function slowSsm(...seconds: number[]) {
  const ends = new Map<string, number>()
  const cancelled: string[] = []
  const ssm = answering(
    new SSMClient({ region: 'eu-west-1', endpoint: 'http://127.0.0.1:9' }),
    (operation, { CommandId }) => {
      if (operation === 'SendCommand') {
        const id = randomUUID()
        ends.set(id, Date.now() + (seconds.shift() ?? Infinity) * 1000)
        return { Command: { CommandId: id } }
      }
      if (operation === 'CancelCommand') return cancelled.push(CommandId) && {}
      const ended = {
        InstanceId: node.instanceId,
        Status: 'Success',
        CommandPlugins: [{ ResponseCode: 0, Output: output }],
      }
      return { CommandInvocations: Date.now() >= (ends.get(CommandId) ?? 0) ? [ended] : [] }
    },
  )
  return { ssm, cancelled, sent: () => [...ends.keys()] }
}

const { signal } = new AbortController()

async function failure(work: () => Promise<unknown>) {
  const started = Date.now()
  const message = await work().then(() => 'no error', describeError)
  return { message, seconds: Math.floor((Date.now() - started) / 1000) }
}

/** The mocks have no keys, so they get the scripts unencrypted. */
function plainRunner(options) {
  const runner = ssmRunner(options)
  return { run: (script, ...rest) => runner.run({ ...script, isPublic: true }, ...rest) }
}

function join(ssm: SSMClient) {
  skipWaits()
  const nodes = async () => ({ servers: [node], agents: [] })
  const context = {
    spec: { timeout: 20 },
    changes: { pending: [] },
    nodes,
    clock: systemClock,
    log: silentLog,
    signal,
  }
  return failure(() => awaitJoined({ ...context, runner: plainRunner({ ...context, ssm }) } as Context, node))
}

test('a probe that outlasts the timeout is cancelled, and the error has what the one before it found', async () => {
  const { ssm, cancelled, sent } = slowSsm(18)
  const { message, seconds } = await join(ssm)
  expect(seconds).toBe(35)
  expect(message).toMatch(
    /within 20 s, still missing: its etcd does not respond yet.*\n +etcd cluster join failed/,
  )
  expect(new Set(cancelled)).toEqual(new Set(sent().slice(1)))
})

test('if no probe has ended, the error names the script', async () => {
  expect(await join(slowSsm().ssm)).toEqual({
    message: expect.stringContaining('the script await-server on demo-server-3 has not ended'),
    seconds: 35,
  })
})

test.each(['SendCommand', 'ListCommandInvocations'])(
  'the timeout ends a %s that AWS never answers',
  async (silent) => {
    const handle = async ({ headers }, { abortSignal }) => {
      if (headers['x-amz-target'].endsWith(silent))
        await systemClock
          .sleep(3_600_000, abortSignal)
          .catch(() => Promise.reject(new DOMException('', 'AbortError')))
      const body = Buffer.from(JSON.stringify({ Command: { CommandId: randomUUID() } }))
      return { response: { statusCode: 200, headers: {}, body } }
    }
    const credentials = { accessKeyId: 'a', secretAccessKey: 'b' }
    const ssm = new SSMClient({ region: 'eu-west-1', credentials, requestHandler: { handle } })
    expect(await join(ssm)).toEqual({ message: expect.stringContaining('has not ended'), seconds: 35 })
  },
)

test.each([
  ['start-first-server', [provisionNodes], bootstrapFirstServer],
  ['join-server', [provisionNodes, bootstrapFirstServer], joinServers],
])('the timeout ends %s, which waits on the node for a former start', async (name, before, phase) => {
  const { context } = await fakeCluster()
  await runPhases(before, context)
  const { ssm, cancelled } = slowSsm()
  const stuck = plainRunner({ ssm, clock: systemClock, signal })
  const run = (script, ...rest) => (script.name === name ? stuck : context.runner).run(script, ...rest)
  const { message, seconds } = await failure(() => runPhases([phase], { ...context, runner: { run } }))
  expect(message).toMatch(
    new RegExp(`after 20 s waiting for the start of RKE2 on pr-42-server.*${name}.*\n→ A former start`),
  )
  expect(seconds).toBeLessThan(45)
  expect(cancelled).toHaveLength(1)
})
