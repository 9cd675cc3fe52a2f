import { afterEach, expect, jest, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { parameters } from '../../../src/actions/teardown/access.ts'
import { allKinds } from '../../../src/actions/teardown/all-kinds.ts'
import { teardownUnlessKept } from '../../../src/actions/teardown/teardown-unless-kept.ts'
import { names } from '../../../src/decisions/state/names.ts'
import { ensureSecret } from '../../../src/platform/aws/parameters.ts'
import { removalOf } from '../../phases/removal.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

afterEach(() => jest.restoreAllMocks())

const runOf = (id: string) => ({ id, repository: 'acme/shop' })

/** A cluster that run 501 created, and the teardown of another run. */
async function setUp() {
  const cluster = await fakeCluster({ servers: 1, agents: 0 })
  const { context, contextOf, world } = cluster

  const provision = (id: string, more: Record<string, unknown> = {}) =>
    provisionNodes.run({ ...contextOf(more), run: runOf(id) })
  const tearDown = (id: string, onlyOwn = true, keepExisting = false) =>
    teardownUnlessKept(removalOf(context, { onlyOwn, keepExisting, run: runOf(id) }))
  const alive = () => [...world.instances.values()].filter(({ state }) => state === 'running').length
  await provision('501-1')
  return { ...cluster, provision, tearDown, alive }
}

test('a run that created nothing keeps another run’s cluster, and reports its owner', async () => {
  const { tearDown, alive, lines } = await setUp()
  const { residue, removed } = await tearDown('503-1')
  expect([alive(), residue['instances']?.length, removed]).toEqual([1, 1, {}])
  expect(lines.join('\n')).toMatch(
    /notice .*pr-42 stays: it was created by https:.*\/acme\/shop\/actions\/runs\/501\/attempts\/1, not by this run, so only a teardown without only-own deletes it\. Costs continue .* sweep deletes it after 20/,
  )
})

test.each([
  ['the same run', '501-1', true],
  ['a re-run of its jobs', '501-2', true],
  ['another run without only-own', '503-1', false],
])('%s deletes it', async (_, id, onlyOwn) => {
  const { tearDown, alive } = await setUp()
  expect((await tearDown(id, onlyOwn)).residue['instances']).toEqual([])
  expect(alive()).toBe(0)
})

test('a run that took a cluster over deletes all of it', async () => {
  const { provision, tearDown, alive } = await setUp()
  await provision('503-1', { servers: 3 })
  expect(alive()).toBe(3)
  await tearDown('504-1')
  expect(alive()).toBe(3)
  await tearDown('503-2')
  expect(alive()).toBe(0)
})

test('a run that took over a cluster without a join token deletes it too', async () => {
  const { world, provision, tearDown, alive } = await setUp()
  world.parameters.delete(names.token('pr-42'))
  await provision('503-1')
  await tearDown('503-1')
  expect(alive()).toBe(0)
})

test('when a search for owners fails, another run’s cluster is kept and the step fails', async () => {
  const { tearDown, alive, failCall } = await setUp()
  failCall('DescribeParameters', () => new AwsFault('AccessDeniedException', 'not authorized'))
  await expect(tearDown('503-1')).rejects.toFailWith('listing-failed', 'parameters')
  expect(alive()).toBe(1)
})

test('when every search for owners fails and AWS then recovers, another run’s cluster is kept', async () => {
  const { tearDown, alive } = await setUp()
  for (const kind of allKinds) jest.spyOn(kind, 'find').mockRejectedValueOnce(new Error('AWS is down'))
  await expect(tearDown('503-1')).rejects.toThrow()
  expect(alive()).toBe(1)
})

test('a failed search does not keep a cluster that is known to be this run’s', async () => {
  const { tearDown, alive } = await setUp()
  jest.spyOn(parameters, 'find').mockRejectedValueOnce(new Error('AWS is down'))
  await tearDown('501-1')
  expect(alive()).toBe(0)
})

test.each([
  ['the run that created it', [], '501-1', 0],
  ['a second run', ['503-1'], '503-1', 1],
  ['a second attempt', ['501-2'], '501-2', 1],
  ['a second attempt that failed before it began', [], '501-2', 1],
])('keep-existing in the cleanup of %s', async (_, later, id, left) => {
  const { context, nextRun, tearDown, alive } = await setUp()
  await ensureSecret(context.aws.ssm, {
    name: names.kubeconfig('pr-42'),
    value: 'kubeconfig',
    description: '',
    tags: {},
  })
  for (const one of later) await provisionNodes.run({ ...(await nextRun()), run: runOf(one) })
  await tearDown(id, true, true)
  expect(alive()).toBe(left)
})

test('keep-existing deletes nothing if the token, which says whether the cluster existed, can’t be listed', async () => {
  const { tearDown, alive, failCall } = await setUp()
  failCall('DescribeParameters', () => new AwsFault('AccessDeniedException', 'not authorized'))
  await expect(tearDown('503-1', false, true)).rejects.toFailWith('listing-failed')
  expect(alive()).toBe(1)
})
