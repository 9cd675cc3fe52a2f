import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../src/context/phase.ts'
import { planCluster } from '../../src/features/plan/plan-cluster.ts'
import { headlineOf } from '../../src/features/plan/plan-markdown.ts'
import { clusterPhases } from '../../src/operations/run-start.ts'
import { withStoredSettings } from '../../src/settings/settings-to-verify.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

const HOUR = 3600

/** A cluster, and a function that runs the same action again with other settings. */
async function setUp(settings: Record<string, unknown>) {
  const cluster = await fakeCluster()
  const { sent, ran, lines, nextRun } = cluster
  const run = async (more: Record<string, unknown> = {}) => {
    lines.length = sent.length = 0
    await provisionNodes.run(await nextRun(more))
    return {
      moved: ran(/move-expiry/).length,
      said: lines.filter((line) => /^(notice|warning)/.test(line)).join('\n'),
    }
  }
  await run(settings)
  return { ...cluster, run }
}

test('a run names the values of Cilium that it changes', async () => {
  const { nextRun, amend, lines } = await setUp({ servers: 1, agents: 1, hubble: false, wireguard: false })
  amend('cilium-config', () => ({ changed: true }))
  const context = await nextRun({ wireguard: true })
  expect(context.spec.hubble).toBe(false)
  expect(headlineOf(await planCluster(context))).toMatch(
    /^this would add 1 resource to pr-42, and would change Cilium on all nodes: encryption\.enabled, encryption\.type$/,
  )
  await runPhases(clusterPhases, context)
  expect(lines.join('\n')).toMatch(/new Cilium values applied: encryption\.enabled, encryption\.type/)
})

test('a run that failed before there were machines decides nothing for the next one', async () => {
  const { nextRun, context, world } = await fakeCluster({}, (newWorld, handlers) => {
    newWorld.isNewAccount = true
    return handlers
  })
  await expect(provisionNodes.run(await nextRun({ servers: 1, agents: 0, ttl: 2 * HOUR }))).rejects.toThrow(
    'not eligible for Free Tier',
  )
  expect((await context.nodes()).servers).toEqual([])
  const next = await nextRun({
    servers: 1,
    agents: 0,
    balancer: 'none',
    'server-instance-type': ['m7i-flex.large'],
  })
  expect(next.spec.balancer).toBe('none')
  expect(next.spec.ttl).toBeUndefined()
  expect(world.loadBalancers.size).toBe(0)
})

test('the version is read from the servers, and new machines get it', async () => {
  const { nextRun, run, scripts } = await setUp({ servers: 1, agents: 0 })
  scripts['server-versions'] = () => ({ 'pr-42-server-1': 'v1.36.3+rke2r1' })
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
  const { context, amend, ran, lines } = await fakeCluster({ servers: 1, agents: 2 })
  amend('label-nodes', () => !ran(/register-again/).length && { absent: ['pr-42-agent-2'] })
  await runPhases(clusterPhases, context)
  expect(ran(/^register-again/)).toHaveLength(1)
  expect(lines.join('\n')).toMatch(/warning .*pr-42-agent-2: the Node was deleted/)
})
