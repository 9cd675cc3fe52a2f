import { expect, test } from '@jest/globals'
import { planRoutes } from '../../src/host-access/routes.ts'

const uplink = { prefix: '172.30', address: '169.254.100.2' }
const machines = [
  { address: '172.30.0.5', cluster: 'a' },
  { address: '172.30.16.5', cluster: 'a' },
  { address: '10.0.0.5', cluster: 'b' },
]

test('the host gets routes only inside the network that is known to be free', () => {
  expect(Object.keys(planRoutes(uplink, machines, ['b']).host)).toEqual([
    '172.30.0.5',
    '172.30.16.5',
    '172.30.255.0/24',
  ])
})

test('each cluster’s Services go to its own node, and to the next one when that is off', () => {
  const { router } = planRoutes(uplink, machines, ['a', 'b'])
  expect(router).toEqual({ '172.30.255.0/24': '172.30.0.5', '172.30.254.0/24': '10.0.0.5' })
  expect(planRoutes(uplink, machines.slice(1), ['a']).router).toEqual({ '172.30.255.0/24': '172.30.16.5' })
})
