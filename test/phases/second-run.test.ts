import { gzipSync } from 'node:zlib'
import { TerminateInstancesCommand } from '@aws-sdk/client-ec2'
import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import type { Context } from '../../src/context/context.ts'
import { runPhases } from '../../src/context/phase.ts'
import { withStoredSettings } from '../../src/context/resolve-settings.ts'
import { ciliumValues, helmChartConfig } from '../../src/decisions/cilium/cilium-values.ts'
import { names } from '../../src/decisions/state/names.ts'
import { planCluster } from '../../src/operations/plan/plan-cluster.ts'
import { headlineOf } from '../../src/operations/plan/plan-markdown.ts'
import { clusterPhases } from '../../src/phases/cluster.ts'
import { provisionNodes } from '../../src/phases/provision-nodes.ts'
import { deleteParameters, ensureSecret, tagParameter } from '../../src/platform/aws/parameters.ts'
import { earlierTags } from '../compat/earlier-tags.ts'
import { recordedCluster } from './recorded-cluster.ts'

const HOUR = 3600

/** A cluster, and a function that runs the same action again with other settings. */
async function setUp(settings: Record<string, unknown>) {
  const cluster = await recordedCluster()
  const { machines, world, lines, nextRun } = cluster
  const moved: string[] = []
  machines.answers['move-expiry'] = ({ instanceId }) => {
    moved.push(instanceId)
    return { exitCode: 0, stdout: '{"moved":true}\n' }
  }
  const run = async (more: Record<string, unknown> = {}) => {
    lines.length = moved.length = 0
    await provisionNodes.run(await nextRun(more))
    return {
      moved: moved.length,
      said: lines.filter((line) => /^(notice|warning)/.test(line)).join('\n'),
      // In seconds from now, all that carry one.
      ends: [...world.instances.keys()].map(
        (id) => (Date.parse(world.tags.get(id)?.['rke2-action:expires-at'] ?? '') - Date.now()) / 1000,
      ),
    }
  }
  await run(settings)
  return { ...cluster, run }
}

test('a ttl moves the expiry, in tags and on the machines; settings that are not applied are reported', async () => {
  const { run } = await setUp({ servers: 1, agents: 1, 'volume-size': 40 })
  expect(await run()).toMatchObject({ moved: 0, said: '' })
  const second = await run({ ttl: 2 * HOUR, 'volume-size': 50 })
  expect(second.moved).toBe(2)
  for (const end of second.ends) expect(Math.abs(end - 2 * HOUR)).toBeLessThan(300)
  expect(second.said).toMatch(/warning .*not applied:\n {2}volume-size: existing machines are not changed/)
  expect(second.said).toMatch(
    /warning .*pr-42 was due to expire at 20.*. With the new ttl, it expires earlier, at 20/,
  )
  expect(await run()).toMatchObject({ moved: 0, said: '' })
})

test('what a run does not set stays: new machines are like the others', async () => {
  const small = {
    servers: 1,
    agents: 1,
    'agent-instance-type': ['m6i.large'],
    balancer: 'none',
    'volume-size': 40,
  }
  const { run, nextRun, world } = await setUp({ ...small, hubble: false, 'agent-labels': ['a=b'] })
  expect(await run({ agents: 2 })).toMatchObject({ said: '' })
  expect([...world.instances.values()].map(({ type }) => type)).toEqual([
    't3.large',
    'm6i.large',
    'm6i.large',
  ])
  expect([...world.volumes.values()].map(({ sizeGib }) => sizeGib)).toEqual([40, 40, 40])
  expect(world.loadBalancers.size).toBe(0)
  expect((await nextRun()).spec).toMatchObject({ agents: 2, hubble: false, agentLabels: ['a=b'] })
})

test('a run names the values of Cilium that it changes', async () => {
  const { nextRun, machines, lines } = await setUp({ servers: 1, agents: 1, hubble: false, wireguard: false })
  machines.answers['cilium-config'] = () => ({ exitCode: 0, stdout: '{"changed":true}\n' })
  const context = await nextRun({ wireguard: true })
  expect(context.spec.hubble).toBe(false)
  expect(headlineOf(await planCluster(context))).toMatch(
    /^this would add 1 resource to pr-42, and would change Cilium on all nodes: encryption\.enabled, encryption\.type$/,
  )
  await runPhases(clusterPhases, context)
  expect(lines.join('\n')).toMatch(/new Cilium values applied: encryption\.enabled, encryption\.type/)
})

/** Makes the cluster look like one of release 0.1.0. */
async function makeEarlier({ aws }: Context) {
  await deleteParameters(aws.ssm, ['/rke2-action/settings.pr-42/1'])
  await tagParameter(aws.ssm, '/rke2-action/pr-42/token', earlierTags)
}

test('a cluster of an earlier release keeps what was not in its tags', async () => {
  const { run, nextRun, context, machines } = await setUp({
    servers: 1,
    agents: 1,
    hubble: false,
    wireguard: false,
  })
  const values = ciliumValues({
    hubble: false,
    wireguard: false,
    servers: 1,
    agents: 1,
    ciliumValues: { MTU: 1400 },
  })
  const packed = gzipSync(parse(helmChartConfig(values)).spec.valuesContent).toString('base64')
  machines.answers['cilium-values'] = () => ({ exitCode: 0, stdout: `${JSON.stringify({ packed })}\n` })
  await makeEarlier(context)
  expect((await nextRun()).spec).toMatchObject({
    servers: 1,
    agents: 1,
    hubble: false,
    wireguard: false,
    ciliumValues: { MTU: 1400 },
    balancer: 'nlb',
  })
  expect(await run()).toMatchObject({ moved: 0, said: '' })
  const { said } = await run({ 'volume-size': 50 })
  expect(said).toMatch(/not applied:\n {2}volume-size/)
})

test('a run that failed before there were machines decides nothing for the next one', async () => {
  const { nextRun, context, world } = await recordedCluster({}, (newWorld, handlers) => {
    newWorld.isNewAccount = true
    return handlers
  })
  await expect(provisionNodes.run(await nextRun({ servers: 1, agents: 0, ttl: 2 * HOUR }))).rejects.toThrow()
  expect((await context.nodes()).servers).toEqual([])
  const next = await nextRun({
    servers: 1,
    agents: 0,
    balancer: 'none',
    'server-instance-type': ['m7i-flex.large'],
  })
  expect(next.spec).toMatchObject({ balancer: 'none', ttl: 4 * HOUR })
  expect(world.loadBalancers.size).toBe(0)
})

test('the version is read from the servers, and new machines get it', async () => {
  const { nextRun, run, machines } = await setUp({ servers: 1, agents: 0 })
  machines.answers['server-versions'] = () => ({
    exitCode: 0,
    stdout: '{"pr-42-server-1":"v1.36.3+rke2r1"}\n',
  })
  expect(await run({ agents: 1, 'rke2-version': 'v1.36' })).toMatchObject({ said: '' })
  const { servers, agents } = await (await nextRun()).nodes()
  expect([...servers, ...agents].map(({ rke2Version }) => rke2Version)).toEqual([
    'v1.36.3+rke2r1',
    'v1.36.3+rke2r1',
  ])
})

test('a verification expects what the cluster was made with', async () => {
  const { run, contextOf } = await setUp({ servers: 1, agents: 0, wireguard: false })
  await run({ agents: 1 })
  const expected = (chosen = {}) => withStoredSettings(contextOf(), { chosen, names: [] })
  // Its only server had no taints, as it was to run the workloads.
  expect((await expected()).spec).toMatchObject({ serverTaints: [], wireguard: false })
  expect((await expected({ wireguard: true })).spec.wireguard).toBe(true)
})

test('an agent whose Node was deleted registers again', async () => {
  const { context, machines, lines } = await recordedCluster({ servers: 1, agents: 2 })
  const deleted = ['pr-42-agent-2']
  machines.answers['label-nodes'] = () => ({
    exitCode: 0,
    stdout: `${JSON.stringify({ missing: '', absent: deleted })}\n`,
  })
  machines.answers['register-again'] = () => {
    deleted.length = 0
    return { exitCode: 0, stdout: '{"restarted":true}\n' }
  }
  await runPhases(clusterPhases, context)
  expect(machines.ran.filter((line) => line.startsWith('register-again'))).toHaveLength(1)
  expect(lines.join('\n')).toMatch(/warning .*pr-42-agent-2: the Node was deleted/)
})

test('with most servers terminated, no machine is launched that could not join', async () => {
  const { context, nextRun, machines, world } = await recordedCluster({ servers: 3, agents: 0 })
  await runPhases(clusterPhases, context)
  const kubeconfig = { name: names.kubeconfig('pr-42'), value: 'kubeconfig', description: '', tags: {} }
  await ensureSecret(context.aws.ssm, kubeconfig)
  const { servers } = await context.nodes()
  const members = servers.map(({ name, privateIp }) => ({
    id: '1',
    name,
    address: privateIp,
    learner: false,
  }))
  const alone = {
    name: '',
    unit: 'active',
    restarts: 0,
    etcd: false,
    readyz: false,
    voter: false,
    data: true,
  }
  machines.answers['await-server'] = () => ({
    exitCode: 0,
    stdout: `${JSON.stringify({ ...alone, tail: '', members })}\n`,
  })
  const InstanceIds = servers.slice(1).map(({ instanceId }) => instanceId)
  await context.aws.ec2.send(new TerminateInstancesCommand({ InstanceIds }))
  await expect(provisionNodes.run(await nextRun())).rejects.toMatchObject({
    message: expect.stringMatching(/^most of the 3 etcd members have no machine/),
    hint: expect.stringMatching(/^Nothing was launched\. Run recover/),
  })
  expect(world.instances.size).toBe(3)
})
