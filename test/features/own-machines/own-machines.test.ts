import { expect, test } from '@jest/globals'
import { bootstrapFirstServer } from '../../../src/actions/bootstrap-first-server/bootstrap-first-server.ts'
import { joinAgents } from '../../../src/actions/join-agents/join-agents.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { inviteWith } from '../../../src/features/own-machines/invite-machines.ts'
import type { MachineFacts } from '../../../src/features/own-machines/machine-facts.ts'
import { planScale } from '../../../src/features/scale/remove-nodes.ts'
import { scaleCluster } from '../../../src/features/scale/scale.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { aSide } from '../../decisions/a-machine.ts'
import { SMALLER, tearDown } from '../../phases/removal.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { failing } from '../../simulator/nodes/script.ts'

const HAPROXY = { protocol: 'TCP', port: 6443, holder: 'haproxy' }
const SIZE = { servers: 3, agents: 2 }

/** A site whose machines have joined: hv-1 to hv-3 as servers, then the agents. */
async function joinedSite(settings: Record<string, unknown> = SIZE) {
  const site = await fakeCluster({ machines: 'own', ...settings })
  /** What is unusual about a machine, by its name. */
  const facts: Record<string, Partial<MachineFacts>> = {}
  site.amend('check-machine', ({ machine }) => facts[machine.hostname ?? ''])
  await runPhases([inviteWith({})], site.context)
  const { servers, agents } = site.context.spec
  for (let at = 1; at <= servers + agents; at++)
    await site.join(`hv-${at}`, at <= servers ? 'server' : 'agent')
  return { ...site, facts }
}

test('own machines join, become a cluster, and are as before after the teardown', async () => {
  const { context, lines, ran, world } = await joinedSite()
  await runPhases(clusterPhases, context)
  const { servers, agents } = await context.nodes()
  expect(servers.map(({ name, privateIp }) => `${name} ${privateIp}`)).toEqual([
    'hv-1 192.168.10.10',
    'hv-2 192.168.10.11',
    'hv-3 192.168.10.12',
  ])
  expect(agents.map(({ name }) => name)).toEqual(['hv-4', 'hv-5'])
  expect(ran(/^join-server/)).toHaveLength(2)
  expect([world.instances.size, world.loadBalancers.size]).toEqual([0, 0])
  expect(lines.join('\n')).not.toContain(`CODE='`)
  const { residue } = await tearDown(context)
  expect(Object.values(residue).flat()).toEqual([])
  expect(ran(/^restore-machine/)).toHaveLength(5)
  expect([world.registrations.size, world.activations.size, world.roles.size]).toEqual([0, 0, 0])
})

test('a machine that leaves the cluster is restored, and no longer registered', async () => {
  const { context, sent, world } = await joinedSite({ servers: 1, agents: 2 })
  await runPhases(clusterPhases, context)
  const smaller = { ...context, spec: { ...context.spec, agents: 1 }, changes: SMALLER }
  await scaleCluster(smaller, await planScale(smaller), 60)
  expect((await context.nodes()).agents.map(({ name }) => name)).toEqual(['hv-2'])
  expect(world.registrations.size).toBe(2)
  const order = sent.map(({ name }) => name)
  // A later run could not find the machine any more, so its Node is deleted first.
  expect(order.slice(order.indexOf('drain-node')).join()).toMatch(
    /^drain-node,.*delete-nodes,restore-machine/,
  )
})

const PAIR = {
  servers: 3,
  agents: 1,
  topology: 'datacenter',
  'balancer-address': '192.168.10.5',
  'balancer-timeout': 1800,
}

/** The same with two more machines as a load balancer, hv-5 and hv-6. `sentAs` has the settings of each run of a script. */
async function joinedPair() {
  const site = await joinedSite(PAIR)
  const balancers = [await site.join('hv-5', 'balancer'), await site.join('hv-6', 'balancer')]
  const sentAs = (script: string) =>
    site.sent.flatMap(({ name, instanceId, settings }) =>
      name === script ? { ...settings, on: site.fleet.machines[instanceId].hostname } : [],
    )
  return { ...site, balancers, sentAs }
}

test('a datacenter cluster is joined and reached through the floating address of its pair', async () => {
  const { context, ran, sentAs, world } = await joinedPair()
  await runPhases(clusterPhases, context)
  const { servers, agents } = await context.nodes()
  expect([servers.length, agents.length]).toEqual([3, 1])
  expect(sentAs('start-first-server')).toMatchObject([{ CONFIG: expect.stringContaining('- 192.168.10.5') }])
  for (const joined of [...sentAs('join-server'), ...sentAs('join-agent')])
    expect(joined).toHaveProperty('JOIN_ADDRESS', '192.168.10.5')
  expect(sentAs('publish-kubeconfig')).toMatchObject([{ ENDPOINT: 'https://192.168.10.5:6443' }])
  // First with the only server that lets others join, then with all of them.
  const configured = sentAs('configure-balancer').map(({ on, NGINX_CONFIG }) => [
    on,
    NGINX_CONFIG.match(/192\.168\.10\.\d+(?=:9345)/g),
  ])
  const all = ['192.168.10.10', '192.168.10.11', '192.168.10.12']
  expect(configured).toEqual([
    ['hv-5', all.slice(0, 1)],
    ['hv-6', all.slice(0, 1)],
    ['hv-5', all],
    ['hv-6', all],
  ])
  expect(sentAs('configure-balancer')[0]?.NGINX_CONFIG).toContain('proxy_timeout 1800s;')
  await tearDown(context)
  expect(ran(/^restore-machine/)).toHaveLength(6)
  expect([world.registrations.size, world.parameters.size]).toEqual([0, 0])
})

test('one machine of the pair is enough to go on, and the other is named', async () => {
  const { context, lines, balancers, turnOff } = await joinedPair()
  await provisionNodes.run(context)
  turnOff(balancers[1] ?? '')
  await bootstrapFirstServer.run(context)
  expect(lines.join('\n')).toMatch(/warning .*hv-6 of the load balancer is offline.*Start it/)
})

test('a floating address that is in use is refused together with the other faults', async () => {
  const { context, facts, ran } = await joinedPair()
  const pair = { ...aSide, holder: '52:54:00:00:00:01' }
  Object.assign(facts, { 'hv-1': { cores: 2 }, 'hv-6': { taken: [HAPROXY], pair } })
  const failure = await provisionNodes.run(context).catch((error: Error) => error.message)
  expect(failure).toMatch(/192\.168\.10\.5 is in use by .*52:54:00:00:00:01/)
  expect(failure).toMatch(/hv-1: too small/)
  expect(failure).toMatch(/hv-6: haproxy uses TCP port 6443, which the load balancer needs/)
  expect(ran(/^install-/)).toEqual([])
})

const routerIds = (configured) =>
  new Set(configured.map(({ KEEPALIVED_CONFIG }) => /virtual_router_id (\d+)/.exec(KEEPALIVED_CONFIG)?.[1]))

test('a pair gets a free router id, and keeps it when a machine is replaced', async () => {
  const { context, facts, sentAs, balancers, turnOff, join } = await joinedPair()
  Object.assign(facts, {
    'hv-5': { pair: { ...aSide, routerIds: [5] } },
    'hv-6': { pair: { ...aSide, routerIds: [6] } },
  })
  await runPhases(clusterPhases, context)
  Object.assign(facts, { 'hv-5': {}, 'hv-6': {} })
  turnOff(balancers[0] ?? '')
  await runPhases([inviteWith({})], context)
  await join('hv-5', 'balancer')
  await runPhases(clusterPhases, context)
  expect(routerIds(sentAs('configure-balancer'))).toEqual(new Set(['7']))
})

test('a pair of an earlier release keeps the last number of its address as its router id', async () => {
  const { context, facts, sentAs, balancers, world, lines } = await joinedPair()
  await runPhases(clusterPhases, context)
  for (const id of balancers) {
    const { 'rke2-action:balancer-router-id': _, ...earlier } = world.tags.get(id) ?? {}
    world.tags.set(id, earlier)
  }
  Object.assign(facts, { 'hv-5': { pair: { ...aSide, routerIds: [5] } } })
  await runPhases(clusterPhases, context)
  expect(routerIds(sentAs('configure-balancer'))).toEqual(new Set(['5']))
  expect(lines.join('\n')).toMatch(/warning .*hv-5: .*router id 5/)
})

test.each([
  [{ ran: false, passed: false, failed: false }, 'did not run'],
  [{ passed: false }, 'never passes'],
  [{ failed: false }, 'passes without nginx'],
])('a pair is not ready if the health check of one machine is seen as %j', async (proof, cause) => {
  const { context, amend } = await joinedPair()
  amend('prove-check', ({ machine }) => (machine.hostname === 'hv-6' ? proof : {}))
  await expect(runPhases(clusterPhases, context)).rejects.toFailWith(
    'balancer-without-failover',
    'hv-6',
    cause,
  )
})

test('a pair is not ready if the health check can’t be tried on one machine', async () => {
  const { context, amend } = await joinedPair()
  amend('prove-check', ({ machine }) => (machine.hostname === 'hv-6' ? failing('flock: not found')() : {}))
  await expect(runPhases(clusterPhases, context)).rejects.toThrow(/hv-6.*flock: not found/s)
})

test('a range that the site uses is refused, and the suggested one is accepted', async () => {
  const { context, contextOf, facts, ran } = await joinedSite({ servers: 1, agents: 0 })
  facts['hv-1'] = {
    networks: [{ kind: 'interface', cidr: '10.42.0.0/23', device: 'eth1', address: '10.42.0.11' }],
  }
  await expect(provisionNodes.run(context)).rejects.toFailWith(
    'machines-unsuitable',
    /cluster-cidr.*10\.142\.0\.0\/16/,
  )
  expect(ran(/install|start|setup/)).toEqual([])
  await runPhases(clusterPhases, contextOf({ 'cluster-cidr': '10.142.0.0/16' }))
})

test('at the edge, nodes know one another by their tailnet addresses only', async () => {
  const site = await joinedSite({ topology: 'edge', 'tailscale-key': '/edge/key' })
  const { context, facts, ran, world } = site
  // In different places, the same private address is no fault.
  for (const name of ['hv-1', 'hv-2', 'hv-3']) facts[name] = { address: '192.168.1.10' }
  await runPhases(clusterPhases, context)
  const { servers, agents } = await context.nodes()
  expect([...servers, ...agents].map(({ privateIp }) => privateIp)).toEqual([
    '100.64.0.10',
    '100.64.0.11',
    '100.64.0.12',
  ])
  const sent = Object.fromEntries(site.sent.map(({ name, settings }) => [name, settings]))
  expect(sent['join-mesh']).toMatchObject({ KEY_PARAMETER: '/edge/key', LOGIN_SERVER: '' })
  expect(sent['start-first-server'].CONFIG).toMatch(/tls-san:\n {2}- hv-1\.example\.ts\.net\n/)
  expect(sent['start-first-server'].CONFIG).toContain('node-monitor-grace-period=120s')
  expect(sent['start-first-server'].CILIUM_MANIFEST).toContain('MTU: 1280')
  expect(sent['start-first-server'].CILIUM_MANIFEST).not.toContain('wireguard')
  expect(sent['publish-kubeconfig'].ENDPOINT).toBe('https://100.64.0.10:6443')
  expect(sent['join-agent'].JOIN_ADDRESS).toBe('100.64.0.10')
  // The machines' role may read the key, and only that.
  const policies = [...world.roles.values()].flatMap(({ inline }) => [...inline.values()]).join('')
  expect(policies).toMatch(/parameter\/edge\/key/)
  expect(ran(/^join-mesh/)).toHaveLength(3)
})

test('a second invitation keeps the commands of the first, and admits what is missing', async () => {
  const site = await fakeCluster({ machines: 'own', ...SIZE })
  await runPhases([inviteWith({})], site.context)
  const before = [...site.world.activations.keys()]
  await runPhases([inviteWith({})], site.context)
  expect([...site.world.activations.keys()]).toEqual(before)
  await site.join('hv-1', 'server')
  expect(site.lines.join('\n')).toMatch(
    /3 servers can join until 20.*\n {2}aws ssm get-parameter .*join-server/,
  )
  await runPhases([inviteWith({})], site.context)
  expect(site.lines.at(-3)).toMatch(/2 servers can join until/)
})

test('all faults of all machines are reported at once, and nothing is installed', async () => {
  const { context, facts, ran } = await joinedSite()
  Object.assign(facts, {
    'hv-1': { cores: 2, clock: -90, taken: [HAPROXY] },
    'hv-3': { address: '192.168.10.11', syncMs: 180 },
    'hv-4': { cgroupV1: true },
    'hv-5': { others: ['k3s'], arch: 'ppc64le' },
  })
  const failure = await provisionNodes.run(context).catch((error: Error) => error.message)
  for (const fault of [
    /hv-1: its clock is 90 s behind/,
    /hv-1: haproxy uses TCP port 6443, which RKE2 needs/,
    /hv-1: too small for a server: 2 cores instead of 4/,
    /hv-3: its disk takes 180 ms/,
    /mi-\w+ and mi-\w+ have the same address 192\.168\.10\.11/,
    /hv-4: it uses cgroup v1, which the kubelet of v1\.35\.4\+rke2r1 does not support/,
    /hv-5: RKE2 has no release for ppc64le/,
    /hv-5: another Kubernetes is installed: k3s/,
  ])
    expect(failure).toMatch(fault)
  expect(ran(/install|start|join-/)).toEqual([])
})

test.each([
  [{}, true],
  [{ 'cilium-values': { devices: ['vmbr0'] } }, false],
])('an address on a bridge, with %j, gets a warning: %s', async (settings, warns) => {
  const { contextOf, facts, lines } = await joinedSite({ servers: 1, agents: 0 })
  facts['hv-1'] = { bridge: 'vmbr0' }
  await provisionNodes.run(contextOf(settings))
  expect(/warning .*hv-1: .* on a bridge.*devices: \[vmbr0\]/.test(lines.join('\n'))).toBe(warns)
})

test('small machines are accepted with a warning when the user says so, and firewalld always', async () => {
  const { contextOf, facts, lines } = await joinedSite({ servers: 1, agents: 0 })
  Object.assign(facts, { 'hv-1': { cores: 2, firewalled: true } })
  await provisionNodes.run(contextOf({ 'small-machines': 'warn' }))
  expect(lines.join('\n')).toMatch(/warning .*hv-1: too small for a server/)
  expect(lines.join('\n')).toMatch(/warning .*firewalld is on, .*: hv-1\. .*disable --now firewalld/)
})

test.each([
  ['refuse', true],
  ['warn', false],
])('with small-machines: %s, an error recommends warn: %s', async (value, recommends) => {
  const { contextOf, facts } = await joinedSite({ servers: 1, agents: 0 })
  Object.assign(facts, { 'hv-1': { cores: 2, clock: -90 } })
  const { hint } = await provisionNodes.run(contextOf({ 'small-machines': value })).catch((error) => error)
  expect(hint.includes('small-machines: warn')).toBe(recommends)
})

test('the wait for machines ends with what is missing and what to do', async () => {
  const site = await fakeCluster({ machines: 'own', ...SIZE, timeout: 1 })
  await runPhases([inviteWith({})], site.context)
  await site.join('hv-1', 'server')
  await expect(provisionNodes.run(site.context)).rejects.toFailWith(
    'timeout',
    '2 servers, 2 agents',
    'invite-machines',
  )
})

test('a machine that is offline is named, the others keep their RKE2, and a later teardown finishes', async () => {
  const site = await fakeCluster({ machines: 'own', servers: 1, agents: 1 })
  const { context, lines, ran, world } = site
  await runPhases([inviteWith({})], context)
  await site.join('hv-1', 'server')
  const agent = await site.join('hv-2', 'agent')
  await provisionNodes.run(context)
  site.turnOff(agent)
  await expect(tearDown(context)).rejects.toFailWith(
    'machine-offline',
    agent,
    /run teardown again.*deregister-managed-instance/,
  )
  expect(ran(/^restore-machine/)).toEqual([])
  await expect(tearDown(context)).rejects.toFailWith('machine-offline')
  // Without its role the agent of that machine could not come back.
  expect([world.registrations.size, world.roles.size]).toEqual([2, 2])
  await site.turnOn(agent)
  await tearDown(context)
  expect([world.registrations.size, world.roles.size, world.parameters.size]).toEqual([0, 0, 0])
  expect(lines.join('\n')).toContain('nothing is left')
})

test.each([
  ['leaves something', () => ({ left: ['/var/lib/rancher'] })],
  ['fails', failing('killed')],
])('a machine whose restore %s stays registered, and keeps its role', async (_, restore) => {
  const { context, amend, world } = await joinedSite({ servers: 1, agents: 0 })
  const roles = world.roles.size
  amend('restore-machine', restore)
  await expect(tearDown(context)).rejects.toThrow('hv-1')
  expect([world.registrations.size, world.roles.size]).toEqual([1, roles])
})

test('an agent with the name of a server does not get its registration deleted', async () => {
  const site = await fakeCluster({ machines: 'own', servers: 1, agents: 1 })
  await runPhases([inviteWith({})], site.context)
  site.turnOff(await site.join('hv-2', 'server'))
  await runPhases([inviteWith({})], site.context)
  await site.join('hv-1', 'server')
  await site.join('hv-2', 'agent')
  await provisionNodes.run(site.context)
  expect(site.lines.join('\n')).not.toContain('is deleted')
})

test('a machine that was reinstalled under its name takes its own place', async () => {
  const site = await fakeCluster({ machines: 'own', servers: 1, agents: 1 })
  const { context, lines } = site
  await runPhases([inviteWith({})], context)
  await site.join('hv-1', 'server')
  const before = await site.join('hv-2', 'agent')
  await provisionNodes.run(context)
  site.turnOff(before)
  await runPhases([inviteWith({})], context)
  const after = await site.join('hv-2', 'agent')
  await provisionNodes.run(context)
  expect((await context.nodes()).agents.map(({ name, instanceId }) => [name, instanceId])).toEqual([
    ['hv-2', after],
  ])
  expect(lines.join('\n')).toContain(`hv-2 has joined again, so its old registration ${before} is deleted`)
})

test('the phase join-agents joins through the address of the pair', async () => {
  const { context, sentAs } = await joinedPair()
  await runPhases([provisionNodes, bootstrapFirstServer, joinAgents], context)
  expect(sentAs('join-agent').map(({ JOIN_ADDRESS }) => JOIN_ADDRESS)).toEqual(['192.168.10.5'])
})
