import { expect, test } from '@jest/globals'
import { clusterSpec } from '../../src/settings/table/spec.ts'

const read = (settings: Record<string, unknown>) => clusterSpec({ 'cluster-name': 'pr-42', ...settings })

test.each([
  [{}, 'ec2', 'nlb'],
  [{ topology: 'datacenter', 'balancer-address': '192.168.10.5' }, 'own', 'nginx'],
  [{ topology: 'datacenter', balancer: 'none' }, 'own', 'none'],
  [{ topology: 'datacenter', machines: 'ec2', balancer: 'nlb' }, 'ec2', 'nlb'],
  [{ machines: 'own' }, 'own', 'none'],
  [{ balancer: 'none' }, 'ec2', 'none'],
  [{ topology: 'edge' }, 'own', 'none'],
])('%j: machines %s, balancer %s', (settings, machines, balancer) => {
  expect(read(settings)).toMatchObject({ spec: { machines, balancer } })
})

const PAIR = { topology: 'datacenter', 'balancer-address': '192.168.10.5' }
test.each([
  [{ ...PAIR, 'min-zones': 2, balancer: 'nlb' }, ['balancer', 'balancer-address', 'min-zones']],
  [{ topology: 'datacenter', 'balancer-address': '' }, ['balancer-address']],
  [{ ...PAIR, 'baked-image': false }, ['baked-image']],
  [{ ...PAIR, 'balancer-address': '10.42.0.5' }, ['balancer-address']],
  [{ balancer: 'nginx', 'balancer-address': '192.168.10.5' }, ['balancer']],
  [
    { 'balancer-address': '192.168.10.5', 'balancer-timeout': 1800 },
    ['balancer-address', 'balancer-timeout'],
  ],
])('%j is refused, with each reason', (settings, inputs) => {
  const { faults } = read(settings) as { faults: { input: string }[] }
  expect(new Set(faults.map(({ input }) => input))).toEqual(new Set(inputs))
})

test('a timeout that would close idle connections is rejected with the reason', () => {
  const config = 'topology: datacenter\nbalancer-address: 192.168.10.500\nbalancer-timeout: 10s'
  expect(clusterSpec({ 'cluster-name': 'pr-42' }, config)).toMatchObject({
    faults: [
      { input: 'config: balancer-address', message: expect.stringContaining('not an IPv4 address') },
      {
        input: 'config: balancer-timeout',
        message: expect.stringMatching(/at least 10m, because .*kubectl exec/),
      },
    ],
  })
})

test.each([
  [{ topology: 'edge' }, { servers: 1, agents: 2, mesh: 'tailscale', network: 'edge', wireguard: false }],
  [
    { topology: 'edge', servers: 3, network: 'wan' },
    { servers: 3, agents: 2, network: 'wan' },
  ],
  [
    { topology: 'edge', mesh: 'none' },
    { mesh: 'none', wireguard: true },
  ],
  [
    { machines: 'own', mesh: 'tailscale' },
    { servers: 3, network: 'lan', wireguard: false },
  ],
  [{}, { servers: 3, agents: 3, mesh: 'none', network: 'lan', wireguard: true }],
])('%j means %j', (settings, expected) => {
  expect(read(settings)).toMatchObject({ spec: expected })
})

test.each([
  [{ mesh: 'tailscale' }, 'mesh', /EC2 instances already share a VPC/],
  [{ ...PAIR, mesh: 'tailscale' }, 'balancer', /all machines in one network/],
  [{ topology: 'edge', wireguard: true }, 'wireguard', /already encrypts/],
  [{ topology: 'edge', 'cilium-values': { encryption: { enabled: true } } }, 'cilium-values', /already/],
  [{ topology: 'edge', 'cluster-cidr': '100.64.0.0/16' }, 'cluster-cidr', /which Tailscale uses/],
  [{ machines: 'own', 'tailscale-key': '/edge/key' }, 'tailscale-key', /no effect without mesh/],
])('%j is refused with the reason', (settings, input, reason) => {
  expect(read(settings)).toEqual({ faults: [{ input, message: expect.stringMatching(reason) }] })
})

test('inputs override a config file, also with the usual numbers of machines', () => {
  const given = { 'cluster-name': 'pr-42', servers: 3, agents: 3, wireguard: true }
  expect(clusterSpec(given, 'servers: 5\nwireguard: false')).toMatchObject({
    spec: { servers: 3, agents: 3, wireguard: true },
  })
})
