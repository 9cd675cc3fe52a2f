import { expect, test } from '@jest/globals'
import { ONE, running, start } from './running.ts'

const UP = `uses cluster shop ${ONE} --checks api`
const LOST = { at: 'next step', signal: 'SIGKILL' } as const

/** Runs `second` as another job of the run, between the steps of `first`. */
async function beside(played, first: string, second: string) {
  let other = { exitCode: -1, text: '' }
  let between: string[] = []
  const signal = async () => {
    other = await played.run(second)
    between = played.names()
  }
  const own = await played.inOneRun(() => played.run(first, { at: 'next step', signal }))
  return { own, other, between }
}

test.each([
  `${UP} --rke2-version v1.36 --teardown always`,
  UP.replace('cluster', 'cluster+teardown'),
  `${UP.replace('cluster', 'cluster+teardown')} --only-own`,
  'uses save shop --as golden --then delete',
  'uses backup shop --on-server',
])('between the steps of a job, another one of its run is refused: %s', async (second) => {
  const played = await start()
  const { own, other, between } = await beside(played, `${UP} --rke2-version v1.35 --teardown always`, second)
  expect(other).toFailWith('cluster-busy', 'another job of this run')
  expect([own.exitCode, between.length, played.names()]).toEqual([0, 2, []])
})

test('the post step of a refused job leaves the lease, so on-busy: wait keeps waiting', async () => {
  const { run, inOneRun } = await start()
  const results: unknown[] = []
  const signal = async () => void results.push(await run(UP), await run(`${UP} --on-busy wait --timeout 2m`))
  await inOneRun(() => run(UP, { at: 'next step', signal }))
  expect(results[1]).toFailWith('timeout', 'to be free')
})

test.each([
  ['chain', ''],
  ['cluster+backup', '--backup-to s3://acme'],
])('no post step of %s frees the cluster before the one that deletes it', async (actions, options) => {
  const played = await start()
  const isFree = () =>
    played.machines().length > 0 &&
    ![...played.world.parameters.keys()].some((name) => name.includes('/lease.'))
  const at = Object.assign(/./, { test: isFree })
  const { exitCode, interruptedAt } = await played.run(
    `uses ${actions} shop ${ONE} --teardown always ${options}`.trim(),
    {
      at,
      signal: 'SIGKILL',
    },
  )
  expect([exitCode, interruptedAt, played.names()]).toEqual([0, undefined, []])
})

test('jobs hand a cluster on with needs', async () => {
  const { ok, inOneRun, names } = await start()
  await inOneRun(async () => {
    await ok(`uses provision-nodes shop ${ONE}`)
    for (const action of ['bootstrap-first-server', 'join-agents', 'install-cilium', 'cluster'])
      await ok(`uses ${action} shop`)
    await ok('uses backup shop --on-server')
    await ok('uses teardown shop --only-own')
  })
  expect(names()).toEqual([])
})

test('jobs that only load images or take backups share a cluster', async () => {
  const { own, other } = await beside(
    await running(),
    'uses backup shop --on-server',
    'uses load-images shop --images ./first.tar',
  )
  expect([own.exitCode, other.exitCode]).toEqual([0, 0])
})

test('no job deletes a cluster that another one shares', async () => {
  const { other } = await beside(await running(), 'uses backup shop --on-server', `${UP} --teardown always`)
  expect(other).toFailWith('cluster-busy')
})

test('a cleanup job deletes the cluster of a job whose runner was lost between two steps, and warns', async () => {
  const { run, ok, inOneRun, names } = await start()
  const { text } = await inOneRun(async () => {
    await run(UP, LOST)
    return ok('uses teardown shop --only-own')
  })
  expect(names()).toEqual([])
  expect(text).toContain('assumes that its runner was lost')
})
