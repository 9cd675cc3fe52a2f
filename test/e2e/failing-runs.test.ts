import { afterEach, expect, test } from '@jest/globals'
import { expectClearEnd } from '../sequences/expect-clear-end.ts'
import { aroundHandlers } from '../simulator/account/wrap-handlers.ts'
import { startFakeCloud } from '../simulator/fake-cloud.ts'
import { startFakeJob } from './fake-job.ts'

// The committed bundles, as real processes with real signals. test/sequences/failing-runs.test.ts has more
// cases, and `npm run bench -- kills` interrupts a simulated process at every call.

const NAME = { 'cluster-name': 'shop', timeout: '5m' }

let close: () => Promise<unknown>
afterEach(() => close())

/** A job, whose step gets a signal when AWS has carried out its nth call. */
async function start({ call = 0, signal = 'SIGKILL' as NodeJS.Signals, ...options }) {
  let calls = 0
  const around = (_, __, work) =>
    Promise.resolve(work()).finally(() => ++calls === call && job.signal?.(signal))
  const cloud = await startFakeCloud((_, handlers) => aroundHandlers(handlers, around), options)
  const job = startFakeJob(cloud)
  close = () => job.end().finally(cloud.stop)
  const inputs = { ...NAME, ttl: '4h', servers: '3', agents: '3', 'api-access': 'none', ...cloud.inputs }
  return {
    ...cloud,
    job,
    up: (more = {}) => job.uses('cluster', { ...inputs, ...more }),
    provision: () => job.uses('provision-nodes', inputs),
    down: () => job.uses('teardown', NAME),
  }
}

test('after a kill another run completes the cluster, and teardown leaves nothing', async () => {
  const { up, down, listResources } = await start({ call: 75 })
  expect((await up()).outputs['verdict']).toBeUndefined()
  const { exitCode, outputs } = await up({ 'api-access': 'balancer' })
  expect([exitCode, outputs['verdict'], outputs['kubeconfig-path']]).toEqual([0, 'pass', expect.any(String)])
  expect([(await down()).exitCode, await listResources()]).toEqual([0, []])
})

test.each([
  ['SIGINT', 'always'],
  ['SIGTERM', 'never'],
  ['SIGKILL', 'always'],
])('cancelled with %s and teardown: %s, nothing is untagged or left', async (signal, teardown) => {
  const { up, down, job, listResources } = await start({ call: 60, signal })
  expect((await up({ teardown })).log.includes('The run was cancelled')).toBe(signal !== 'SIGKILL')
  const resources = await listResources()
  expect(resources).not.toEqual([])
  expect(resources.filter(({ tags, managed }) => !(managed || tags['rke2-action:cluster']))).toEqual([])
  expect(await job.post('cancelled')).toMatchObject([{ exitCode: 0 }])
  if (teardown === 'never') await down()
  expect(await listResources()).toEqual([])
})

test('with random faults provisioning succeeds or names the cause, and nothing is left', async () => {
  let faults = 0
  // AWS's eventual consistency then lasts up to three seconds, which is long enough to affect an action.
  const { provision, down, world, listResources } = await start({ speed: 20, onFault: () => faults++ })
  world.faults.injectRandom(1)
  for (const { exitCode, log } of [await provision(), await down()]) expectClearEnd(exitCode, log)
  world.faults.clear()
  expect([(await down()).exitCode, await listResources()]).toEqual([0, []])
  expect(faults).toBeGreaterThan(6)
})
