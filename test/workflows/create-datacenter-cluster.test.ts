import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { SIX } from './six-steps.ts'
import { type Stubbed, startStubbed } from './stubbed.ts'

const TYPED = {
  'cluster-name': 'berlin',
  task: 'create',
  'balancer-address': '10.0.0.5',
  servers: '3',
  agents: '2',
  ttl: '30d',
  drills: 'lose-balancer',
}
let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed()
})
afterAll(() => stubbed.close())

const run = (typed: Partial<typeof TYPED>, ...fail: string[]) =>
  stubbed.run(
    { workflow: 'create-datacenter-cluster', event: 'workflow_dispatch', inputs: { ...TYPED, ...typed } },
    fail,
  )

test('machines are invited for the same cluster that is then created on them', async () => {
  const { calls, exitCode } = await run({})
  const { task: _, 'balancer-address': __, drills: ___, ...both } = TYPED
  const requested = { ...both, topology: 'datacenter', 'aws-region': 'eu-west-1' }
  expect(calls).toMatchObject([
    { action: 'invite-machines', inputs: requested, credentials: true },
    {
      action: 'provision-nodes',
      inputs: { ...requested, 'balancer-address': '10.0.0.5' },
      credentials: true,
    },
    ...SIX.slice(1, 5).map((action) => ({ action })),
    { action: 'verify-ha', inputs: { drills: 'lose-balancer' } },
  ])
  expect(exitCode).toBe(0)
})

test('numbers that are not chosen, and an end that is to be kept, are left to the cluster', async () => {
  const { calls } = await run({ servers: 'default', agents: '', ttl: '' })
  const given = calls.map(({ inputs }) => ['servers', 'agents', 'ttl'].flatMap((name) => inputs[name] || []))
  expect(given).toEqual(Array(7).fill([]))
})

test('a failure leaves the machines in the cluster, so that the next run continues', async () => {
  const { actions, exitCode } = await run({}, 'provision-nodes')
  expect({ actions, exitCode }).toEqual({
    actions: ['invite-machines', 'provision-nodes', 'diagnose'],
    exitCode: 1,
  })
})

test('delete restores the machines', async () => {
  const { actions, jobs } = await run({ task: 'delete' })
  expect({ actions, jobs }).toEqual({
    actions: ['teardown'],
    jobs: { 'delete/cluster-down/down': 'success' },
  })
})
