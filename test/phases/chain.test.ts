import { expect, test } from '@jest/globals'
import type { Context } from '../../src/context/context.ts'
import { runPhases } from '../../src/context/phase.ts'
import { bootstrapFirstServer } from '../../src/phases/bootstrap-first-server.ts'
import { clusterPhases } from '../../src/phases/cluster.ts'
import { installCilium } from '../../src/phases/install-cilium.ts'
import { joinServers } from '../../src/phases/join-servers.ts'
import { provisionNodes } from '../../src/phases/provision-nodes.ts'
import { teardown } from '../../src/phases/teardown.ts'
import { cutPower } from '../../src/platform/aws/instance-power.ts'
import { terminateInstances } from '../../src/platform/aws/instances.ts'
import { reason } from './named.ts'
import { recordedCluster } from './recorded-cluster.ts'

/** The variable NAMES of a script, which is sent in Base64. */
function namesIn(commands: readonly string[]): string[] {
  const text = Buffer.from(/printf %s (\S+)/.exec(commands.join(' '))?.[1] ?? '', 'base64').toString()
  return /^export NAMES='([^']*)'/m.exec(text)?.[1]?.split(' ') ?? []
}

const teardownOf = ({ aws, clock, log, signal, spec }: Context) =>
  teardown({ cluster: spec.clusterName, aws, clock, log, signal, reason, timeout: 20 })

test('creates and deletes three servers and three agents through the AWS APIs', async () => {
  const { context, machines, lines } = await recordedCluster()
  await runPhases(clusterPhases, context)
  const { servers, agents } = await context.nodes()
  expect([...servers, ...agents].map((node) => node.name)).toEqual([
    'pr-42-server-1',
    'pr-42-server-2',
    'pr-42-server-3',
    'pr-42-agent-1',
    'pr-42-agent-2',
    'pr-42-agent-3',
  ])
  expect(new Set(servers.map((node) => node.zone)).size).toBe(3)
  expect(machines.ran.filter((line) => line.startsWith('start-first-server'))).toEqual([
    `start-first-server ${servers[0]?.instanceId}`,
  ])
  expect(machines.ran.filter((line) => line.startsWith('join-server'))).toHaveLength(2)
  expect(machines.ran.filter((line) => line.startsWith('join-agent'))).toHaveLength(3)
  const { residue } = await teardownOf(context)
  expect(Object.values(residue).flat()).toEqual([])
  expect(lines.join('\n')).toContain('nothing is left: 0 instances, 0 load balancers')
})

const STARTS = /^(start|join)-/

/** Recorded machines whose first server is ready only after `count` of them have been started. */
async function slowFirstServer(count: number, settings: Record<string, unknown> = {}) {
  const recorded = await recordedCluster(settings)
  const { machines } = recorded
  machines.answers['await-server'] = ({ instanceId }) => {
    const isStarted = machines.started.has(instanceId)
    const up = isStarted && machines.started.size >= count
    const unit = up ? 'active' : isStarted ? 'activating' : 'inactive'
    const state = { etcd: up, readyz: up, voter: up, data: up, restarts: 0 }
    return { exitCode: 0, stdout: JSON.stringify({ name: 'x', unit, ...state, tail: '', members: [] }) }
  }
  return recorded
}

test('the other servers and the agents start while the first server starts', async () => {
  const { context, machines } = await slowFirstServer(6)
  await runPhases(clusterPhases, context)
  expect(machines.ran.filter((line) => STARTS.test(line))).toHaveLength(6)
})

test('join: serial starts only the agents together with the first server', async () => {
  const { context, machines } = await slowFirstServer(4, { join: 'serial' })
  await runPhases(clusterPhases, context)
  const started = machines.ran.filter((line) => STARTS.test(line)).map((line) => line.split(' ')[0])
  expect(started.slice(-2)).toEqual(['join-server', 'join-server'])
  expect(started).toHaveLength(6)
})

test('when another node can’t start, the first server is not waited for', async () => {
  const { context, machines } = await slowFirstServer(6)
  machines.answers['join-agent'] = () => ({ exitCode: 1, stdout: 'cannot read parameter' })
  const { errors } = await runPhases(clusterPhases, context).catch((error) => error)
  expect(String(errors)).toContain('pr-42-agent-1 failed')
  expect(machines.ran.join()).not.toContain('publish-kubeconfig')
})

test('a second run changes nothing', async () => {
  const { calls, context, machines } = await recordedCluster()
  await runPhases(clusterPhases, context)
  const before = (await context.nodes()).servers.map((node) => node.instanceId)
  machines.ran.length = 0
  calls.clear()
  await runPhases(clusterPhases, context)
  expect(created(calls)).toEqual([])
  expect((await context.nodes()).servers.map((node) => node.instanceId)).toEqual(before)
  expect(machines.ran.filter((line) => /^(start|join)-/.test(line))).toEqual([])
})

test('a run on an existing cluster says that it does not apply manifests', async () => {
  const { context, contextOf, lines } = await recordedCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes, bootstrapFirstServer], context)
  expect(lines.join('\n')).not.toContain('manifests')
  await runPhases(
    [bootstrapFirstServer],
    contextOf({ manifests: 'kind: Namespace\napiVersion: v1\nmetadata: { name: a }' }),
  )
  expect(lines.join('\n')).toContain('manifests are only applied when a cluster is created')
})

test('starts a stopped machine', async () => {
  const { context, lines } = await recordedCluster({ servers: 3, agents: 0 })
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
  const { context, machines, lines } = await recordedCluster({ servers: 3, agents: 0 })
  await runPhases(clusterPhases, context)
  const [first] = (await context.nodes()).servers
  let unit = 'inactive'
  let looksLeft = 2
  // Its etcd and API server are static pods and keep running; the unit needs a moment to start.
  const serverStatus = {
    name: 'x',
    restarts: 0,
    etcd: true,
    readyz: true,
    voter: true,
    data: true,
    tail: '',
    members: [],
  }
  machines.answers['await-server'] = ({ instanceId }) => {
    if (unit === 'activating' && looksLeft-- === 0) unit = 'active'
    const status = { ...serverStatus, unit: instanceId === first?.instanceId ? unit : 'active' }
    return { exitCode: 0, stdout: JSON.stringify(status) }
  }
  machines.answers['start-server'] = () => {
    unit = 'activating'
    return { exitCode: 0, stdout: '{"started":true}' }
  }
  machines.ran.length = 0
  await runPhases(clusterPhases, context)
  expect(machines.ran.filter((line) => /^(start|join)-/.test(line))).toEqual([
    `start-server ${first?.instanceId}`,
  ])
  expect(unit).toBe('active')
  expect(lines.join('\n')).toMatch(
    /warning .*rke2-server was down on pr-42-server-1 while its etcd and API server kept running, and has been restarted/,
  )
})

test('a voter whose rke2-server keeps failing has not joined: the step waits for it, and fails as long as it fails', async () => {
  const { context, machines, lines } = await recordedCluster({ servers: 3, agents: 0 })
  await runPhases(clusterPhases, context)
  const { servers } = await context.nodes()
  const members = servers.map(({ name, privateIp }, at) => ({
    id: `${at}`,
    name: `${name}-993d8281`,
    address: privateIp,
    learner: false,
  }))
  const second = servers[1]?.instanceId
  let mended = false
  machines.answers['await-server'] = ({ instanceId }) => {
    const failing = instanceId === second && !mended
    const unit = failing ? { unit: 'activating', restarts: 4 } : { unit: 'active', restarts: 0 }
    const serverStatus = {
      ...unit,
      name: 'x',
      etcd: true,
      readyz: true,
      voter: true,
      data: true,
      tail: '',
      members,
    }
    return { exitCode: 0, stdout: JSON.stringify(serverStatus) }
  }
  await expect(runPhases([joinServers], context)).rejects.toThrow(/^pr-42-server-2 keeps failing/)
  machines.answers['join-server'] = () => {
    mended = true
    return { exitCode: 0, stdout: '{"started":true}' }
  }
  machines.ran.length = 0
  await runPhases([joinServers], context)
  expect(machines.ran.filter((line) => /^(start|join)-/.test(line))).toEqual([`join-server ${second}`])
  expect(lines.join('\n')).toContain('pr-42-server-2 is a voter, its API is ready')
})

test('an empty first server starts no second cluster while the others still have the data of the first', async () => {
  const { context, contextOf, machines, lines } = await recordedCluster({ servers: 3, agents: 0 })
  await runPhases([provisionNodes], context)
  const { servers } = await context.nodes()
  const [empty, stopped, booting] = servers.map(({ instanceId }) => instanceId)
  const up = new Set<string>()
  machines.answers['await-server'] = ({ instanceId }) => {
    const is = up.has(instanceId)
    const unit = is ? 'active' : instanceId === booting ? 'activating' : 'inactive'
    const data = instanceId !== empty
    const serverStatus = {
      name: 'x',
      unit,
      restarts: 0,
      etcd: is,
      readyz: is,
      voter: is,
      data,
      tail: '',
      members: [],
    }
    return { exitCode: 0, stdout: JSON.stringify(serverStatus) }
  }
  machines.answers['start-server'] = ({ instanceId }) => {
    for (const each of [instanceId, booting ?? '']) up.add(each)
    return { exitCode: 0, stdout: '{"started":true}' }
  }
  machines.ran.length = 0
  await runPhases([bootstrapFirstServer], context)
  expect(machines.ran.filter((line) => /^(start|join)-/.test(line))).toEqual([
    `start-server ${stopped}`,
    `start-server ${booting}`,
  ])
  expect(machines.ran).toContain(`publish-kubeconfig ${stopped}`)
  expect(lines.join('\n')).toContain(
    'the data of an existing cluster is on pr-42-server-2, pr-42-server-3, and',
  )
  // When only data is left, the user must decide.
  machines.answers['start-server'] = () => ({ exitCode: 0, stdout: '{"started":true}' })
  up.clear()
  const failure = runPhases([bootstrapFirstServer], contextOf({ timeout: 2 }))
  await expect(failure).rejects.toThrow(/^pr-42-server-2 has not joined within 2 s/)
  await expect(failure).rejects.toMatchObject({
    hint: expect.stringContaining('is still on pr-42-server-2, pr-42-server-3. Run verify-ha'),
  })
})

test('install-cilium before the first server has started says that no API is ready', async () => {
  const { context } = await recordedCluster({ servers: 1, agents: 0, balancer: 'none' })
  await provisionNodes.run(context)
  await expect(installCilium.run(context)).rejects.toThrow('no server’s API is ready')
})

test('teardown without a cluster succeeds', async () => {
  const { context } = await recordedCluster()
  const { removed, residue } = await teardownOf(context)
  expect([removed, residue].flatMap((kinds) => Object.values(kinds).flat())).toEqual([])
})

const created = (calls: ReadonlyMap<string, number>) =>
  [...calls.keys()].filter((operation) => /^(Create|Run|Put|Authorize)/.test(operation))

test.each([
  [
    'an instance type that does not exist',
    { 'server-instance-type': ['z9.large'] },
    /z9\.large does not exist/,
  ],
  ['a VPC range that pods would use too', { 'cluster-cidr': '172.31.0.0/16' }, /overlaps the VPC/],
  [
    'an image of another architecture',
    { image: 'ami-0a1b2c3d4e5f60001', 'agent-instance-type': ['t4g.large'] },
    /arm64/,
  ],
])('%s is reported before anything is created', async (_, settings, expected) => {
  const { context, calls } = await recordedCluster(settings)
  await expect(runPhases(clusterPhases, context)).rejects.toThrow(expected)
  expect(created(calls)).toEqual([])
})

test('a server that keeps failing is reported with the cause and its log', async () => {
  const { context, machines } = await recordedCluster()
  const says = 'level=fatal msg="failed to bootstrap cluster data: not authorized"'
  machines.answers['join-server'] = () => ({ exitCode: 0, stdout: '{"started":true}' })
  const serverStatus = machines.answers
  serverStatus['await-server'] = ({ instanceId }) => {
    const up = machines.started.has(instanceId)
    const answer = { name: 'x', etcd: up, readyz: up, voter: up, data: up, tail: up ? '' : says, members: [] }
    return {
      exitCode: 0,
      stdout: JSON.stringify({ ...answer, unit: up ? 'active' : 'activating', restarts: 4 }),
    }
  }
  const failure = await runPhases(clusterPhases, context).catch((error: unknown) => error)
  expect(failure).toBeInstanceOf(AggregateError)
  const [first] = (failure as AggregateError).errors as { message: string; hint: string }[]
  expect(first?.message).toMatch(/^pr-42-server-2 keeps failing: the token is wrong\n {4}level=fatal/)
  expect(first?.hint).toMatch(/token parameter/)
})

test('a replaced agent joins after the former Node of its name is deleted; other Nodes are kept', async () => {
  const { context, machines, lines } = await recordedCluster({ servers: 1, agents: 3 })
  await runPhases(clusterPhases, context)
  const [gone, stopped, failing] = (await context.nodes()).agents
  await terminateInstances(context.aws.ec2, [gone?.instanceId ?? ''])
  // One agent was stopped, one was rejected in an earlier run, and the new one has not started.
  const rejected = "Node password rejected, duplicate hostname or contents of '/etc/rancher/node/password'"
  const says: Record<string, object> = {
    [stopped?.instanceId ?? '']: { unit: 'inactive', joined: true, tail: '' },
    [failing?.instanceId ?? '']: { unit: 'activating', joined: false, tail: rejected },
  }
  const joining = new Set<string>()
  machines.answers['await-agent'] = ({ instanceId }) => {
    const status = joining.has(instanceId) ? { unit: 'active', joined: true, tail: '' } : says[instanceId]
    const serverStatus = { unit: 'inactive', joined: false, tail: '', restarts: 0, ...status }
    return { exitCode: 0, stdout: JSON.stringify(serverStatus) }
  }
  machines.answers['join-agent'] = ({ instanceId }) => {
    joining.add(instanceId)
    return { exitCode: 0, stdout: '{"started":true}' }
  }
  const forgotten: string[] = []
  machines.answers['delete-nodes'] = ({ commands }) => {
    expect(joining).toEqual(new Set())
    forgotten.push(...namesIn(commands))
    return { exitCode: 0, stdout: '{"missing":"","deleted":["pr-42-agent-1"]}' }
  }
  await runPhases(clusterPhases, context)
  expect(joining.size).toBe(3)
  expect(forgotten).toEqual(['pr-42-agent-1', 'pr-42-agent-3'])
  expect(lines.join('\n')).toContain('deleted the Nodes of former machines: pr-42-agent-1')
})

test('the number of SSM calls grows with batches of 50, not with nodes', async () => {
  const callsFor = async (agents: number) => {
    const { context, calls } = await recordedCluster({ servers: 1, agents })
    await runPhases(clusterPhases, context)
    expect((await context.nodes()).agents.at(-1)?.name).toBe(`pr-42-agent-${agents}`)
    return calls.get('SendCommand') ?? 0
  }
  const [few, oneBatch, twoBatches] = [await callsFor(10), await callsFor(49), await callsFor(99)]
  expect(oneBatch).toBe(few)
  // Ready, probe, install, join, probe again and label: one more batch each.
  expect(twoBatches - oneBatch).toBeLessThanOrEqual(8)
})
