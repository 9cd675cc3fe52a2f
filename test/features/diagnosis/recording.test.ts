import { expect, test } from '@jest/globals'
import { keepRecording } from '../../../src/features/diagnosis/heartbeat.ts'
import { ONE, running, start } from '../../operations/running.ts'
import { failing } from '../../simulator/nodes/script.ts'

const JOB = 'shop --api-access none --logs-of shop'
const sentBy = ({ scripts }) =>
  scripts.filter(({ name }) => /^(record-workloads|read-workloads|stop-recorder)$/.test(name))
const verbsOf = (result) =>
  sentBy(result)
    .map(({ name }) => name.split('-')[0])
    .join(' ')
const idsOf = (...results) => new Set(results.flatMap(sentBy).map(({ settings }) => settings['RECORDER']))

test.each([
  [`uses cluster ${JOB}`, 'record stop'],
  [`uses cluster ${JOB} -- false`, 'record read stop'],
  [`uses chain ${JOB} -- false`, 'record read stop'],
  [`uses cluster+node-logs ${JOB}`, 'record read stop'],
  [`uses cluster+provision-nodes+install-cilium ${JOB} -- false`, 'record record read read stop'],
  ['up shop --logs-of shop -- false', 'record read stop'],
])('%s has one recording: %s', async (line, verbs) => {
  const result = await (await running()).run(line)
  expect([verbsOf(result), idsOf(result).size]).toEqual([verbs, 1])
  expect(sentBy(result)[0].settings).toMatchObject({ LOGS_OF: 'shop', LIFE: '600' })
})

test('a command that nothing follows records nothing', async () => {
  expect(verbsOf(await (await running()).ok('up shop'))).toBe('')
})

test('a deleted cluster is not asked to stop', async () => {
  expect(verbsOf(await (await start()).ok(`uses cluster ${JOB} ${ONE} --teardown always`))).toBe('record')
})

test('two jobs of a run have a recording each', async () => {
  const { ok, inOneRun } = await running()
  const results = await inOneRun(async () => [
    await ok(`uses cluster ${JOB}`),
    await ok(`uses cluster ${JOB}`),
  ])
  expect(idsOf(...results).size).toBe(2)
})

test.each(['record-workloads', 'stop-recorder'])('a failure of %s fails no job', async (name) => {
  const { ok, account } = await running()
  account.scripts[name] = failing('no memory')
  expect((await ok(`uses cluster ${JOB}`)).calls).toContain(`SendCommand ${name}`)
})

test.each([
  ['when the runner is gone', 10, 1, 3],
  ['after a day, though every other beat fails', Infinity, 2, 480],
  ['when no server answers any more', Infinity, Infinity, 5],
])('the heartbeat ends %s', async (_, minutes, succeedsEvery, expected) => {
  let [now, beats] = [0, 0]
  const sleep = async (ms: number) => {
    now += ms
  }
  const context = {
    clock: { now: () => now, sleep },
    nodes: async () => ({ servers: [{ state: 'running' }] }),
    runner: { run: async () => [{ ok: ++beats % succeedsEvery === 0, answer: { since: 1 } }] },
  }
  await keepRecording(context, { id: 'job', logsOf: [] }, () => now < minutes * 60_000)
  expect(beats).toBe(expected)
})
