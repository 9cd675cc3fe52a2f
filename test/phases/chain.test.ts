import { expect, test } from '@jest/globals'
import { bootstrapFirstServer } from '../../src/actions/bootstrap-first-server/bootstrap-first-server.ts'
import { installCilium } from '../../src/actions/install-cilium/install-cilium.ts'
import { joinServers } from '../../src/actions/join-servers/join-servers.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../src/context/phase.ts'
import { clusterPhases } from '../../src/operations/run-start.ts'
import { cutPower } from '../../src/platform/aws/instance-power.ts'
import { terminateInstances } from '../../src/platform/aws/instances.ts'
import { deleteParameters } from '../../src/platform/aws/parameters.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'
import { stopRke2 } from '../simulator/nodes/machine.ts'
import { failing } from '../simulator/nodes/script.ts'

const STARTS = /^(start|join)-/

/** Fake machines whose first server is ready only after `count` of them have been started. */
async function slowFirstServer(count: number, settings: Record<string, unknown> = {}) {
  const cluster = await fakeCluster(settings)
  const isEarly = () => cluster.ran(STARTS).length < count
  const starting = { unit: 'activating', etcd: false, readyz: false, voter: false, data: false, members: [] }
  cluster.amend('await-server', ({ machine }) => machine.rke2 && isEarly() && starting)
  return cluster
}

test('the other servers and the agents start while the first server starts', async () => {
  const { context, ran } = await slowFirstServer(6)
  await runPhases(clusterPhases, context)
  expect(ran(STARTS)).toHaveLength(6)
})

test('join: serial starts only the agents together with the first server', async () => {
  const { context, ran } = await slowFirstServer(4, { join: 'serial' })
  await runPhases(clusterPhases, context)
  const started = ran(STARTS).map((line) => line.split(' ')[0])
  expect(started.slice(-2)).toEqual(['join-server', 'join-server'])
  expect(started).toHaveLength(6)
})

test('when another node can’t start, the first server is not waited for', async () => {
  const { context, scripts, ran } = await slowFirstServer(6)
  scripts['join-agent'] = failing('cannot read parameter')
  await expect(runPhases(clusterPhases, context)).rejects.toFailWith('node-failed', /^pr-42-agent-1.* failed/)
  expect(ran().join()).not.toContain('publish-kubeconfig')
})

test('a second run changes nothing', async () => {
  const { calls, context, nextRun, sent, ran } = await fakeCluster()
  await runPhases(clusterPhases, context)
  const before = (await context.nodes()).servers.map((node) => node.instanceId)
  sent.length = 0
  calls.clear()
  await runPhases(clusterPhases, await nextRun())
  expect(created(calls)).toEqual([])
  expect((await context.nodes()).servers.map((node) => node.instanceId)).toEqual(before)
  expect(ran(/^(start|join)-/)).toEqual([])
})

test('starts a stopped machine', async () => {
  const { context, lines } = await fakeCluster({ servers: 3, agents: 0 })
  await runPhases(clusterPhases, context)
  const [first] = (await context.nodes()).servers
  await cutPower(context.aws.ec2, first?.instanceId ?? '')
  expect((await context.nodes()).servers.map(({ underDrill }) => underDrill)).toEqual([true, false, false])
  await runPhases(clusterPhases, context)
  expect((await context.nodes()).servers.map(({ state }) => state)).toEqual(['running', 'running', 'running'])
  expect((await context.nodes()).servers.map(({ underDrill }) => underDrill)).toEqual([false, false, false])
  expect(lines.join('\n')).toContain('pr-42-server-1 was stopped: starting it')
})

test('restarts a stopped rke2-server and waits for it', async () => {
  const { context, amend, sent, ran, lines } = await fakeCluster({ servers: 3, agents: 0 })
  await runPhases(clusterPhases, context)
  const [first] = (await context.nodes()).servers
  let unit = 'inactive'
  let looksLeft = 2
  // Its etcd and API server are static pods and keep running; the unit needs a moment to start.
  amend('await-server', ({ machine }) => {
    if (unit === 'activating' && looksLeft-- === 0) unit = 'active'
    return machine.instanceId === first?.instanceId && { unit }
  })
  amend('start-server', () => {
    unit = 'activating'
    return { started: true }
  })
  sent.length = 0
  await runPhases(clusterPhases, context)
  expect(ran(/^(start|join)-/)).toEqual([`start-server ${first?.instanceId}`])
  expect(unit).toBe('active')
  expect(lines.join('\n')).toMatch(
    /warning .*rke2-server was down on pr-42-server-1 while its etcd and API server kept running, and has been restarted/,
  )
})

test('a voter whose rke2-server keeps failing has not joined: the step waits for it, and fails as long as it fails', async () => {
  const { context, amend, sent, ran, lines } = await fakeCluster({ servers: 3, agents: 0 })
  await runPhases(clusterPhases, context)
  const { servers } = await context.nodes()
  const second = servers[1]?.instanceId
  amend('await-server', ({ machine }) => machine.instanceId === second && { unit: 'activating', restarts: 4 })
  await expect(runPhases([joinServers], context)).rejects.toFailWith(
    'node-failed',
    /^pr-42-server-2 can’t join: RKE2 keeps exiting/,
  )
  amend('join-server', () => amend('await-server', () => ({})))
  sent.length = 0
  await runPhases([joinServers], context)
  expect(ran(/^(start|join)-/)).toEqual([`join-server ${second}`])
  expect(lines.join('\n')).toContain('pr-42-server-2 is a voter, its API is ready')
})

test('an empty first server starts no second cluster while the others still have the data of the first', async () => {
  const { context, contextOf, fleet, scripts, amend, sent, ran, lines } = await fakeCluster({
    servers: 3,
    agents: 0,
  })
  await runPhases(clusterPhases, context)
  const { servers } = await context.nodes()
  const [empty, stopped, booting] = servers.map(({ instanceId }) => instanceId)
  const stopAll = () => Object.values(fleet.machines).map(stopRke2)
  stopAll()
  Object.assign(fleet.machines[empty].disk, { member: undefined, datastore: undefined })
  await deleteParameters(context.aws.ssm, ['/rke2-action/pr-42/kubeconfig'])
  fleet.machines[stopped].disk.published = undefined
  amend(
    'await-server',
    ({ machine }) => machine.instanceId === booting && !machine.rke2 && { unit: 'activating' },
  )
  sent.length = 0
  await runPhases([bootstrapFirstServer], context)
  expect(ran(/^(start|join)-/)).toEqual([`start-server ${stopped}`, `start-server ${booting}`])
  expect(ran()).toContain(`publish-kubeconfig ${stopped}`)
  expect(lines.join('\n')).toContain(
    'the data of an existing cluster is on pr-42-server-2, pr-42-server-3, and',
  )
  // When only data is left, the user must decide.
  scripts['start-server'] = () => ({ started: true })
  stopAll()
  const failure = runPhases([bootstrapFirstServer], contextOf({ timeout: 2 }))
  await expect(failure).rejects.toFailWith('cluster-not-recovered', /^pr-42-server-2 .* 2 s/)
  await expect(failure).rejects.toMatchObject({
    hint: expect.stringContaining('is still on pr-42-server-2, pr-42-server-3. Run verify-ha'),
  })
})

test('install-cilium before the first server has started says that no API is ready', async () => {
  const { context } = await fakeCluster({ servers: 1, agents: 0, balancer: 'none' })
  await provisionNodes.run(context)
  await expect(installCilium.run(context)).rejects.toFailWith('no-ready-server')
})

const created = (calls: ReadonlyMap<string, number>) =>
  [...calls.keys()].filter((operation) => /^(Create|Run|Put|Authorize)/.test(operation))

test('a server that keeps failing is reported with the cause and its log', async () => {
  const { context, scripts, amend } = await fakeCluster()
  const says = 'level=fatal msg="failed to bootstrap cluster data: not authorized"'
  scripts['join-server'] = () => ({ started: true })
  amend('await-server', ({ machine }) => !machine.rke2 && { unit: 'activating', restarts: 4, tail: says })
  const failure = await runPhases(clusterPhases, context).catch((error: unknown) => error)
  expect(failure).toFailWith(
    'node-failed',
    /^pr-42-server-2, pr-42-server-3 can’t join: the token is wrong\n {4}level=fatal/,
    'token parameter',
  )
})

test('a replaced agent joins after the former Node of its name is deleted; other Nodes are kept', async () => {
  const { context, fleet, amend, sent, lines } = await fakeCluster({ servers: 1, agents: 3 })
  await runPhases(clusterPhases, context)
  const [gone, stopped, refused] = (await context.nodes()).agents
  await terminateInstances(context.aws.ec2, [gone?.instanceId ?? ''])
  // One agent was stopped, one was rejected in an earlier run, and the new one has not started.
  const rejected = "Node password rejected, duplicate hostname or contents of '/etc/rancher/node/password'"
  stopRke2(fleet.machines[stopped.instanceId])
  stopRke2(fleet.machines[refused.instanceId])
  const status = { unit: 'activating', joined: false, tail: rejected }
  amend('await-agent', ({ machine }) => machine.instanceId === refused.instanceId && !machine.rke2 && status)
  sent.length = 0
  await runPhases(clusterPhases, context)
  const changes = sent.filter(({ name }) => /delete-nodes|join-agent/.test(name))
  expect(changes.map(({ name }) => name)).toEqual(['delete-nodes', ...Array(3).fill('join-agent')])
  expect(changes[0].settings['NAMES']).toBe('pr-42-agent-1 pr-42-agent-3')
  expect(lines.join('\n')).toContain('deleted the Nodes of former machines: pr-42-agent-1')
})

test('the number of SSM calls grows with batches of 50, not with nodes', async () => {
  const callsFor = async (agents: number) => {
    const { context, calls } = await fakeCluster({ servers: 1, agents })
    await runPhases(clusterPhases, context)
    expect((await context.nodes()).agents.at(-1)?.name).toBe(`pr-42-agent-${agents}`)
    return calls.get('SendCommand') ?? 0
  }
  const [few, oneBatch, twoBatches] = [await callsFor(10), await callsFor(49), await callsFor(99)]
  expect(oneBatch).toBe(few)
  // Ready, probe, install, join, probe again and label: one more batch each.
  expect(twoBatches - oneBatch).toBeLessThanOrEqual(8)
})
