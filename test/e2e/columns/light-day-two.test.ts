import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { type Cloud, startCloud } from '../cloud.ts'
import { machines } from '../run-command.ts'

let cloud: Cloud
beforeAll(async () => {
  cloud = await startCloud()
}, 120_000)
afterAll(() => cloud.stop())

const NAMED = { 'cluster-name': 'day-two' }

async function act(action: string, inputs: Record<string, string> = {}): Promise<string> {
  const { exitCode, log } = await cloud.act(action, { ...NAMED, ...inputs })
  expect([exitCode, log]).toEqual([0, expect.anything()])
  return log
}

test('a cluster is listed, grows, shrinks, and restarts node after node', async () => {
  await act('cluster', { servers: '1', agents: '1', profile: 'quick', 'api-access': 'none' })
  expect(await act('list')).toMatch(/day-two/)
  await act('scale', { agents: '2' })
  expect(Object.keys(await machines(cloud))).toHaveLength(3)
  await act('scale', { agents: '1' })
  expect(Object.keys(await machines(cloud))).toHaveLength(2)
  expect(await act('upgrade', { profile: 'quick' })).toMatch(/nothing to upgrade/)
  expect(await act('upgrade', { restart: 'true' })).toMatch(
    /running checks: [^\n]*conformance.*day-two-agent-1: restarting/s,
  )
  await act('teardown')
}, 300_000)
