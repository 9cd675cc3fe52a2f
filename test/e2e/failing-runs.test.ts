import { afterEach, expect, test } from '@jest/globals'
import { aroundHandlers } from '../simulator/account/wrap-handlers.ts'
import { startRecordedCloud } from '../simulator/recorded-cloud.ts'
import { startJob } from './job.ts'

// The committed bundles, as real processes with real signals. `npm run bench -- kills` interrupts a simulated process at every call.

const NAME = { 'cluster-name': 'shop', timeout: '5m' }
/** Errors that don't help a user: a stack trace, a bug, an error without a message. */
const MEANINGLESS =
  /%0A\s+at .+:\d+:\d+|\b(Type|Reference|Syntax|Range)Error\b|\[object \w+\]|\bundefined\b|UnknownError|probably a bug|the local cloud failed/

let close: () => Promise<unknown>
afterEach(() => close())

/** A job, whose step gets a signal when AWS has carried out its nth call. */
async function start({ call = 0, signal = 'SIGKILL' as NodeJS.Signals, ...options }) {
  let calls = 0
  const around = (_, __, work) =>
    Promise.resolve(work()).finally(() => ++calls === call && job.signal?.(signal))
  const cloud = await startRecordedCloud((_, handlers) => aroundHandlers(handlers, around), options)
  const {
    endpoint: AWS_ENDPOINT_URL,
    accessKeyId: AWS_ACCESS_KEY_ID,
    secretAccessKey: AWS_SECRET_ACCESS_KEY,
  } = cloud
  const job = startJob({
    AWS_ENDPOINT_URL,
    AWS_ACCESS_KEY_ID,
    AWS_SECRET_ACCESS_KEY,
    AWS_REGION: 'eu-west-1',
  })
  close = () => job.end().finally(cloud.stop)
  const inputs = { ...NAME, servers: '3', agents: '3', 'api-access': 'none', ...cloud.inputs }
  return {
    ...cloud,
    job,
    up: (more = {}) => job.uses('cluster', { ...inputs, ...more }),
    down: () => job.uses('teardown', NAME),
  }
}

test.each([15, 45, 75, 110])(
  'after a kill at call %i another run completes the cluster, and teardown leaves nothing',
  async (call) => {
    const { up, down, listResources } = await start({ call })
    expect((await up()).outputs['verdict']).toBeUndefined()
    const { exitCode, outputs } = await up({ 'api-access': 'balancer' })
    expect([exitCode, outputs['verdict'], outputs['kubeconfig-path']]).toEqual([
      0,
      'pass',
      expect.any(String),
    ])
    expect([(await down()).exitCode, await listResources()]).toEqual([0, []])
  },
)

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

test.each([1, 2, 3])(
  'with the random faults of seed %i a run succeeds or names the cause, and nothing is left',
  async (seed) => {
    let faults = 0
    // AWS's eventual consistency then lasts up to three seconds, which is long enough to affect an action.
    const { up, down, world, listResources } = await start({ speed: 20, onFault: () => faults++ })
    world.faults.injectRandom(seed)
    for (const { exitCode, log } of [await up(), await down()]) {
      const errors = log.match(/^::error.*/gm)?.join('\n') ?? ''
      expect([exitCode === 0 || errors !== '', errors]).toEqual([
        true,
        expect.not.stringMatching(MEANINGLESS),
      ])
    }
    world.faults.clear()
    expect([(await down()).exitCode, await listResources()]).toEqual([0, []])
    expect(faults).toBeGreaterThan(6)
  },
)
