import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { running } from '../../operations/running.ts'
import { packed, packedFile } from '../../simulator/nodes/script.ts'
import { aDiagnosisInput } from '../diagnosis/a-diagnosis-input.ts'

// The steps that check-inputs prepares, as in cluster-up.

/** What a job has written for people: its files, outputs and summary. */
const publishedIn = (directory: string) =>
  readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter(
      (name) =>
        /rke2-diagnose\/|ha-report|conformance\/|GITHUB_/.test(name) &&
        statSync(join(directory, name)).isFile(),
    )
    .map((name) => `${name}\n${readFileSync(join(directory, name), 'utf8')}`)
    .join('\n')

const SECRET = 'Tr0ub4dor-of-the-shop'
const RUN_ENV = `--check-inputs:run-env 'DB="${SECRET}"'`

test('the diagnosis has no value of run-env: not in its files, its summary or its cause', async () => {
  const { ok, account, directory } = await running()
  const line = `can't reach postgres://shop:${SECRET}@db\n`
  const input = aDiagnosisInput('readiness-path')
  const logs = [{ namespace: 'shop', pod: 'web', container: 'web', previous: false, cut: false, text: line }]
  const answer = JSON.stringify({ ...input, logs }).replaceAll('"name":"web"', `"name":"${SECRET}"`)
  Object.assign(account.scripts, {
    'read-workloads': () => packedFile(answer),
    'node-logs': () => ({ packed: packed(line) }),
    'pack-node': () => packedFile(`${JSON.stringify(['journal.txt', line])}\n`),
    'pack-cluster': () => packedFile(`${JSON.stringify(['events.txt', line])}\n`),
  })
  const { outputs } = await ok(`uses check-inputs+node-logs shop ${RUN_ENV} --node-logs:logs-of shop`)
  expect(outputs['cause']).toContain('shop/***')
  expect(publishedIn(directory)).toContain("web/web.log\ncan't reach postgres://shop:***@db")
  expect(publishedIn(directory)).not.toContain('Tr0ub4dor')
})

test('nor has the report about a cluster that already runs the application', async () => {
  const { run, account, directory } = await running()
  account.amend('check-conformance-poll', () => ({
    ...{ phase: 'Failed', failed: 1 },
    lines: [
      `[FAIL] denied by ${SECRET}`,
      'Ran 5 of 7392 Specs in 41.3 seconds',
      'FAIL! -- 4 Passed | 1 Failed | 0 Pending | 7387 Skipped',
    ],
  }))
  account.scripts['check-conformance-file'] = () => packedFile(`denied by ${SECRET}`)
  const { outputs } = await run(`uses check-inputs+verify-ha shop ${RUN_ENV} --verify-ha:checks conformance`)
  expect(outputs['failure']).toContain('denied by ***')
  expect(publishedIn(directory)).not.toContain('Tr0ub4dor')
})

test('a suite that is stuck fails the step before the job times out', async () => {
  const { run, account } = await running()
  account.amend('check-conformance-poll', () => ({ phase: 'Running', lines: [] }))
  const result = await run(
    'uses check-inputs+verify-ha shop --all:checks conformance --all:conformance quick',
  )
  expect(result).toFailWith('verification-timed-out')
  expect(Math.floor((result.endedAt - result.startedAt) / 60_000)).toBe(55)
})

test.each([
  ['', true],
  ['--teardown never -- false', true],
  ['--teardown always', false],
  ['-- false', false],
  ['--speed 20 --cloud simulated', false],
])('with %j, the summary says how to use the cluster: %s', async (options, isShown) => {
  const { run, directory } = await running()
  await run(`uses check-inputs+provision-nodes shop --provision-nodes:ttl 1d ${options}`)
  expect(/expires on 2027-01-05 at 09:\d\d UTC/.test(publishedIn(directory))).toBe(isShown)
})

test('a ttl that a protection overrides gets a warning', async () => {
  const { ok } = await running()
  expect((await ok('uses provision-nodes shop --protect')).text).not.toContain('ttl has no effect')
  expect((await ok('uses provision-nodes shop --ttl 90m')).text).toMatch(/::warning::.*ttl has no effect/)
})

test('a cluster whose machines have expired is refused by the chain, and deleted by the step of cluster-down', async () => {
  const { ok, run, wait, world } = await running()
  await wait('5h')
  expect(await run('uses provision-nodes shop')).toFailWith('cluster-lost')
  await ok('uses teardown shop --on-busy wait')
  expect([...world.parameters.keys()].filter((name) => name.includes('/shop/'))).toEqual([])
})
