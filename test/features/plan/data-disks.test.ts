import { expect, test } from '@jest/globals'
import { eventually } from '../../../local-cloud/test/simulated-aws/services/start-cloud.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { estimateCost } from '../../../src/features/plan/estimate-cost.ts'
import { planCluster } from '../../../src/features/plan/plan-cluster.ts'
import { terminateInstances } from '../../../src/platform/aws/instances.ts'
import { provisionError } from '../../phases/provision-error.ts'
import { tearDown } from '../../phases/removal.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

/** Its root has 25 GiB, its data disks 40 and 10. */
const WITH_DATA_DISKS = 'ami-0a1b2c3d4e5f60007'
const SMALL = { servers: 1, agents: 1, image: WITH_DATA_DISKS }

test('all disks of an image become encrypted gp3, and a teardown leaves none', async () => {
  const { context, world } = await fakeCluster(SMALL)
  await provisionNodes.run(context)
  const volumes = [...world.volumes.values()]
  const machine = ['/dev/sda1 30', '/dev/sdb 40', '/dev/sdc 10']
  expect(volumes.map(({ device, sizeGib }) => `${device} ${sizeGib}`)).toEqual([...machine, ...machine])
  for (const volume of volumes)
    expect(volume).toMatchObject({ type: 'gp3', encrypted: true, deleteOnTermination: true })
  await tearDown(context)
  expect([...world.volumes.keys()]).toEqual([])
})

test('all disks are deleted with their machine, also without a teardown', async () => {
  const { context, world } = await fakeCluster(SMALL)
  await provisionNodes.run(context)
  await terminateInstances(context.aws.ec2, [...world.instances.keys()])
  await eventually(
    async () => [...world.instances.values()],
    (machines) => machines.every(({ state }) => state === 'terminated'),
  )
  expect([...world.volumes.values()]).toEqual([])
})

test('a volume-size below the image’s root disk is reported before anything is created, with all other errors', async () => {
  const types = { 'agent-instance-type': ['t4g.large'] }
  const { context, calls } = await fakeCluster({ ...SMALL, ...types, 'volume-size': 20 })
  const error = await provisionError(context)
  expect(error).toFailWith('volume-too-small', WITH_DATA_DISKS, '25 GiB', /→ .*volume-size/)
  expect(error).toFailWith('image-architecture-mismatch', WITH_DATA_DISKS, /amd64.*arm64/)
  expect([...calls.keys()].filter((call) => /^(Create|Run|Put)/.test(call))).toEqual([])
})

test('a plan includes the data disks in cost and quotas', async () => {
  const { context } = await fakeCluster(SMALL)
  const { resources, cost, quotas, calls } = await planCluster(context)
  const machines = resources.filter(({ kind }) => kind === 'instance')
  expect(machines.map(({ detail }) => detail)).toEqual(
    Array.from({ length: 2 }, () => expect.stringContaining('with 30 + 40 + 10 GiB gp3, encrypted;')),
  )
  for (const estimate of [cost, await estimateCost(context)]) {
    const lines = 'cost' in estimate ? estimate.cost.lines : []
    expect(lines.find(({ what }) => what === 'gp3 volumes')?.quantity).toBe(160)
  }
  const gp3 = 'quotas' in quotas ? quotas.quotas.find(({ name }) => /gp3/.test(name)) : undefined
  expect(gp3?.needed).toBe(160)
  expect(calls.filter(({ allowed }) => allowed === false)).toEqual([])
})
