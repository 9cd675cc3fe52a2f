import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { startFakeCloud } from '../simulator/fake-cloud.ts'
import { failing } from '../simulator/nodes/script.ts'
import { startFakeJob } from './fake-job.ts'
import type { Job } from './job.ts'
import { livingIn } from './process-tree.ts'

let cloud: Awaited<ReturnType<typeof startFakeCloud>>
let job: Job
beforeEach(async () => {
  cloud = await startFakeCloud()
  job = startFakeJob(cloud)
})
afterEach(async () => {
  await job.end()
  await cloud.stop()
})

const create = (more: Record<string, string> = {}) =>
  job.uses('cluster', {
    'cluster-name': 'pr-42',
    // The check of connectivity needs two nodes.
    servers: '1',
    agents: '1',
    balancer: 'none',
    'api-access': 'none',
    teardown: 'always',
    'wait-for': 'nodes',
    ...cloud.inputs,
    ...more,
  } as Record<string, string>)

/** Until the returned function is called, the checks of the nodes fail. */
function breakNodes(): () => void {
  cloud.amend('check-node', failing('the node is broken'))
  return () => cloud.amend('check-node', () => ({}))
}

/** What must be left after every job: no process, no resource. */
const left = async () => [...livingIn(job.directory), ...(await cloud.listResources())]

test('the step ends before the verdict, and the job waits for it before it deletes the cluster', async () => {
  const repair = breakNodes()
  const step = await create()
  expect([step.exitCode, step.outputs['verdict'], livingIn(job.directory).length]).toEqual([0, 'pending', 1])
  expect(step.log).toContain('pr-42 is up, but not verified yet')
  expect(step.summary).toContain('**not verified yet**')
  repair()
  const [post] = await job.post('success')
  expect(post?.log).toMatch(/✓ connectivity[\s\S]*deleting pr-42/)
  expect([post?.exitCode, await left()]).toEqual([0, []])
  expect(post?.summary).toContain('pr-42')
})

test('a bad verdict fails the job, and the cluster is deleted', async () => {
  breakNodes()
  expect((await create({ 'settle-time': '0s' })).exitCode).toBe(0)
  const [post] = await job.post('success')
  expect(post?.log).toMatch(/::error::.*pr-42 .*connectivity/)
  expect([post?.exitCode, await left()]).toEqual([1, []])
})

test('hold-on-failure keeps a cluster with a bad verdict', async () => {
  breakNodes()
  await create({ 'settle-time': '0s', 'hold-on-failure': '1h' })
  const [post] = await job.post('success')
  expect([post?.exitCode, post?.log]).toEqual([1, expect.stringContaining('pr-42 is kept until')])
  expect((await cloud.listResources()).filter(({ id }) => id.startsWith('i-'))).toHaveLength(2)
})

test('when the verification was killed, the end of the job verifies the cluster itself', async () => {
  const repair = breakNodes()
  await create()
  for (const one of livingIn(job.directory)) process.kill(Number(one.split(':')[0]), 'SIGKILL')
  repair()
  const [post] = await job.post('success')
  expect(post?.log).toMatch(/was killed or crashed: verifying pr-42 now[\s\S]*✓ connectivity/)
  expect([post?.exitCode, await left()]).toEqual([0, []])
})

test('later steps that verify or delete the cluster wait for the verdict', async () => {
  const repair = breakNodes()
  await create()
  job.onLine = (line) => line.includes('… the verdict on pr-42') && repair()
  const verified = await job.uses('verify-ha', { 'cluster-name': 'pr-42', checks: 'machines' })
  expect(verified.log).toMatch(/… the verdict on pr-42: .*\n[\s\S]*running checks: machines\n/)
  expect([verified.exitCode, verified.outputs['verdict']]).toEqual([0, 'pass'])
  expect((await job.uses('teardown', { 'cluster-name': 'pr-42' })).exitCode).toBe(0)
  const [post] = await job.post('success')
  expect([post?.exitCode, post?.log]).toEqual([0, expect.stringContaining('✓ connectivity')])
  expect(await left()).toEqual([])
})

test('a cancelled job does not wait for the verdict', async () => {
  breakNodes()
  await create()
  const [post] = await job.post('cancelled')
  expect(post?.log).not.toContain('connectivity')
  expect(await left()).toEqual([])
})

test('drills are refused before anything is created', async () => {
  const step = await create({ drills: 'lose-leader' })
  expect([step.exitCode, step.log]).toEqual([
    1,
    expect.stringContaining('wait-for: nodes can’t be combined with drills: lose-leader'),
  ])
  expect(await cloud.listResources()).toEqual([])
})
