import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { startFakeCloud } from '../simulator/fake-cloud.ts'
import { startFakeJob } from './fake-job.ts'
import type { Job } from './job.ts'

let cloud: Awaited<ReturnType<typeof startFakeCloud>>
let first: Job
let second: Job
beforeEach(async () => {
  cloud = await startFakeCloud()
  const run = { GITHUB_RUN_ATTEMPT: '1', GITHUB_REPOSITORY: 'acme/shop' }
  first = startFakeJob(cloud, { ...run, GITHUB_RUN_ID: '100' })
  second = startFakeJob(cloud, { ...run, GITHUB_RUN_ID: '200' })
})
afterEach(async () => {
  await Promise.all([first.end(), second.end()])
  await cloud.stop()
})

const shared = { 'cluster-name': 'shared' }
const provision = (job: Job) =>
  job.uses('provision-nodes', {
    ...shared,
    ...cloud.inputs,
    ttl: '4h',
    servers: '1',
    agents: '0',
    'create-vpc': 'true',
  })

test('a second run is refused the cluster until the job that holds it has ended', async () => {
  expect(await provision(first)).toMatchObject({ exitCode: 0 })
  const holder = 'https://github.com/acme/shop/actions/runs/100/attempts/1'
  const refusal = `shared is in use by another run: ${holder} has held it since 20`
  for (const { exitCode, log } of [await provision(second), await second.uses('teardown', shared)])
    expect([exitCode, log]).toEqual([1, expect.stringContaining(refusal)])
  const next = await provision(first)
  expect([next.exitCode, next.log]).toEqual([0, expect.stringContaining('the only machine already exists')])
  expect(await first.post('success')).toMatchObject([{ exitCode: 0 }, { exitCode: 0 }])
  const removal = await second.uses('teardown', shared)
  expect([removal.exitCode, removal.log]).toEqual([0, expect.stringContaining('nothing is left')])
  expect(JSON.parse(removal.outputs['residue'])).toMatchObject({
    'internet gateways': [],
    subnets: [],
    'route tables': [],
    VPCs: [],
  })
})

test('a run that was killed is taken over at once on the same machine', async () => {
  first.onLine = (line) => line.includes('shared-server-1 in eu-west-1') && first.signal?.('SIGKILL')
  expect((await provision(first)).exitCode).not.toBe(0)
  const next = await provision(second)
  expect([next.exitCode, next.log]).toEqual([0, expect.stringMatching(/responds? over SSM/)])
  expect((await second.uses('teardown', shared)).exitCode).toBe(0)
})
