import { describe, expect, test } from '@jest/globals'
import { machineFaults, machineWarnings } from '../../../src/features/own-machines/machine-faults.ts'
import { neededPorts } from '../../../src/features/own-machines/needed-ports.ts'
import { chooseRouterId } from '../../../src/features/own-machines/pair-checks.ts'
import { specOf } from '../../../src/settings/table/spec.ts'
import { aMachine, aSide } from '../../decisions/a-machine.ts'

const rke2Version = 'v1.36.6+rke2r1'
const specWith = (settings = {}) => specOf({ 'cluster-name': 'lab', machines: 'own', ...settings })

/** Machines named m1, m2 and so on. Those with `pair` are load balancers. */
function siteWith(facts, settings = {}) {
  const machines = facts.map((own, index) => ({
    id: `mi-${index}`,
    role: own.pair ? 'balancer' : 'server',
    facts: { ...aMachine, hostname: `m${index + 1}`, address: `192.168.10.1${index + 1}`, ...own },
  }))
  return { machines, spec: specWith(settings), rke2Version, pair: { address: '192.168.10.5', routerId: 5 } }
}
const faults = (...facts) => machineFaults(siteWith(facts))
const warnings = (...facts) => machineWarnings(siteWith(facts))
const network = (kind, cidr, address = '', device = 'eth1') => ({
  networks: [{ kind, cidr, device, address }],
})
const side = (pair = {}) => ({ pair: { ...aSide, ...pair } })

describe('ranges', () => {
  test.each([
    ['interface', '10.42.0.0/23', /^cluster-cidr: .* of eth1 on m2\./],
    ['route', '10.43.7.0/24', /^service-cidr: .*route to 10\.43\.7\.0\/24/],
    ['discard', '10.42.1.0/26', /^cluster-cidr/],
    ['resolver', '10.43.0.53/32', /^service-cidr: .*DNS server 10\.43\.0\.53 /],
  ])('%s %s is refused', (kind, cidr, fault) => {
    expect(faults({}, network(kind, cidr))).toEqual([expect.stringMatching(fault)])
  })

  test.each([
    ['a route for all of 10.0.0.0/8', network('route', '10.0.0.0/8', '192.168.10.1')],
    ['a VPN’s half of the internet', network('route', '0.0.0.0/1')],
    ['a route that keeps Services from leaking', network('discard', '10.43.0.0/16')],
    ['a route to the pods through a node', network('route', '10.42.0.0/16', '192.168.10.11')],
    ['the network next to the ranges', network('interface', '10.44.0.0/16')],
  ])('%s is healthy', (_, facts) => {
    expect(faults({}, facts)).toEqual([])
  })

  test('each range gets a suggestion of its own, outside of the site’s networks', () => {
    expect(faults(network('interface', '10.0.0.0/8'))).toEqual([
      expect.stringMatching(/^cluster-cidr.*such as 172\.31\.0\.0\/16$/),
      expect.stringMatching(/^service-cidr.*such as 172\.30\.0\.0\/16$/),
    ])
  })

  test('a running cluster keeps its range, and takes a new machine from the same network', () => {
    const lan = network('interface', '10.42.0.0/23')
    expect(faults({ ...lan, isInstalled: true }, lan)).toEqual([])
    expect(warnings({ ...lan, isInstalled: true }, lan)).toEqual([expect.stringContaining('on m2')])
    expect(faults({ isInstalled: true }, lan)).toEqual([expect.stringContaining('use another machine')])
  })
})

test('Tailscale is refused if it would cut off the DNS server, and only warns about a provider’s network', () => {
  const atEdge = (facts) => siteWith([facts], { topology: 'edge' })
  const provider = network('interface', '100.72.0.0/16')
  expect(machineFaults(atEdge(network('resolver', '100.100.2.136/32')))).toHaveLength(1)
  expect(machineFaults(atEdge(provider))).toEqual([])
  expect(machineWarnings(atEdge(provider))).toHaveLength(1)
  expect(machineWarnings(atEdge(network('interface', '100.64.0.3/32', '100.64.0.3', 'tailscale0')))).toEqual(
    [],
  )
})

test('a container network is refused only if it hides another machine', () => {
  const docker = network('interface', '172.18.0.0/16', '172.18.0.1', 'br-0123456789ab')
  expect(faults(docker, {})).toEqual([])
  expect(faults(docker, { address: '172.18.4.2' })).toEqual([expect.stringMatching(/^m1: it can’t reach m2/)])
})

test('Cilium’s interfaces and tables must be free', () => {
  expect(faults({ ciliumDevices: ['cilium_host'], ciliumTables: ['2004'] })).toHaveLength(2)
})

test('a rule that diverts all packets for pods is refused, and one for a source only warns', () => {
  expect(faults({ diversion: '5270: from all lookup 52' })).toEqual([
    expect.stringContaining('pref 5269 to 10.42.0.0/16 lookup main'),
  ])
  expect(faults({ diversion: '100: from 192.168.10.11 lookup 7' })).toEqual([])
  expect(warnings({ diversion: '100: from 192.168.10.11 lookup 7' })).toHaveLength(1)
})

describe('ports', () => {
  const ports = (role, settings = {}) =>
    neededPorts(role, { spec: specWith(settings), rke2Version }).map(
      ({ protocol, port }) => `${protocol} ${port}`,
    )

  test.each([
    ['UDP 8472', {}, { 'cilium-values': { tunnelPort: 6081 } }],
    ['UDP 51871', { wireguard: true }, { wireguard: false }],
    ['TCP 443', { agents: 0 }, { agents: 0, 'rke2-config': { 'ingress-controller': 'none' } }],
    ['TCP 80', { agents: 0 }, { agents: 1 }],
  ])('a server needs %s with %j, but not with %j', (port, needing, sparing) => {
    expect(ports('server', needing)).toContain(port)
    expect(ports('server', sparing)).not.toContain(port)
  })

  test('a load balancer leaves the owner’s web server alone', () => {
    expect(ports('balancer')).toEqual(['TCP 6443', 'TCP 9345'])
  })

  test('the refusal names the setting that avoids the port', () => {
    expect(faults({ taken: [{ protocol: 'UDP', port: 8472, holder: 'the interface flannel.1' }] })).toEqual([
      expect.stringMatching(/flannel\.1 uses UDP port 8472.*tunnelPort: 6081 in cilium-values/),
    ])
  })
})

describe('the pair', () => {
  const holding = network('interface', '192.168.10.5/32', '192.168.10.5')

  test.each([
    ['is on a node’s second interface', [holding, side()], 'an address of m1'],
    ['is held by the owner', [{ ...holding, ...side() }], 'an address of m1'],
    ['belongs to a stopped keepalived', [side({ isConfiguredByOwner: true })], 'another keepalived on m1'],
    ['is behind a router', [side({ isConnected: false })], 'not in the network of m1'],
  ])('a floating address that %s is refused', (_, facts, fault) => {
    expect(faults(...facts)).toEqual([expect.stringMatching(`^balancer-address: .*${fault}`)])
  })

  test('the broadcast address is refused', () => {
    const site = siteWith([{ ...network('interface', '192.168.10.0/25'), ...side() }])
    expect(machineFaults({ ...site, pair: { address: '192.168.10.127', routerId: 5 } })).toEqual([
      expect.stringContaining('broadcast'),
    ])
  })

  test('the pair itself may have the address', () => {
    const active = { ...holding, ...side({ isRunning: true, hardwareAddresses: ['02:01'] }) }
    expect(faults(active, side({ holder: '02:01' }))).toEqual([])
  })

  test('a router id is free on both machines', () => {
    const { machines } = siteWith([side({ routerIds: [254] }), side({ routerIds: [255] })])
    expect(chooseRouterId('192.168.10.254', machines)).toBe(1)
  })

  test('a new machine that uses the stored router id is refused', () => {
    expect(faults(side({ routerIds: [5] }))).toEqual([expect.stringContaining('router id 5')])
  })
})
