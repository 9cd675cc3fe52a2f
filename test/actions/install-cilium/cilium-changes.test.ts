import { gzipSync } from 'node:zlib'
import { describe, expect, test } from '@jest/globals'
import { checkCilium } from '../../../src/actions/install-cilium/check-cilium.ts'
import { installCilium } from '../../../src/actions/install-cilium/install-cilium.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { fixedValueFaults } from '../../../src/decisions/cilium/cilium-changes.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { storeSettings } from '../../../src/settings/store-settings.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { ciliumValuesOf } from '../../simulator/nodes/start-scripts.ts'

async function running(settings = {}) {
  const cluster = await fakeCluster()
  const context = await cluster.nextRun({ servers: 1, agents: 1, timeout: 600, ...settings })
  await runPhases(clusterPhases, context)
  const values = () => ciliumValuesOf(Object.values(cluster.fleet.datastores)[0].ciliumManifest)
  return { ...cluster, context, values, log: () => cluster.lines.join('\n') }
}

const isAgent = ({ machine }) => machine.disk.unit === 'agent'
const NO_TUNNEL = {
  endpoint: 'without its tunnel',
  error: 'Failed to initialize datapath: setting up device cilium_vxlan: address already in use',
}

describe('the datapath', () => {
  test('an agent without one is red, with the device that has its port', async () => {
    const { context, amend, ran } = await running()
    amend(
      'cilium-agent',
      (on) => isAgent(on) && { ...NO_TUNNEL, tunnels: [{ device: 'flannel.1', port: 8472 }] },
    )
    await expect(checkCilium(context, true)).rejects.toFailWith(
      'cilium-datapath-missing',
      /^Cilium has no datapath on pr-42-agent-1.*flannel\.1 has UDP port 8472/,
    )
    expect(ran(/^replace-cilium-agents/)).toEqual([])
  })

  test.each([
    ['works', 1, undefined],
    ['fails again', 2, 'cilium-datapath-missing'],
  ])('once that has gone, the agent is restarted once, and %s', async (_, needed, code) => {
    const { context, amend, ran } = await running()
    amend('cilium-agent', (on) => isAgent(on) && ran(/^replace-cilium-agents/).length < needed && NO_TUNNEL)
    expect((await checkCilium(context, false).catch((error) => error))?.code).toBe(code)
    expect(ran(/^replace-cilium-agents/)).toHaveLength(1)
  })

  test('one that is slow to load is waited for', async () => {
    const { context, amend, ran } = await running()
    amend('cilium-agent', () => ran(/^cilium-agent/).length < 12 && { endpoint: 'regenerating' })
    await checkCilium(context, true)
    expect(ran(/^cilium-agent/).length).toBeGreaterThanOrEqual(12)
  })

  test.each([
    [
      'keeps crashing after it was ready is red at once',
      'failed to compile bpf_sock.c',
      /crashing.*bpf_sock/s,
    ],
    ['has only timed out is waited for', 'context deadline exceeded', /^undefined$/],
  ])('an agent that %s', async (_, why, message) => {
    const { context, amend, ran } = await running()
    const crashing = { name: 'cilium', release: 'rke2-cilium', node: 'pr-42-agent-1', state: 'crashing', why }
    const trouble = { ...crashing, isConfigured: false, isDown: false, runs: 3, age: 40, seconds: 5 }
    amend(
      'cilium-agent',
      (on) => isAgent(on) && ran(/^cilium-agent/).length < 9 && { endpoint: 'without an agent' },
    )
    amend('check-components', () => ({ troubles: [trouble] }))
    expect(String(await checkCilium(context, true).catch((error) => error))).toMatch(message)
  })

  const SILENT = { endpoint: null }

  test('a node that doesn’t answer is red', async () => {
    const { context, amend } = await running()
    amend('cilium-agent', (on) => isAgent(on) && SILENT)
    await expect(checkCilium(context, true)).rejects.toFailWith('cilium-unchecked', /^pr-42-agent-1 did not/)
  })

  test('a node that misses one probe is asked again', async () => {
    const { context, amend, ran, log } = await running()
    amend('cilium-agent', (on) => isAgent(on) && ran(/^cilium-agent/).length <= 2 && SILENT)
    await checkCilium(context, true)
    expect(ran(/^cilium-agent/)).toHaveLength(3)
    expect(log()).not.toContain('did not answer')
  })

  test('at the edge an agent may be silent, but no server', async () => {
    const { context, amend, log } = await running({ network: 'edge' })
    amend('cilium-agent', (on) => isAgent(on) && SILENT)
    await checkCilium(context, true)
    expect(log()).toMatch(/^warning .*pr-42-agent-1 did not answer, so it is not known/m)
    amend('cilium-agent', () => SILENT)
    await expect(checkCilium(context, true)).rejects.toFailWith('cilium-unchecked', /^pr-42-server-1 did not/)
  })

  test.each([
    ['lan', '0', 'cilium-unchecked'],
    ['edge', '1', undefined],
  ])('with network: %s, the rollout does without %s offline agents', async (network, offline, code) => {
    const { context } = await running({ network })
    const { servers, agents } = await context.nodes()
    const asked = []
    const own = {
      ...context,
      nodes: async () => ({ servers, agents: agents.map((node) => ({ ...node, state: 'stopped' })) }),
      runner: {
        run(script, ...rest) {
          if (script.name === 'cilium-rollout') asked.push(script.settings.OFFLINE)
          return context.runner.run(script, ...rest)
        },
      },
    }
    await installCilium.run(own)
    expect(asked).toEqual([offline])
    expect((await checkCilium(own, false).catch((error) => error))?.code).toBe(code)
  })

  test.each([
    ['real', [], 'cilium-unchecked'],
    ['simulated', ['Cilium'], undefined],
  ])('a node without an agent of a %s Cilium', async (_, standIns, code) => {
    const { context, amend } = await running()
    amend('cilium-agent', (on) => isAgent(on) && { endpoint: '', digest: '' })
    const own = { ...context, aws: { ...context.aws, standIns: () => standIns } }
    expect((await checkCilium(own, true).catch((error) => error))?.code).toBe(code)
  })

  test('a config of another CNI is red with its name, and no agent is restarted', async () => {
    const { context, amend, ran } = await running()
    const cni = { kind: 'foreign', file: '/etc/cni/net.d/00-canal.conflist', plugin: 'calico' }
    amend('cilium-agent', (on) => isAgent(on) && { cni })
    await expect(checkCilium(context, true)).rejects.toFailWith(
      'pod-network-missing',
      /^pods on pr-42-agent-1 .*00-canal\.conflist/,
    )
    expect(ran(/^replace-cilium-agents/)).toEqual([])
  })

  test('a lost plugin is installed again by a restart of the agent', async () => {
    const { context, amend, ran } = await running()
    const cni = { kind: 'no-program', file: '/etc/cni/net.d/05-cilium.conflist', plugin: 'cilium-cni' }
    amend('cilium-agent', (on) => isAgent(on) && !ran(/^replace-cilium-agents/).length && { cni })
    await checkCilium(context, true)
    expect(ran(/^replace-cilium-agents/)).toHaveLength(1)
  })

  test('servers that are too busy for one probe are waited for', async () => {
    const { context, amend, ran } = await running({ servers: 3 })
    const before = ran(/^await-server/).length
    amend('await-server', () => ran(/^await-server/).length <= before + 3 && { voter: false })
    await checkCilium(context, true)
    expect(ran(/^cilium-agent/)).toHaveLength(4)
  })
})

describe('drift', () => {
  test('an edit of cilium-config is named with the agents that run it, and stays', async () => {
    const { context, amend, ran } = await running()
    amend('cilium-drift', () => ({ edits: [{ key: 'tunnel-port', actual: '8473' }], count: 1 }))
    amend('cilium-agent', (on) => isAgent(on) && { digest: 'edited' })
    await expect(checkCilium(context, false)).rejects.toFailWith(
      'cilium-drifted',
      'tunnel-port is "8473"',
      'The agents differ: Cilium runs with the edit on pr-42-agent-1',
    )
    expect(ran(/^restart-cilium/)).toEqual([])
  })

  test('a comparison that can’t be made is a warning', async () => {
    const { context, amend, log } = await running()
    amend('cilium-drift', () => ({ digest: undefined, unknown: 'the Helm release is failed' }))
    await checkCilium({ ...context, aws: { ...context.aws, standIns: () => [] } }, false)
    expect(log()).toMatch(
      /^warning .*not known whether cilium-config was edited: the Helm release is failed/m,
    )
  })

  test('an edit of the HelmChartConfig is named', async () => {
    const { context, amend, values } = await running()
    amend('cilium-values', () => ({ packed: gzipSync(`${values()}tunnelPort: 8473\n`).toString('base64') }))
    await expect(checkCilium(context, false)).rejects.toFailWith(
      'cilium-drifted',
      /HelmChartConfig: tunnelPort$/m,
    )
  })

  test.each([
    ['has missed a change is restarted', 'earlier', 1],
    ['has settings of its own is left alone', '', 0],
  ])('an agent that %s', async (_, digest, restarts) => {
    const { context, amend, ran } = await running()
    amend('cilium-agent', (on) => isAgent(on) && !ran(/^restart-cilium/).length && { digest })
    await checkCilium(context, false)
    expect(ran(/^restart-cilium/)).toHaveLength(restarts)
  })
})

describe('new values', () => {
  const BAD = { 'cilium-values': { extraArgs: ['--typo'] }, timeout: 600 }
  async function change(script: string, whileNew: () => object) {
    const cluster = await running({ 'cilium-values': { debug: { enabled: true } } })
    const before = cluster.values()
    cluster.amend(script, () => cluster.values().includes('--typo') && whileNew())
    const context = await cluster.nextRun(BAD)
    const error = await runPhases([storeSettings, installCilium], context).catch((thrown) => thrown)
    return { ...cluster, before, error }
  }
  let runs = 0

  test.each([
    [
      'agents that crash',
      'cilium-rollout',
      () => ({
        done: false,
        crashes: [{ name: 'cilium', id: 'a', runs: ++runs, reason: 'unknown flag: --typo' }],
      }),
      'unknown flag: --typo',
    ],
    [
      'agents that never get ready',
      'cilium-rollout',
      () => ({ done: false, stuckSeconds: 120 }),
      'no ready agent',
    ],
    [
      'a refusal of Helm',
      'cilium-rollout',
      () => ({ done: false, helmError: 'Error: is invalid' }),
      'is invalid',
    ],
    ['a datapath that fails', 'cilium-agent', () => NO_TUNNEL, 'no datapath'],
  ])('are taken back after %s, and are not stored', async (_, script, whileNew, cause) => {
    const { error, values, before, nextRun } = await change(script, whileNew)
    expect(error.errors[0]).toMatchObject({ message: expect.stringContaining(cause), concerns: [] })
    expect(error.errors[0].hint).not.toContain('rke2-config')
    expect(error).toFailWith('settings-rolled-back', 'extraArgs', 'earlier ones again')
    expect(values()).toBe(before)
    expect((await nextRun()).spec.ciliumValues).toEqual({ debug: { enabled: true } })
  })

  test.each([
    ['is only slow', {}],
    ['meets a busy API', { helmError: 'Error: UPGRADE FAILED: context deadline exceeded' }],
  ])('stay if their rollout %s', async (_, status) => {
    const { error, values } = await change('cilium-rollout', () => ({ done: false, ...status }))
    expect(error).toFailWith('node-failed', 'did not roll out within 600 s')
    expect(values()).toContain('--typo')
  })

  const pool = (...ranges: string[]) => ({
    ipam: { mode: 'cluster-pool', operator: { clusterPoolIPv4PodCIDRList: ranges } },
  })

  test('that a running cluster can’t follow are refused, and a new cluster takes them', async () => {
    const { nextRun } = await running()
    await expect(nextRun({ 'cilium-values': pool('10.60.0.0/16') })).rejects.toThrow(
      /"ipam.mode" can’t change.*new cluster/,
    )
    expect((await running({ 'cilium-values': pool('10.60.0.0/16') })).values()).toContain('10.60.0.0/16')
  })

  test.each([
    ['another pool', pool('10.60.0.0/16'), pool('10.61.0.0/16'), 1],
    ['one more pool', pool('10.60.0.0/16'), pool('10.60.0.0/16', '10.61.0.0/16'), 0],
    ['a value that is left out again', pool('10.60.0.0/16'), {}, 1],
    ['another kind of device', {}, { bpf: { datapathMode: 'netkit' } }, 1],
    ['the defaults, spelled out', {}, { ipam: { mode: 'kubernetes' }, bpf: { datapathMode: 'veth' } }, 0],
    ['a pool that its mode doesn’t use', {}, { ipam: { operator: { clusterPoolIPv4MaskSize: 25 } } }, 0],
  ])('%s', (_, before, after, faults) => {
    expect(fixedValueFaults(before, after)).toHaveLength(faults)
  })
})
