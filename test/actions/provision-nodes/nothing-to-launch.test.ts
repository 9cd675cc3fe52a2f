import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { estimateCost } from '../../../src/features/plan/estimate-cost.ts'
import { planCluster } from '../../../src/features/plan/plan-cluster.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

/** Each machine has 50 GiB besides its root volume of 30. */
const WITH_DATA_DISKS = 'ami-0a1b2c3d4e5f60007'

test('a deregistered image stops only a run that launches a machine', async () => {
  const { context, contextOf, failCall, lines } = await fakeCluster({
    servers: 1,
    agents: 1,
    image: WITH_DATA_DISKS,
    'baked-image': false,
  })
  await provisionNodes.run(context)
  failCall('DescribeImages', () => new AwsFault('InvalidAMIID.Unavailable', 'It is no longer available'))
  await provisionNodes.run(contextOf())
  expect(lines.filter((line) => line.startsWith('warning'))).toEqual([
    expect.stringMatching(/machines of pr-42 could not be added or replaced.*\n.*may have been deregistered/),
  ])
  for (const estimate of [(await planCluster(contextOf())).cost, await estimateCost(contextOf())])
    expect(estimate.cost.lines.find(({ what }) => what === 'gp3 volumes')?.quantity).toBe(160)
  await expect(provisionNodes.run(contextOf({ agents: 2 }))).rejects.toFailWith(
    'image-missing',
    'deregistered',
    /→ .*image: /,
  )
})

test.each([
  [{ 'agent-instance-type': ['m1.retired'] }, 'm1.retired does not exist'],
  [{ 'instance-profile': 'deleted' }, 'deleted does not exist'],
  [{ 'security-group-ids': ['sg-0123456789abcdef0'] }, 'sg-0123456789abcdef0 does not exist'],
])('%j is a warning until a machine needs it', async (gone, fault) => {
  const { context, contextOf, lines } = await fakeCluster({ servers: 1, agents: 1 })
  await provisionNodes.run(context)
  await provisionNodes.run(contextOf(gone))
  expect(lines.filter((line) => line.startsWith('warning'))).toEqual([expect.stringContaining(fault)])
  expect((await planCluster(contextOf(gone))).launches).toEqual([])
  expect(await provisionNodes.run(contextOf({ ...gone, agents: 2 })).catch(describeError)).toContain(fault)
})

test('a retired type of the servers does not keep an agent from being added', async () => {
  const { context, contextOf } = await fakeCluster({ servers: 1, agents: 1 })
  await provisionNodes.run(context)
  await provisionNodes.run(contextOf({ 'server-instance-type': ['m1.retired'], agents: 2 }))
  expect((await context.nodes()).agents).toHaveLength(2)
})
