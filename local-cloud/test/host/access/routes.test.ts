import { expect, test } from '@jest/globals'
import { planRoutes } from '../../../src/host/access/routes.ts'

const uplink = { prefix: '172.30', address: '169.254.100.2' }
const machines = [
  { address: '172.30.0.5', cluster: 'a' },
  { address: '172.30.16.5', cluster: 'a' },
  { address: '10.0.0.5', cluster: 'b' },
]

const rangesOf = (...clusters: string[]) => new Map(clusters.map((name) => [name, []]))

test('the host gets routes only inside the network that is known to be free', () => {
  expect(Object.keys(planRoutes(uplink, machines, rangesOf('b')).host)).toEqual([
    '172.30.0.5',
    '172.30.16.5',
    '172.30.255.0/24',
  ])
})

test('each cluster’s Services go to its own node, and to the next one when that is off', () => {
  const { router } = planRoutes(uplink, machines, rangesOf('a', 'b'))
  expect(router).toEqual({ '172.30.255.0/24': '172.30.0.5', '172.30.254.0/24': '10.0.0.5' })
  expect(planRoutes(uplink, machines.slice(1), rangesOf('a')).router).toEqual({
    '172.30.255.0/24': '172.30.16.5',
  })
})

test('requests go to a preferred node while it runs, as a tainted server has no pods', () => {
  const ranges = new Map([['a', ['172.30.16.5']]])
  const without = machines.filter(({ address }) => address !== '172.30.16.5')
  expect(Object.values(planRoutes(uplink, machines, ranges).router)).toEqual(['172.30.16.5'])
  expect(Object.values(planRoutes(uplink, without, ranges).router)).toEqual([machines[0].address])
})
