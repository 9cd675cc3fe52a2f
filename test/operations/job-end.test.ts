import { randomUUID } from 'node:crypto'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { AwsFault } from '../../local-cloud/src/simulated-aws/wire/service.ts'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { cluster } from '../../src/actions/cluster/definition.ts'
import { up } from '../../src/actions/cluster/operation.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { takeOver } from '../../src/actions/teardown/cluster-owner.ts'
import { acquireLease } from '../../src/context/acquire-lease.ts'
import type { Context } from '../../src/context/context.ts'
import { ownership } from '../../src/context/ownership.ts'
import { releaseLeases } from '../../src/context/with-lease.ts'
import { endJob, leaseContext } from '../../src/operations/end-job.ts'
import { operate } from '../../src/operations/operate.ts'
import { holdOnFailure } from '../../src/phases/lifetime/hold.ts'
import { useAccount } from '../../src/platform/aws/account.ts'
import { JobFailure } from '../../src/runtime/errors.ts'
import { readInputs } from '../../src/runtime/inputs.ts'
import { processMark } from '../../src/runtime/process-mark.ts'
import { aDiagnosisInput } from '../features/diagnosis/a-diagnosis-input.ts'
import { startIdleProcess } from '../idle-process.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'
import { failing, packedFile } from '../simulator/nodes/script.ts'
import { stepIo } from './step-io.ts'

const LEASE = /\/lease\./

interface Job {
  settings: Record<string, unknown>
  /** The status of the job in GitHub when its post steps start. */
  status?: string
  ended?: boolean
  /** Runs after the machines are created. */
  work?: (context: Context) => Promise<void>
  undo?: () => Promise<void>
  /** Runs between the step and its post step. */
  meanwhile?: (room: Awaited<ReturnType<typeof fakeCluster>>) => Promise<void> | void
}

/** Runs a job whose first step creates two machines, including its post steps. */
async function job({ settings: own, status = 'success', ended = true, work, undo, meanwhile }: Job) {
  const settings = { balancer: 'none', ...own }
  const room = await fakeCluster({ servers: 1, agents: 1, ...settings })
  const { io, lines, summaries, state } = stepIo({ 'INPUT_JOB-STATUS': status })
  const phases = [provisionNodes, async (context) => work?.(context)]
  const operation = {
    ...up,
    prepare: undefined,
    isShort: () => true,
    plan: async () => ({ steps: [] }),
    work: () => ({ phases, mayDelete: true, onFailure: holdOnFailure, explainsFailure: true }),
  }
  const { clusterName, rke2Version, artifactUrl } = room.context.spec
  const given = {
    'cluster-name': clusterName,
    'rke2-version': rke2Version,
    'artifact-url': artifactUrl,
    timeout: 20,
    servers: 1,
    agents: 1,
    ...settings,
  }
  const step = operate(operation, { given }, io)
  const failure = await step.then(
    () => undefined,
    (error: unknown) => error,
  )
  await meanwhile?.({ ...room, state, io })
  const end = await endJob(io, { ended }, undo).then(
    () => undefined,
    (error: unknown) => error,
  )
  return { ...room, failure, end, lines, summaries, standing: standing(room.world) }
}

const standing = ({ instances, loadBalancers, parameters, securityGroups, roles }: World) => ({
  machines: [...instances.values()].filter(({ state }) => state === 'running').length,
  others: [
    ...loadBalancers.keys(),
    ...[...securityGroups.values()].map(({ name }) => name).filter((name) => name !== 'default'),
    ...roles.keys(),
    ...parameters.keys(),
  ],
})
const NOTHING = { machines: 0, others: [] }

test.each<[string, Job, number]>([
  ['teardown: always, after a success', { settings: { teardown: 'always', balancer: 'nlb' } }, 0],
  ['teardown: on-failure, after a success', { settings: { teardown: 'on-failure' } }, 2],
  [
    'teardown: on-failure, when a later step failed',
    { settings: { teardown: 'on-failure' }, status: 'failure' },
    0,
  ],
  ['no teardown, after a failure', { settings: {}, status: 'failure' }, 2],
])('%s: %#', async (_, how, machines) => {
  const { end, standing, world } = await job(how)
  expect([end, standing.machines]).toEqual([undefined, machines])
  if (!machines) expect(standing).toEqual(NOTHING)
  expect([...world.parameters.keys()].filter((name) => LEASE.test(name))).toEqual([])
})

test('a failed step leaves nothing, even if GitHub reports success (continue-on-error)', async () => {
  const work = () => Promise.reject(new Error('the work failed'))
  const { failure, standing } = await job({ settings: { teardown: 'on-failure' }, work })
  expect([String(failure), standing]).toEqual(['Error: the work failed', NOTHING])
})

test('after a failure without a teardown the job says what costs money, and until when', async () => {
  const { lines, summaries } = await job({ settings: {}, work: () => Promise.reject(new Error('it failed')) })
  expect(lines.join('\n')).toMatch(
    /^warning .*The run failed\. These resources of pr-42 exist and cost money until 20.*: 2 instances/m,
  )
  expect(summaries).toHaveLength(1)
})

test('hold-on-failure keeps the cluster when a later step fails, and prints how to connect', async () => {
  const { lines, standing } = await job({
    settings: { teardown: 'always', 'hold-on-failure': 7200 },
    status: 'failure',
  })
  expect(standing.machines).toBe(2)
  expect(lines.join('\n')).toMatch(/notice .*pr-42 is kept until 20.*\n.*aws ssm start-session --target i-/)
  expect(lines.at(-1)).toMatch(/^warning .*cost money until/)
})

test('leftovers that cost money fail the job, and the next sweep deletes them', async () => {
  const refused = ({ failCall }: { failCall: (operation: string, fault: () => AwsFault) => void }) =>
    failCall('TerminateInstances', () => new AwsFault('UnauthorizedOperation', 'not authorized'))
  const { end, standing, summaries, world } = await job({
    settings: { teardown: 'always' },
    meanwhile: refused,
  })
  expect(end).toBeInstanceOf(JobFailure)
  expect(String(end)).toMatch(
    /pr-42 was not fully deleted\. Costs continue for 2 instances until they shut down at 20.*These resources remain: instances: pr-42-/s,
  )
  expect([standing.machines, summaries.length]).toEqual([2, 1])
  const times = [...world.instances.keys()].map((id) => world.tags.get(id)?.['rke2-action:expires-at'])
  expect(times.filter((time = '') => Date.parse(time) > Date.now())).toEqual([])
})

const denied = () => new AwsFault('UnauthorizedOperation', 'not authorized')

test.each([
  ['cost money', 'cancelled', 'TerminateInstances', 'Costs continue'],
  ['are free of charge', 'success', 'DeleteRole', 'free of charge'],
])('leftovers that %s are a warning if the job’s status is %s', async (_, status, call, words) => {
  const { end, lines } = await job({
    settings: { teardown: 'always' },
    status,
    meanwhile: ({ failCall }) => failCall(call, denied),
  })
  expect(end).toBeUndefined()
  expect(lines.join('\n')).toMatch(new RegExp(`^warning .*was not fully deleted.*${words}`, 'm'))
})

test('a cluster that another run has taken over stays, and the job does not fail', async () => {
  const { end, lines, standing } = await job({
    settings: { teardown: 'always' },
    async meanwhile({ context, io }) {
      await releaseLeases(leaseContext(context.spec, io))
      const other = leaseContext(context.spec, stepIo({ GITHUB_RUN_ID: '43' }).io)
      await acquireLease(other, { onBusy: 'fail', timeout: 20 })
    },
  })
  expect([end, standing.machines]).toEqual([undefined, 2])
  expect(lines.join('\n')).toMatch(/^notice .*pr-42 stays: /m)
})

/** A later step or run continues the cluster, which works by then. */
const continuedBy =
  (id: string) =>
  async ({ context }) => {
    const later = {
      ...context,
      run: { id, repository: 'acme/shop' },
      changes: { progress: 'started', view: {} },
    }
    await takeOver(later, await ownership(later))
  }

test.each([
  ['a second step of the job', 'on-failure', '42-1'],
  ['another run', 'always', '43-1'],
])('a cluster that %s has continued is deleted with teardown: %s', async (_, teardown, id) => {
  const { end, standing } = await job({
    settings: { teardown },
    status: 'failure',
    meanwhile: continuedBy(id),
  })
  expect([end, standing]).toEqual([undefined, NOTHING])
})

test.each(['failure', 'cancelled'])(
  'with the status %s and teardown: on-failure, a cluster that another run has continued stays, and nobody is advised to delete it',
  async (status) => {
    const { end, standing, lines, summaries } = await job({
      settings: { teardown: 'on-failure' },
      status,
      meanwhile: continuedBy('43-1'),
    })
    expect([end, standing.machines]).toEqual([undefined, 2])
    expect(lines.at(-1)).toMatch(/^notice .*pr-42 stays: /)
    expect(summaries.join()).not.toContain('deleted')
  },
)

test('an error of STS that is not about credentials is not blamed on them', async () => {
  const { end, lines } = await job({
    settings: { teardown: 'always' },
    meanwhile: ({ failCall }) => failCall('GetCallerIdentity', () => new AwsFault('Blocked', 'no')),
  })
  expect([String(end), ...lines].join('\n')).not.toContain('was not deleted')
})

test('a command whose credentials have expired gives no advice about workflows', async () => {
  const { end } = await job({
    settings: { teardown: 'always' },
    meanwhile({ failCall, io }) {
      io.isWholeJob = true
      failCall('GetCallerIdentity', () => new AwsFault('ExpiredToken', 'The security token is expired'))
    },
  })
  expect(String(end)).toContain('pr-42 was not deleted and costs money. ')
  expect(String(end)).not.toContain('id-token')
})

test.each([
  ['fails the job after the deletion', { settings: { teardown: 'always' } }, expect.any(JobFailure)],
  ['is a failure for teardown: on-failure', {}, expect.any(JobFailure)],
  ['does not matter to a cancelled job', { status: 'cancelled' }, undefined],
  ['does not matter to a step that timed out', { status: 'failure', ended: false }, undefined],
])('a verification in the background without a verdict %s', async (_, how, failure) => {
  const { end, standing } = await job({
    settings: { teardown: 'on-failure' },
    ...how,
    meanwhile: ({ state }) =>
      state.set('verification', JSON.stringify(join(tmpdir(), `deleted-${randomUUID()}`))),
  })
  expect([end, standing]).toEqual([failure, NOTHING])
})

test('credentials of another account at the end of the job are an error, not a success', async () => {
  const { end, standing } = await job({
    settings: { teardown: 'always' },
    meanwhile: ({ world }) => void Object.assign(world, { account: '999999999999' }),
  })
  expect(String(end)).toMatch(
    /pr-42 was not deleted and costs money: it is in account \d+, but the credentials are now those of 999999999999\./,
  )
  expect(standing.machines).toBe(2)
})

test('expired credentials are reported as the cause, with what to do', async () => {
  const { end, standing } = await job({
    settings: { teardown: 'always' },
    meanwhile: ({ failCall }) =>
      failCall('GetCallerIdentity', () => new AwsFault('ExpiredToken', 'The security token is expired')),
  })
  expect(String(end)).toMatch(
    /pr-42 was not deleted and costs money: .* Set the permission id-token: write, or role-duration-seconds/,
  )
  expect(standing.machines).toBe(2)
})

test('job-status defaults to an expression that GitHub evaluates again for the post step', () => {
  const { 'job-status': status } = readInputs(cluster.inputs, { 'INPUT_CLUSTER-NAME': 'pr-42' })
  expect(status).toBe(['$', '{{ job.status }}'].join(''))
})

test('the post step stops a step that the cancellation has not reached, as in a container, and then deletes the cluster', async () => {
  let step: ReturnType<typeof startIdleProcess>
  const meanwhile = ({ state }) => {
    step = startIdleProcess()
    const process = { pid: step.pid, mark: processMark(step.pid) }
    state.set('cluster', JSON.stringify({ ...JSON.parse(state.get('cluster')), process }))
  }
  const { standing } = await job({
    settings: { teardown: 'always' },
    ended: false,
    status: 'cancelled',
    meanwhile,
  })
  expect([step.signalCode, standing]).toEqual(['SIGTERM', NOTHING])
})

test.each([
  ['undoes the work of a step that was killed', false, 1],
  ['does not undo the work of a step that ended', true, 0],
])('the post step %s', async (_, ended, times) => {
  let undone = 0
  await job({ settings: { teardown: 'never' }, ended, undo: async () => void undone++ })
  expect(undone).toBe(times)
})

test('a lease that can’t be released is a warning, and does not fail the job', async () => {
  const { end, lines } = await job({
    settings: {},
    meanwhile: ({ failCall }) =>
      failCall('DeleteParameters', () => new AwsFault('AccessDeniedException', 'no')),
  })
  expect(end).toBeUndefined()
  expect(lines.join('\n')).toContain('the lease on pr-42 could not be released')
})

const PODS = packedFile(JSON.stringify(aDiagnosisInput('readiness-path')))

test.each([
  ['failure', 'always', true, 0],
  ['failure', 'never', true, 2],
  ['success', 'always', false, 0],
  ['cancelled', 'always', false, 0],
])('a job with the status %s and teardown: %s names the cause: %s', async (status, teardown, names, left) => {
  const { lines, summaries, standing } = await job({
    settings: { teardown, 'logs-of': ['shop'] },
    status,
    meanwhile: ({ scripts }) => void Object.assign(scripts, { 'read-workloads': () => PODS }),
  })
  const named = [lines, summaries].map((texts) => texts.join().includes('Deployment shop/web is not ready'))
  expect([named, standing.machines]).toEqual([[names, names], left])
})

test.each([
  ['readiness-path', true],
  ['ready-pod-logs-errors', false],
])('only a cause becomes the annotation: %s', async (name, isCause) => {
  const answer = packedFile(JSON.stringify(aDiagnosisInput(name)))
  const { lines } = await job({
    settings: { teardown: 'always', 'logs-of': ['shop'] },
    status: 'failure',
    meanwhile: ({ scripts }) => void Object.assign(scripts, { 'read-workloads': () => answer }),
  })
  expect(lines.find((line) => /is not ready|but logs errors/.test(line)).startsWith('warning')).toBe(isCause)
})

test('a server that can’t list the pods does not prevent the deletion', async () => {
  const { lines, standing, end } = await job({
    settings: { teardown: 'always', 'logs-of': [] },
    status: 'failure',
    meanwhile: ({ scripts }) =>
      void Object.assign(scripts, { 'read-workloads': failing('connection refused') }),
  })
  expect(lines.join('\n')).toMatch(/the pods of pr-42 could not be listed: .*connection refused/)
  expect([end, standing]).toEqual([undefined, NOTHING])
})

test.each([
  ['cancelled', 200],
  ['success', 230],
])('the cleanup of a job with the status %s waits for at most %d s', async (status, seconds) => {
  const { lines } = await job({
    settings: { teardown: 'always', timeout: 230 },
    status,
    meanwhile: ({ failCall }) =>
      failCall('DeleteSecurityGroup', () => new AwsFault('DependencyViolation', 'in use')),
  })
  expect(lines.join()).toContain(`not deleted within ${seconds} s`)
})

test.each(['DescribeVolumes', 'DeleteLoadBalancer'])(
  'the job fails if %s is denied, because something may cost money',
  async (call) => {
    const { end, standing } = await job({
      settings: { teardown: 'always', balancer: 'nlb' },
      meanwhile: ({ failCall }) => failCall(call, denied),
    })
    expect([end?.code, standing.machines]).toEqual(['resources-left', 0])
  },
)

test.each([
  ['a step leaves its cluster to the end of the job’s local cloud', false, 2],
  ['a command deletes its cluster in the job’s local cloud', true, 0],
])('%s', async (_, isWholeJob, machines) => {
  const { standing } = await job({
    settings: { teardown: 'always' },
    meanwhile({ io, world }) {
      io.isWholeJob = isWholeJob
      useAccount({ local: { region: world.region, endsWithJob: true } })
    },
  }).finally(() => useAccount({}))
  expect(standing.machines).toBe(machines)
})

test('a step that was killed before it began its work has nothing to undo or delete', async () => {
  const { end, standing } = await job({
    settings: { teardown: 'always' },
    ended: false,
    undo: () => Promise.reject(new Error('undone')),
    meanwhile: ({ state }) =>
      void state.set('cluster', JSON.stringify({ ...JSON.parse(state.get('cluster')), heldLease: false })),
  })
  expect([end, standing.machines]).toEqual([undefined, 2])
})

test.each([
  ['a cancelled run marks all but the machines', { ended: false, status: 'cancelled' }, true],
  ['a failed run marks nothing', { work: () => Promise.reject(new Error('failed')) }, false],
])('%s', async (_, how, isMarked) => {
  const { world } = await job({ settings: {}, ...how })
  const marked = [...world.tags].flatMap(([id, tags]) => ('rke2-action:cancelled-at' in tags ? id : []))
  expect([marked.length > 0, marked.filter((id) => world.instances.has(id))]).toEqual([isMarked, []])
})
