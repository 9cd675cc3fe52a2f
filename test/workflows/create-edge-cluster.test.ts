import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { SIX } from './six-steps.ts'
import { type Stubbed, startStubbed } from './stubbed.ts'

const TYPED = {
  'cluster-name': 'shops',
  task: 'create',
  'tailscale-key': '/edge/key',
  servers: '1',
  agents: '2',
  ttl: '30d',
  drills: 'lose-link',
}
let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed()
})
afterAll(() => stubbed.close())

const run = () => stubbed.run({ workflow: 'create-edge-cluster', event: 'workflow_dispatch', inputs: TYPED })

test('machines may read the key for the tailnet', async () => {
  const { calls, exitCode } = await run()
  const { task: _, drills, ...both } = TYPED
  const requested = { ...both, topology: 'edge', 'aws-region': 'eu-west-1' }
  expect(calls).toMatchObject([
    { action: 'invite-machines', inputs: requested, credentials: true },
    { action: 'provision-nodes', inputs: requested, credentials: true },
    ...SIX.slice(1, 5).map((action) => ({ action })),
    { action: 'verify-ha', inputs: { drills } },
  ])
  expect(exitCode).toBe(0)
})
