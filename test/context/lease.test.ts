import { expect, test } from '@jest/globals'
import { AwsFault } from '../../local-cloud/src/simulated-aws/wire/service.ts'
import type { LeaseContext } from '../../src/context/acquire-lease.ts'
import { releaseLeases, type WithLeaseOptions, withLease } from '../../src/context/with-lease.ts'
import { readLeases } from '../../src/platform/aws/leases.ts'
import { parameterTags } from '../../src/platform/aws/parameters.ts'
import { type Clock, systemClock } from '../../src/runtime/clock.ts'
import { wrapHandlers } from '../simulator/account/wrap-handlers.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

const OPTIONS: WithLeaseOptions = { onBusy: 'fail', timeout: 20, idleSeconds: 600 }
const run = (id: string) => ({ id, repository: 'acme/shop' })

async function setUp(wrap?: Parameters<typeof fakeCluster>[1]) {
  const { context, world, lines } = await fakeCluster({}, wrap)
  const { aws, log, signal } = context
  const as = (id: string, clock: Clock = systemClock): LeaseContext => ({
    cluster: 'pr-42',
    aws,
    log,
    signal,
    clock,
    run: run(id),
  })
  const states = async () =>
    (await readLeases(aws.ssm, 'pr-42')).map(({ number, text }) => `${number} ${text.run} ${text.state}`)
  return { as, states, world, lines }
}

const failure = (work: Promise<unknown>) =>
  work.then(
    () => 'it succeeded',
    (error) => error,
  )
const nothing = async () => {}

test('while a run works, and between its steps, another run fails with an error that names the holder', async () => {
  const { as, states } = await setUp()
  let inside: unknown
  await withLease(as('42-1'), OPTIONS, async () => {
    inside = await failure(withLease(as('43-1'), OPTIONS, nothing))
  })
  expect(inside).toFailWith('cluster-busy', /acme\/shop\/actions\/runs\/42\/attempts\/1 .* since 20/)
  expect(inside).toFailWith(
    'cluster-busy',
    /on-busy: wait.*expires at 20.*delete the parameter \/rke2-action\/lease\.pr-42\/1/,
  )
  expect(await failure(withLease(as('43-1'), OPTIONS, nothing))).toFailWith('cluster-busy', 'not finished')
  expect(await states()).toEqual(['1 42-1 idle'])
})

test('a lease has the user’s tags, since policies may demand them', async () => {
  const { as } = await setUp()
  const context = { ...as('42-1'), tags: { team: 'web' } }
  await withLease(context, OPTIONS, async () => {
    expect(await parameterTags(context.aws.ssm, '/rke2-action/lease.pr-42/1')).toMatchObject({ team: 'web' })
  })
})

test('the next step of the same run keeps the lease, and the end of the job releases it', async () => {
  const { as, states } = await setUp()
  await withLease(as('42-1'), OPTIONS, nothing)
  await withLease(as('42-1'), OPTIONS, nothing)
  expect(await states()).toEqual(['2 42-1 idle'])
  await releaseLeases(as('43-1'))
  expect(await states()).toEqual(['2 42-1 idle'])
  await releaseLeases(as('42-1'))
  expect(await states()).toEqual([])
  await withLease(as('43-1'), { ...OPTIONS, idleSeconds: 0 }, nothing)
  expect(await states()).toEqual([])
})

test('a lease is created again at once, although AWS refuses its tags for half a minute', async () => {
  const refused = new Set<string>()
  const { context, world } = await fakeCluster({}, (_, handlers) =>
    wrapHandlers(handlers, (input, { operation }) => {
      if (operation !== 'PutParameter' || !input.Tags || !refused.has('deleted')) return
      refused.add(input.Name)
      throw new AwsFault(
        'TooManyUpdates',
        'Failed to create the parameter since stale tags associated to the name detected.',
      )
    }),
  )
  const lease = { ...context, cluster: 'pr-42', run: run('43-1') }
  await withLease(lease, { ...OPTIONS, idleSeconds: 0 }, nothing)
  refused.add('deleted')
  await withLease(lease, OPTIONS, nothing)
  const name = '/rke2-action/lease.pr-42/1'
  expect([...refused]).toEqual(['deleted', name])
  const tags = [...world.tags].find(([id]) => id.endsWith(name))?.[1]
  expect(tags).toMatchObject({ 'rke2-action:cluster': 'pr-42' })
})

test('failed work releases the lease too, and its own error is thrown', async () => {
  const { as, states } = await setUp()
  const failed = withLease(as('42-1'), OPTIONS, () => Promise.reject(new Error('the work failed')))
  await expect(failed).rejects.toThrow('the work failed')
  expect(await states()).toEqual(['1 42-1 idle'])
})

test('on-busy: wait starts when the other run has ended', async () => {
  const { as, lines } = await setUp()
  const order: string[] = []
  let waiting: Promise<void> | undefined
  await withLease(as('42-1'), { ...OPTIONS, idleSeconds: 0 }, async () => {
    waiting = withLease(as('43-1'), { ...OPTIONS, onBusy: 'wait' }, async () => void order.push('second'))
    while (!lines.some((line) => line.includes('pr-42 to be free'))) await systemClock.sleep(20)
    order.push('first')
  })
  await waiting
  expect(order).toEqual(['first', 'second'])
  expect(lines.join('\n')).toMatch(/… pr-42 to be free: .*runs\/42\/attempts\/1 has been working on it/)
})

test('one of two concurrent runs gets the lease', async () => {
  const { as } = await setUp()
  const all = ['42-1', '43-1', '44-1'].map((id) =>
    failure(withLease(as(id), OPTIONS, () => systemClock.sleep(500))),
  )
  const ends = await Promise.all(all)
  expect(ends.filter((end) => end === 'it succeeded')).toHaveLength(1)
  expect(ends.filter((end) => end.code === 'cluster-busy')).toHaveLength(2)
})

/** A run that sleeps for ten minutes while it works, and what it ends with. Its lease has expired. */
async function sleeper({ as, world }: Awaited<ReturnType<typeof setUp>>) {
  let wake = () => {}
  const asleep = new Promise<void>((resolve) => {
    wake = resolve
  })
  let jump = 0
  const clock: Clock = {
    now: () => Date.now() + jump,
    // Its timers stand still meanwhile.
    sleep: (milliseconds, signal) => asleep.then(() => systemClock.sleep(Math.min(milliseconds, 50), signal)),
  }
  let ended: Promise<string> = Promise.resolve('')
  await new Promise<void>((begin) => {
    ended = failure(
      withLease(as('42-1', clock), OPTIONS, async (signal) => {
        begin()
        await asleep
        await systemClock.sleep(5_000, signal)
      }),
    )
  })
  for (const parameter of world.parameters.values()) parameter.modifiedAt -= 600_000
  return {
    wake: () => {
      jump = 600_000
      wake()
      return ended
    },
  }
}

test('another run takes over once a lease has expired; if the first run resumes, its work is aborted', async () => {
  const room = await setUp()
  const first = await sleeper(room)
  await withLease(room.as('43-1'), OPTIONS, async () => {
    expect(await first.wake()).toFailWith('lease-lost', 'runs/43/attempts/1')
  })
  expect(await room.states()).toEqual(['2 43-1 idle'])
})

test('a run that resumes after another one took over, deleted the cluster and ended stops too', async () => {
  const room = await setUp()
  const first = await sleeper(room)
  await withLease(room.as('43-1'), { ...OPTIONS, idleSeconds: 0 }, nothing)
  expect(await room.states()).toEqual([])
  expect(await first.wake()).toFailWith('lease-lost', 'deleted')
  expect(await room.states()).toEqual([])
})

test('a run that resumes does not touch the lease of a third run, which has the same number', async () => {
  const room = await setUp()
  const first = await sleeper(room)
  await withLease(room.as('43-1'), { ...OPTIONS, idleSeconds: 0 }, nothing)
  await withLease(room.as('44-1'), OPTIONS, nothing)
  expect(await room.states()).toEqual(['1 44-1 idle'])
  expect(await first.wake()).toFailWith('lease-lost', 'runs/44/attempts/1')
  expect(await room.states()).toEqual(['1 44-1 idle'])
})

test('a run that nobody took over continues when it resumes, also if a list is outdated', async () => {
  let outdated = 0
  const room = await setUp((_, handlers) => {
    const ssm = handlers.ssm ?? {}
    const list = ssm['GetParametersByPath']
    const GetParametersByPath: typeof list = (input, call) =>
      outdated-- > 0 ? { Parameters: [] } : list?.(input, call)
    return { ...handlers, ssm: { ...ssm, GetParametersByPath } }
  })
  const first = await sleeper(room)
  outdated = 2
  expect(await first.wake()).toBe('it succeeded')
  expect(outdated).toBeLessThan(0)
  expect(await room.states()).toEqual(['1 42-1 idle'])
})

test('after a cancel in GitLab the next script of the job takes the lease of the killed container', async () => {
  const { as, states, world } = await setUp()
  const inJob = (job: string) => ({ ...as('a pipeline'), run: { ...run('a pipeline'), job } })
  await withLease(inJob('7'), OPTIONS, async () => {
    for (const parameter of world.parameters.values())
      parameter.value = parameter.value.replace(/"process":"[^"]*"/, '"process":"another container"')
    expect(await failure(withLease(inJob('8'), OPTIONS, nothing))).toFailWith(
      'cluster-busy',
      'another job',
      'a pipeline',
    )
    await withLease(inJob('7'), OPTIONS, nothing)
  })
  expect(await states()).toEqual(['2 a pipeline idle'])
})

test('an unreadable lease is an error that names it', async () => {
  const { as, world } = await setUp()
  await withLease(as('42-1'), OPTIONS, nothing)
  for (const parameter of world.parameters.values()) parameter.value = 'mine'
  expect(await failure(withLease(as('43-1'), OPTIONS, nothing))).toFailWith(
    'lease-invalid',
    '/rke2-action/lease.pr-42/1',
  )
})

test('a lease whose creation got no response is recognized as this run’s own', async () => {
  const { as, states, world } = await setUp()
  world.faults.inject({ name: 'lose-answer:PutParameter', count: 1 })
  await withLease(as('42-1'), OPTIONS, nothing)
  expect(world.faults.pending()).toEqual([])
  expect(await states()).toEqual(['2 42-1 idle'])
})

test.each(['GetParametersByPath', 'PutParameter', 'DeleteParameters'])(
  'an outage of %s does not block a free cluster',
  async (operation) => {
    const { as, states, world } = await setUp()
    // The run that takes over deletes the lease of the killed one.
    await withLease(as('42-1'), OPTIONS, nothing)
    world.faults.inject({ name: `error-before:${operation}`, count: 8 })
    await withLease(as('42-1'), OPTIONS, nothing)
    expect(world.faults.pending()).toEqual([])
    expect(await states()).toEqual([expect.stringMatching(/^[23] 42-1 idle$/)])
  },
)

test('waits, with pauses, until a deleted name can be created again', async () => {
  let refusals = 5
  const { context } = await fakeCluster({}, (_, handlers) =>
    wrapHandlers(handlers, (_, { operation }) => {
      if (operation === 'PutParameter' && refusals-- > 0)
        throw new AwsFault('ParameterAlreadyExists', 'The parameter already exists.')
    }),
  )
  const { aws, log, signal } = context
  const started = systemClock.now()
  await withLease(
    { cluster: 'pr-42', aws, log, signal, clock: systemClock, run: run('42-1') },
    { ...OPTIONS, timeout: 0 },
    nothing,
  )
  // Five pauses from 0.2 s on.
  expect(systemClock.now() - started).toBeGreaterThan(1_000)
})
