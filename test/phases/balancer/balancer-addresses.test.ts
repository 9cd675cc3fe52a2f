import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { checkContextOf } from '../../../src/actions/verify-ha/checks/probes/check-context-of.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const SMALL = { servers: 1, agents: 0 }

test('nodes use the private addresses of an internet-facing load balancer, one per zone', async () => {
  const facing = { 'load-balancer': 'internet-facing', 'allowed-cidrs': ['203.0.113.0/24'] }
  const { context, world } = await fakeCluster({ ...SMALL, ...facing })
  await runPhases([provisionNodes], context)
  const own = [...world.interfaces.values()].filter(({ balancerArn }) => balancerArn)
  const { addresses = [] } = (await checkContextOf(context).balancer()) ?? {}
  expect(addresses).toHaveLength(3)
  expect(new Set(addresses)).toEqual(new Set(own.map(({ privateIp }) => privateIp)))
})

test('an internal load balancer needs no addresses, its DNS name resolves to them', async () => {
  const { context } = await fakeCluster(SMALL)
  await runPhases([provisionNodes], context)
  expect(await checkContextOf(context).balancer()).toMatchObject({ addresses: [] })
})
