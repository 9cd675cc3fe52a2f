import { evaluateZones } from '../../../../src/actions/verify-ha/checks/zones.ts'
import { aNode } from './a-cluster.ts'
import { cases } from './verdict-cases.ts'

const inZones = (...zones: string[]) => zones.map((zone, at) => aNode('server', at + 1, { zone }))
cases('zones', [
  ['one each', () => evaluateZones(inZones('a', 'b', 'c')), 'pass', /3 servers in 3 zones/],
  [
    'two in one',
    () => evaluateZones(inZones('a', 'a', 'b')),
    'fail: zone-critical',
    /of a .* 2 of 3 .* tolerates 1/,
  ],
  ['five over three', () => evaluateZones(inZones('a', 'b', 'c', 'a', 'b')), 'pass', /5 servers in 3 zones/],
  [
    'five over two',
    () => evaluateZones(inZones('a', 'b', 'a', 'b', 'a')),
    'fail: zone-critical',
    /of a .* 3 of 5/,
  ],
  ['one server', () => evaluateZones(inZones('a')), 'skip', /^1 server: /],
  ['two servers', () => evaluateZones(inZones('a', 'b')), 'skip', /^2 servers: /],
  [
    'a fallback that cost it',
    () => evaluateZones([...inZones('a', 'b'), aNode('server', 3, { zone: 'a', plannedZone: 'c' })]),
    'warn: zone-capacity',
    / a .* 2 of 3 .* 1: .* pr-42-server-3 in c/,
  ],
  [
    'a fallback that cost nothing',
    () => evaluateZones([...inZones('a', 'b'), aNode('server', 3, { zone: 'd', plannedZone: 'c' })]),
    'pass',
    /3 servers in 3 zones/,
  ],
])
