import { expect, test } from '@jest/globals'
import { loadChecks } from '../../../src/actions/verify-ha/checks/all-checks.ts'
import type { Context } from '../../../src/context/context.ts'
import { withRunningVersions } from '../../../src/context/running-versions.ts'
import type { ClusterNode, Role } from '../../../src/decisions/state/nodes.ts'
import { stoppedBefore } from '../../../src/features/upgrade/describe-stop.ts'
import { prepareUpgrade, type Upgrade, upgradeNodes } from '../../../src/features/upgrade/upgrade-nodes.ts'
import { type RunningNode, upgradePlan } from '../../../src/features/upgrade/upgrade-plan.ts'
import type { NodeAddress, Script } from '../../../src/platform/nodes/node-runner.ts'
import { deferAbort } from '../../../src/runtime/defer-abort.ts'
import { describeError, UserError } from '../../../src/runtime/errors.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { readRequest } from '../../../src/settings/read-request.ts'
import { answersOf, runnerOf } from '../../simulator/nodes/running-nodes.ts'
import { hurriedClock } from '../../simulator/virtual-time.ts'

const [OLD, NEW] = ['v1.35.4+rke2r1', 'v1.36.6+rke2r1']

const machine = (role: Role, index: number) =>
  ({
    name: `a-${role}-${index}`,
    role,
    index,
    state: 'running',
    privateIp: `10.0.${role.length}.${index}`,
    rke2Version: OLD,
  }) as ClusterNode
const servers = [1, 2, 3].map((index) => machine('server', index))
const agents = [1, 2].map((index) => machine('agent', index))

type Answers = Readonly<Record<string, (node: NodeAddress, script: Script<unknown>) => object>>

/** Upgrades a cluster of these machines, in which time passes only while something waits. */
async function upgrade(
  broken: Answers = {},
  signal = new AbortController().signal,
  ofServers = OLD,
  ofAgents = OLD,
) {
  const restarted: string[] = []
  const calls: string[] = []
  const snapshots: string[] = []
  const healthy = answersOf({ servers, agents })
  const runner = runnerOf((script, node) => {
    if (script.name === 'upgrade-rke2') restarted.push(node.name)
    if (script.name === 'save-snapshot') snapshots.push(String(script.settings['NAME']))
    calls.push(`${script.name} ${node.name}`)
    const usual = healthy(script, node)
    const answer = broken[script.name]?.(node, script)
    return answer && 'output' in answer ? new Error(String(answer.output)) : { ...usual, ...answer }
  })
  const deferred = deferAbort(signal)

  const context = {
    spec: readRequest({ 'cluster-name': 'a' }).spec,
    changes: { pending: [], formers: [{}], unknown: [], ordered: [] },
    aws: {},
    runner,
    log: silentLog,
    signal: deferred.signal,
    clock: hurriedClock(0),
    nodes: () => Promise.resolve({ servers, agents }),
    balancer: () => Promise.resolve(undefined),
  } as unknown as Context
  const running: RunningNode[] = [...servers, ...agents].map((node) => ({
    node,
    version: node.role === 'server' ? ofServers : ofAgents,
    leads: node.index === 1,
    restart: ofAgents === NEW,
  }))
  const plan = upgradePlan(running, NEW)
  if ('error' in plan) throw new Error(plan.error)
  const none = { keys: [], values: {} }
  const options: Upgrade = { running, steps: plan.steps, version: NEW, config: { server: none, agent: none } }
  const error = await prepareUpgrade(context, options)
    .then(() => upgradeNodes(context, options, deferred))
    .then(
      () => undefined,
      (thrown) => thrown,
    )
  return { restarted, calls, snapshots, error }
}

test('every node is upgraded, servers first and the leader last of them', async () => {
  const { restarted, calls, error } = await upgrade()
  expect(error).toBeUndefined()
  expect(restarted).toEqual(['a-server-2', 'a-server-3', 'a-server-1', 'a-agent-1', 'a-agent-2'])
  expect(calls.indexOf('hand-over-leadership a-server-1')).toBe(calls.indexOf('upgrade-rke2 a-server-1') - 1)
})

test('an upgrade that continues with the agents saves no second snapshot as the one from before', async () => {
  expect((await upgrade()).calls.join()).toContain('save-snapshot')
  expect((await upgrade({}, undefined, NEW)).calls.join()).not.toContain('save-snapshot')
})

test('the snapshot of the former version survives a restart, and errors name it', async () => {
  const { snapshots } = await upgrade()
  const [before = ''] = snapshots
  expect(snapshots).toHaveLength(servers.length)
  const [restart = ''] = (await upgrade({}, undefined, NEW, NEW)).snapshots
  // RKE2 prunes all that begin with the name: the version comes first, so that rke2r1 does not match rke2r10.
  expect([before, restart]).toEqual(['v1.35.4-rke2r1-before-upgrade', 'v1.36.6-rke2r1-before-upgrade'])
  const broken = { 'upgrade-rke2': () => ({ output: 'no space left on device' }) }
  for (const ofServers of [OLD, NEW])
    expect((await upgrade(broken, undefined, ofServers)).error).toFailWith(
      'upgrade-stopped',
      `snapshot ${before} with RKE2 ${OLD}`,
    )
})

test('the error of a restart says nothing about versions', async () => {
  const broken = { 'upgrade-rke2': only('a-server-3', { output: 'no space' }, { state: 'active' }) }
  const { error } = await upgrade(broken, undefined, NEW, NEW)
  expect(error).toFailWith('upgrade-stopped', /at a-server-3.*a-server-2/)
  expect(describeError(error)).not.toMatch(/downgrade|v1\./)
})

test('a server of several ends its API server before it restarts, and an agent has none', async () => {
  const leaves = []
  await upgrade({
    'upgrade-rke2': (_, { settings }) => {
      leaves.push(settings['LEAVE'])
      return { state: 'activating' }
    },
  })
  expect(leaves).toEqual(['leave', 'leave', 'leave', '', ''])
})

const only = (name: string, broken: object, well: object) => (node: NodeAddress) =>
  node.name === name ? broken : well

test('a server that does not come back stops the upgrade there, and is named with its log', async () => {
  let restarts = 0
  const { restarted, error } = await upgrade({
    'upgrade-rke2': ({ name }) => {
      if (name === 'a-server-3') restarts = 5
      return { state: 'activating' }
    },
    'await-server': ({ name }) =>
      name === 'a-server-3' && restarts
        ? { unit: 'activating', restarts, voter: false, tail: 'Error: unknown flag: --enable-pprof' }
        : {},
  })
  expect(restarted).toEqual(['a-server-2', 'a-server-3'])
  expect(error).toFailWith('node-failed', 'a-server-3', 'unknown flag: --enable-pprof')
  expect(error).toFailWith(
    'upgrade-stopped',
    'at a-server-3',
    `a-server-1, a-agent-1, a-agent-2 run ${OLD}; a-server-2 runs ${NEW}`,
  )
  expect(error).toFailWith('upgrade-stopped', 'again to resume')
})

test('a full disk stops the upgrade before any node restarts', async () => {
  const full = { output: 'curl: (23) Failure writing output to destination\ncannot download rke2.tar.gz' }
  const { restarted, error } = await upgrade({ 'download-rke2': only('a-agent-2', full, { version: NEW }) })
  expect(restarted).toEqual([])
  expect(error).toFailWith('node-failed', /a-agent-2 .*disk is full/)
})

test('a PodDisruptionBudget that blocks stops the upgrade there, and the agent takes pods again', async () => {
  const { restarted, calls, error } = await upgrade({
    'drain-node': () => ({
      missing: 'timeout',
      gone: false,
      waiting: ['shop/web-1 (violates the budget web)'],
      unmanaged: [],
    }),
  })
  expect(restarted).toEqual(['a-server-2', 'a-server-3', 'a-server-1'])
  expect(error).toFailWith('drain-timeout', 'shop/web-1 (violates the budget web)')
  expect(error).toFailWith('upgrade-stopped', 'at a-agent-1')
  expect(calls.at(-1)).toBe('uncordon-nodes a-server-1')
})

test('a Cilium that the upgrade breaks stops it after the first server', async () => {
  const missing = 'Cilium runs on 1 of 5 nodes; cilium-x on a-agent-1: cilium-agent crashed'
  let upgraded = false
  const { restarted, error } = await upgrade({
    'upgrade-rke2': () => {
      upgraded = true
      return { state: 'active' }
    },
    'await-settled': () => ({ missing: upgraded ? missing : '' }),
  })
  expect(restarted).toEqual(['a-server-2'])
  expect(error).toFailWith('timeout', missing)
  expect(error).toFailWith('upgrade-stopped', 'at a-server-2')
})

test('a cancelled upgrade finishes its node, and stops between two', async () => {
  const cancelled = new AbortController()
  const { restarted, error } = await upgrade(
    {
      'upgrade-rke2': () => {
        cancelled.abort(new UserError('Cancelled (SIGINT).'))
        return { state: 'active' }
      },
    },
    cancelled.signal,
  )
  expect(restarted).toEqual(['a-server-2'])
  expect(error).toFailWith('upgrade-cancelled', 'SIGINT', 'a-server-2 runs v1.36')
})

test('a machine that joins again gets the version of the servers, not the one that it was launched with', async () => {
  const launched = (nodes: ClusterNode[]) => nodes.map((node) => ({ ...node, rke2Version: OLD }))
  const context = await withRunningVersions({
    nodes: async () => ({ servers: launched(servers), agents: launched(agents) }),
    runner: { run: async () => [{ ok: true, answer: { 'a-server-2': NEW, 'a-server-3': NEW } }] },
  })
  const found = await context.nodes()
  expect([found.servers[0]?.rke2Version, found.agents[0]?.rke2Version]).toEqual([NEW, NEW])
})

test('a Helm job that starts late holds back the handover and the restart', async () => {
  const missing = 'helm-install-rke2-cilium is running'
  const { restarted, calls, error } = await upgrade({
    'await-settled': only('a-server-3', { missing }, { missing: '' }),
  })
  expect(restarted).toEqual(['a-server-2'])
  expect(calls).not.toContain('hand-over-leadership a-server-3')
  expect(error).toFailWith('timeout', missing)
})

test('failed checks say that nothing was upgraded, and name the profile quick only if that helps', async () => {
  const checks = await loadChecks()
  const errorOf = (name: string) =>
    describeError(
      stoppedBefore(
        {
          cluster: 'a',
          verdict: 'fail',
          topology: [],
          findings: [{ name, status: 'fail', undecided: true }],
        },
        checks,
      ),
    )
  expect(errorOf('conformance')).toMatch(
    /could not be verified: conformance. Nothing was upgraded.*profile.*quick/s,
  )
  expect(errorOf('etcd')).not.toContain('quick')
})
