import { expect, test } from '@jest/globals'
import { addClaim, addClassicService, addControllerService, siteOfShop } from '../phases/services.ts'
import { countResources } from '../sequences/outages.ts'
import { DAY, ELB, JOB, setUp, UP } from './outage-setup.ts'

const VOLUME = 'vol-0aaaaaaaaaaaaaaaa'

function addRetained(played, { isAttached }) {
  const site = siteOfShop(played)
  addClaim(played, site, VOLUME, isAttached ? site.instanceIds[0] : undefined)
  played.account.amend('find-listed', () => ({ retained: [0] }))
}

test('a volume stays if only Systems Manager could tell that another run has taken the cluster over', async () => {
  const played = await setUp()
  await played.inOneRun(async () => {
    await played.ok(JOB)
    await played.ok('up shop --checks api')
    addRetained(played, { isAttached: true })
    played.outage({ service: 'ssm' })
    await played.ok('uses teardown shop')
  })
  expect([played.names(), [...played.world.volumes.keys()]]).toEqual([[], [VOLUME]])
})

test('a volume that is proven to be the cluster’s only after the outage keeps its reclaim policy', async () => {
  const played = await setUp(UP)
  addRetained(played, { isAttached: false })
  const { end } = played.outage({ service: 'ssm' })
  played.fail('ec2', 'TerminateInstances', 'IncorrectInstanceState', () => played.time.now() < end())
  await played.ok('down shop')
  expect([played.names(), [...played.world.volumes.keys()]]).toEqual([[], [VOLUME]])
})

test('a job that has outlasted its lease deletes nothing while it can’t see who has taken over', async () => {
  const played = await setUp()
  const takeOver = async () => {
    await played.wait('7h')
    await played.run(JOB, { signal: 'SIGKILL', at: 'next step' })
    played.outage({ service: 'ssm' })
  }
  const job = `${JOB} --teardown always --env:RUNNER_ENVIRONMENT github-hosted`
  const { text } = await played.run(job, { signal: takeOver, at: 'next step' })
  expect(text).toContain('shop is in use by another run')
  expect(played.names()).toHaveLength(2)
})

const OF_BLOG = ['cluster-name blog', 'servers 1', 'agents 0', 'min-zones 1', 'ttl 1d']
const twoClusters = (teardown: string) =>
  [
    'uses cluster+provision-nodes --cluster-name shop --servers 1 --agents 1 --min-zones 1 --ttl 1d',
    '--checks api --api-access none',
    `--teardown ${teardown} --provision-nodes:teardown always`,
    ...OF_BLOG.map((input) => `--provision-nodes:${input}`),
  ].join(' ')

/** When each machine was terminated. */
function watchTerminations(played) {
  const times = new Map<string, number>()
  played.before('ec2', 'TerminateInstances', ({ InstanceIds }) => {
    for (const id of InstanceIds) if (!times.has(id)) times.set(id, played.time.now())
  })
  return () => [...times.values()]
}

test.each([ELB, 'iam', 'ssm'] as const)(
  'while %s is down, a job terminates the machines of both its clusters before it waits',
  async (service) => {
    const played = await setUp()
    const { end } = played.outage({ at: 2, service })
    const terminations = watchTerminations(played)
    const { text } = await played.ok(twoClusters('always'))
    expect(terminations().map((time) => time < end() - 400_000)).toEqual([true, true, true])
    expect(text).toContain('blog is deleted')
    expect(countResources(played)).toEqual({})
  },
)

test('the post step that keeps its own cluster finishes the deletion of the other', async () => {
  const played = await setUp()
  played.outage({ at: 2, service: 'iam' })
  expect((await played.ok(twoClusters('on-failure'))).text).toContain('blog is deleted')
  expect(played.names()).toEqual(['shop-agent-1', 'shop-server-1'])
  await played.ok('down shop')
  expect(countResources(played)).toEqual({})
})

test('a job reports each cluster that a lasting outage keeps it from deleting', async () => {
  const played = await setUp()
  played.outage({ at: 2, service: ELB, seconds: DAY })
  const { text, exitCode } = await played.run(twoClusters('always'))
  expect([exitCode, played.names()]).toEqual([1, []])
  for (const name of ['shop', 'blog']) expect(text).toContain(`${name} was not fully deleted`)
})

test('what Kubernetes has created is deleted by the post step that finishes the deletion', async () => {
  const played = await setUp()
  const addServices = async () => {
    const site = siteOfShop(played)
    for (const add of [addClassicService, addControllerService]) await add(played, site)
    played.outage({ service: 'ssm' })
  }
  const job = twoClusters('always')
    .replace('name blog', 'name shop')
    .replace('--cluster-name shop', '--cluster-name blog')
  const { exitCode } = await played.run(job, { signal: addServices, at: 'next step' })
  expect([exitCode, countResources(played)]).toEqual([0, {}])
})
