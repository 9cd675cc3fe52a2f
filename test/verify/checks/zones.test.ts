import { evaluateZones } from '../../../src/verify/checks/zones.ts'
import { aNode } from './a-cluster.ts'
import { cases } from './verdict-cases.ts'

const inZones = (...zones: string[]) => zones.map((zone, at) => aNode('server', at + 1, { zone }))
cases('zones', [
  ['one each', () => evaluateZones(inZones('a', 'b', 'c')), 'pass', /3 servers in 3 zones/],
  [
    'two in one',
    () => evaluateZones(inZones('a', 'a', 'b')),
    'fail',
    /loss of a would take down 2 of 3 servers, and etcd tolerates 1/,
  ],
  ['five over three', () => evaluateZones(inZones('a', 'b', 'c', 'a', 'b')), 'pass', /5 servers in 3 zones/],
  [
    'five over two',
    () => evaluateZones(inZones('a', 'b', 'a', 'b', 'a')),
    'fail',
    /loss of a would take down 3 of 5/,
  ],
  ['one server', () => evaluateZones(inZones('a')), 'skip', /^1 server: /],
  ['two servers', () => evaluateZones(inZones('a', 'b')), 'skip', /^2 servers: /],
  [
    'a fallback that cost it',
    () => evaluateZones([...inZones('a', 'b'), aNode('server', 3, { zone: 'a', plannedZone: 'c' })]),
    'warn',
    /loss of a would take down 2 of 3 servers, and etcd tolerates 1: AWS had no capacity for pr-42-server-3 in c/,
  ],
  [
    'a fallback that cost nothing',
    () => evaluateZones([...inZones('a', 'b'), aNode('server', 3, { zone: 'd', plannedZone: 'c' })]),
    'pass',
    /3 servers in 3 zones/,
  ],
])
