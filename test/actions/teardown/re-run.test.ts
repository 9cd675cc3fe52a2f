import { expect, test } from '@jest/globals'
import { ONE, start } from '../../operations/running.ts'

// The jobs of cluster-up.yml, in several attempts of one run.

const UP = `uses chain shop ${ONE} --verify-ha:checks api --teardown never`
const CLEANUP = 'uses teardown shop --only-own --keep-existing'

const attempt = (number: number, line: string) =>
  line.replace(' shop', ` shop --env:GITHUB_RUN_ATTEMPT ${number}`)

type Played = Awaited<ReturnType<typeof start>>

const passes = ({ ok }: Played, number: number) => ok(attempt(number, UP))

async function failsLate({ run }: Played, number: number) {
  expect((await run(attempt(number, `${UP} -- false`))).exitCode).toBe(1)
}

async function failsAt(service: string, operation: string, { run, fail }: Played, number: number) {
  const undo = fail(service, operation, 'UnauthorizedOperation')
  expect((await run(attempt(number, UP))).exitCode).toBe(1)
  undo()
}
const failsEarly = failsAt.bind(undefined, 'ec2', 'DescribeInstances')
const failsToStart = failsAt.bind(undefined, 'ssm', 'SendCommand')

const isCancelled = ({ run }: Played, number: number) =>
  run(attempt(number, UP), { at: /SendCommand/, signal: 'SIGINT' })

/** @returns the machines that are left after these jobs, each in its attempt, and the cleanup in one more */
async function left(jobs: [number, (played: Played, number: number) => Promise<unknown>][]) {
  const played = await start()
  await played.inOneRun(async () => {
    for (const [number, job] of jobs) await job(played, number)
    expect(played.names()).toHaveLength(2)
    await played.ok(attempt(9, CLEANUP))
  })
  return played.names()
}

test.each([
  ['failed before RKE2 ran', failsToStart],
  ['failed after the verification', failsLate],
  ['was cancelled', isCancelled],
])('a cleanup that is re-run alone deletes the cluster of a job that %s', async (_, job) => {
  expect(await left([[1, job]])).toEqual([])
})

test('a cluster that passed survives an attempt that fails early', async () => {
  expect(
    await left([
      [1, passes],
      [2, failsEarly],
    ]),
  ).toHaveLength(2)
})

test.each([
  ['a later attempt', failsLate, 2],
  ['a later attempt, before RKE2 had run,', failsToStart, 2],
  ['another job of the attempt', failsToStart, 1],
])('a cluster that failed, and that %s has completed, stays', async (_, first, number) => {
  expect(
    await left([
      [1, first],
      [number, passes],
    ]),
  ).toHaveLength(2)
})

test('a cluster that passed stays after a later attempt has failed on it', async () => {
  expect(
    await left([
      [1, passes],
      [2, failsLate],
    ]),
  ).toHaveLength(2)
})

test('another run’s cleanup keeps the cluster of a failed job', async () => {
  const played = await start()
  await failsLate(played, 1)
  await played.ok('uses teardown shop --keep-existing')
  expect(played.names()).toHaveLength(2)
})
