import { describe, expect, test } from '@jest/globals'
import { observe } from '../simulator/observe.ts'
import { isChange } from '../simulator/play.ts'
import { SIX } from '../simulator/process/run-job.ts'
import { after, ONE, running, start } from './running.ts'

// Jobs run in acme/shop, unless a line says otherwise.
const BLOG = '--env:GITHUB_REPOSITORY acme/blog'
const GUEST = `${BLOG} --cluster-owner acme/shop`
const QUICK = '--checks api --api-access none'
const CREATE = `uses cluster shop ${ONE} --ttl 30d ${QUICK}`
const ofShop = (...more: string[]) => after(CREATE, ...more)

const repositories = ({ account }) => [
  ...new Set(observe(account).resources.flatMap(({ tags }) => tags['rke2-action:repository'] ?? [])),
]

describe('a workflow of another repository', () => {
  test.each([
    'cluster shop --teardown always',
    'cluster shop --teardown on-failure --hold-on-failure 1h',
    ...SIX.map((action) => `${action} shop`),
    'invite-machines shop --machines own',
    'plan shop',
    'scale shop --agents 2',
    'scale shop --agents 2 --dry-run',
    'upgrade shop --restart',
    'recover shop --confirm shop',
    'backup shop --backup-to s3://acme',
    'load-images shop --images ./first.tar',
    'save shop --as golden --then delete',
    'kubeconfig shop',
    'exec shop --on all --run hostname',
    'node-logs shop',
    'teardown shop',
    'teardown shop --protect=false',
  ])('is refused by %s, and neither the step nor its post step changes anything', async (step) => {
    const { run } = await ofShop()
    const result = await run(`uses ${step} ${BLOG}`)
    expect(result).toFailWith('cluster-owned', 'belongs to acme/shop', 'cluster-owner: acme/shop')
    expect(result.calls.filter(isChange)).toEqual([])
    expect(result.scripts).toEqual([])
  })

  test('is refused if it names a third repository', async () => {
    const { refused } = await ofShop()
    await refused(`uses teardown shop ${BLOG} --cluster-owner acme/docs`, 'cluster-owned', 'acme/docs')
  })

  test('is refused by what is left of an expired cluster', async () => {
    const { wait, refused } = await ofShop()
    await wait('31d')
    await refused(`${CREATE} ${BLOG}`, 'cluster-owned')
  })

  test('is refused by own machines that are only invited', async () => {
    const { refused } = await after('uses invite-machines shop --machines own --servers 1 --agents 0')
    await refused(`uses teardown shop ${BLOG}`, 'cluster-owned')
  })

  test.each(['cluster shop --teardown always', 'teardown shop'])(
    'is refused by %s if the name changes hands before it has the lease',
    async (step) => {
      const { before, world, run, names } = await ofShop()
      before('ssm', 'PutParameter', () => {
        for (const [id, tags] of world.tags)
          world.tags.set(id, { ...tags, 'rke2-action:repository': 'acme/docs' })
      })
      expect(await run(`uses ${step}`)).toFailWith('cluster-owned', 'acme/docs')
      expect(names()).toHaveLength(2)
    },
  )

  test('sweeps the cluster once it has expired', async () => {
    const play = await ofShop()
    await play.wait('31d')
    await play.ok(`uses sweep ${BLOG}`)
    expect(repositories(play)).toEqual([])
  })

  test('does not replace the owner’s save with one of the same name', async () => {
    const { ok, refused } = await ofShop('uses save shop --as golden')
    await ok(`${CREATE.replace('shop', 'blog')} ${BLOG}`)
    await refused(`uses save blog --as golden ${BLOG}`, 'save-owned', 'acme/shop')
  })
})

describe('a workflow that names the owner', () => {
  test('changes the cluster, and all old and new resources stay the owner’s', async () => {
    const play = await ofShop()
    await play.ok(`uses cluster shop --agents 2 ${QUICK} ${GUEST}`)
    await play.ok(`uses save shop --as golden ${GUEST}`)
    expect(play.names()).toHaveLength(3)
    expect(repositories(play)).toEqual(['acme/shop'])
  })

  test('names it once for all steps of its job', async () => {
    const { ok } = await ofShop()
    await ok(`uses chain shop --verify-ha:checks api ${GUEST}`)
  })

  test('deletes the cluster with teardown: always', async () => {
    const { ok, names } = await ofShop()
    await ok(`uses cluster shop --teardown always ${QUICK} ${GUEST}`)
    expect(names()).toEqual([])
  })

  test('can use its own clusters too, as after a rename', async () => {
    const { ok } = await ofShop()
    await ok('uses verify-ha shop --checks api --cluster-owner acme/former')
  })
})

test('letter case does not make another repository', async () => {
  const { ok } = await ofShop()
  await ok('uses verify-ha shop --checks api --env:GITHUB_REPOSITORY Acme/Shop')
})

test('a person at a terminal changes a repository’s cluster, which stays the repository’s', async () => {
  const play = await ofShop()
  await play.ok('up shop --agents 2 --checks api')
  expect(repositories(play)).toEqual(['acme/shop'])
})

test('another repository continues an interrupted bake', async () => {
  const { ok, run, wait } = await start()
  await run('uses bake-image', { at: /RunInstances/, signal: 'SIGKILL' })
  await wait('6m')
  await ok(`uses bake-image ${BLOG}`)
})

describe('a cluster that was created at a terminal', () => {
  test('belongs to the first repository that changes it', async () => {
    const { ok, refused } = await running()
    await ok(`uses verify-ha shop --checks api ${BLOG}`)
    expect((await ok(`uses cluster shop ${QUICK}`)).text).toContain('shop now belongs to acme/shop')
    await refused(`uses teardown shop ${BLOG}`, 'cluster-owned', 'cluster-owner: acme/shop')
    await ok(`uses cluster shop ${QUICK} ${GUEST}`)
    await refused(`uses scale shop --agents 2 ${BLOG}`, 'cluster-owned')
    await ok('down shop')
  })
})
