import { expect, test } from '@jest/globals'
import { loadChecks } from '../../../../src/actions/verify-ha/checks/all-checks.ts'
import { conclusionOf } from '../../../../src/actions/verify-ha/report/conclusion.ts'
import { verifyWith } from '../../../../src/actions/verify-ha/verify-cluster.ts'
import { noHubble } from '../../../simulator/nodes/check-scripts.ts'
import { answersOf } from '../../../simulator/nodes/running-nodes.ts'
import { aCluster } from './a-cluster.ts'
import { aContext } from './a-context.ts'

// What a whole cluster answered after one thing was broken by hand, as observed with RKE2 v1.35.0 and Cilium v1.18.4.

const CHECKS = await loadChecks()
const OPTIONS = {
  ...{ checks: [], profile: 'quick', skipChecks: [], knownFailures: [], drills: [] },
  ...{ settleTime: 0, longestWriteGap: 20 },
}
const machines = aCluster(3, 3)
const whole = answersOf(machines, { wireguard: true })

const NONE = { count: 0, medianMs: 0, p99Ms: 0 }
const LATE = 'curl: (28) Operation timed out after 6000 milliseconds'
const NO_AGENT = {
  agent: '',
  isStopped: true,
  error: 'no cilium-agent container is running here',
  reached: 0,
  encryption: { mode: '', peers: 0 },
}

/** Answers by script: a function of the usual answer and the node. */
const scene = (changes) => (script, node) => {
  const answer = whole(script, node)
  const change = changes[script.name]?.(answer, node.name)
  return change instanceof Error ? change : { ...answer, ...change }
}

/** The Nodes, with another state of the one that has this name. Without a state it is deleted. */
const nodesWith = ({ nodes }, name, state) =>
  nodes.flatMap((group) => {
    const [[prefix, from, to]] = group.names
    const names = Array.from({ length: to - from + 1 }, (_, at) => `${prefix}${from + at}`)
    if (!names.includes(name)) return [group]
    return [
      { ...group, names: names.filter((one) => one !== name).map((one) => [one]) },
      ...(state ? [{ ...group, names: [[name]], ...state }] : []),
    ]
  })

/** The Node of `name` no longer reports, and its pods count as away. Hubble's relay is one of them. */
const awayInCluster = (name) => (answer) => ({
  nodes: nodesWith(answer, name, { ready: 'Unknown' }),
  cilium: {
    ...answer.cilium,
    daemonset: { desired: 6, updated: 6, available: 5 },
    hubble: { ...noHubble, enabled: true, relay: true, nodes: [name] },
  },
})

const others = (name) =>
  [...machines.servers, ...machines.agents].map((one) => one.name).filter((one) => one !== name)
const noAnswer = (path, names) => ({
  path,
  why: 'no answer',
  count: names.length,
  to: names.map((one) => [one]),
})

const faultsIn = ({ findings }) => findings.filter(({ status }) => status === 'fail' || status === 'warn')

test.each([
  [
    'RKE2 is stopped on a server',
    {
      'check-server': (_, name) => (name === 'pr-42-server-2' ? { unit: 'inactive' } : {}),
      'check-node': (_, name) =>
        name === 'pr-42-server-2' ? { ...NO_AGENT, listening: [2379, 2380, 6443] } : {},
      'check-cluster': awayInCluster('pr-42-server-2'),
      // A busy machine is not the reason.
      'check-load': () => ({ load: 27.8, processors: 2, waiting: 99.9 }),
      'check-balancer': () => ({
        addresses: [{ ip: '172.31.0.5', api: 200, supervisor: 0, error: 'refused' }],
      }),
    },
    'api',
    /^RKE2 is stopped on pr-42-server-2$/,
    /systemctl start rke2-server/,
  ],
  [
    'an agent is cut off from all nodes',
    {
      'check-node': (answer, name) =>
        name === 'pr-42-agent-1'
          ? {
              reached: 0,
              clockMs: null,
              failed: [noAnswer('host', others(name)), noAnswer('pod', others(name))],
              blocked: [
                { ports: [6443, 9345], why: 'no answer', to: machines.servers.map((one) => [one.name]) },
              ],
            }
          : {
              reached: answer.reached - 1,
              failed: [noAnswer('host', ['pr-42-agent-1']), noAnswer('pod', ['pr-42-agent-1'])],
              blocked: [{ ports: [10250], why: 'no answer', to: [['pr-42-agent-1']] }],
            },
      'check-cluster': awayInCluster('pr-42-agent-1'),
    },
    'connectivity',
    /^pr-42-agent-1 is cut off from the other nodes, on every port/,
    /Systems Manager still reaches pr-42-agent-1/,
  ],
  [
    'RKE2 is stopped on an agent',
    {
      'check-node': (_, name) => (name === 'pr-42-agent-1' ? { ...NO_AGENT, clockMs: null } : {}),
      'check-cluster': awayInCluster('pr-42-agent-1'),
    },
    'nodes',
    /^pr-42-agent-1 is not Ready \(Unknown\)$/,
    /systemctl status rke2-agent/,
  ],
  [
    'the Node of an agent was deleted',
    {
      'check-node': (_, name) => (name === 'pr-42-agent-1' ? { ...NO_AGENT, clockMs: null } : {}),
      'check-cluster': (answer) => ({
        nodes: nodesWith(answer, 'pr-42-agent-1', undefined),
        cilium: { ...answer.cilium, daemonset: { desired: 5, updated: 5, available: 5 } },
      }),
    },
    'nodes',
    /^pr-42-agent-1 is not registered$/,
    /^If its Node was deleted, run join-agents/,
  ],
  [
    'an agent can’t reach the ports of the servers',
    {
      'check-node': (_, name) =>
        name === 'pr-42-agent-1'
          ? {
              clockMs: null,
              blocked: [
                { ports: [6443, 9345], why: 'no answer', to: machines.servers.map((one) => [one.name]) },
              ],
            }
          : {},
      'check-cluster': awayInCluster('pr-42-agent-1'),
    },
    'ports',
    /^pr-42-agent-1 → pr-42-server-1 to pr-42-server-3: TCP 6443/,
    /6443/,
  ],
  [
    'all servers are starved',
    {
      'check-server': ({ etcd }) => ({
        etcd: {
          ...etcd,
          healthy: false,
          reason: LATE,
          isLeader: false,
          status: null,
          alarms: null,
          errors: { health: LATE },
        },
        api: { ready: false, parts: 0, failed: [], error: LATE },
        latency: { fsync: NONE, commit: NONE, peers: NONE },
        clocks: [],
      }),
      'check-node': (_, name) => (name.includes('server') ? { ...NO_AGENT, error: 'no answer' } : {}),
      'check-cluster': () => new Error(`/api/v1/nodes: HTTP 000 ${LATE}`),
      'check-load': () => ({ load: 73.4, processors: 2, waiting: 97.2 }),
    },
    'machines',
    /^pr-42-server-1 to pr-42-server-3 are overloaded.*\(load 73.4 on 2 processors, CPU pressure 97.2 %/,
    /Slow responses don’t mean that etcd or RKE2 is broken/,
  ],
])('one cause, one failure: %s', async (_, changes, name, detail, remedy) => {
  const context = aContext(scene(changes), { wireguard: true, nodes: async () => machines })
  const report = await verifyWith(context, OPTIONS, CHECKS)
  const failed = faultsIn(report)
  expect(failed.map((one) => `${one.name}: ${one.detail}`)).toEqual([
    expect.stringMatching(new RegExp(`^${name}: `)),
  ])
  expect(failed[0]).toMatchObject({
    detail: expect.stringMatching(detail),
    remedy: expect.stringMatching(remedy),
  })
  expect(report.findings.filter(({ follows }) => follows?.join() === name).length).toBeGreaterThan(2)
  expect(conclusionOf(report)).toMatch(
    name === 'machines' ? /^could not be verified/ : /^is not highly available/,
  )
})

test('one cause, one failure: a server was terminated just now, and its Node is still Ready', async () => {
  const left = { ...machines, servers: machines.servers.slice(0, 2) }
  const changes = {
    'check-node': () => ({ reached: 4 }),
    'check-cluster': ({ cilium }) => ({
      cilium: { ...cilium, daemonset: { desired: 6, updated: 6, available: 5 } },
    }),
  }
  const context = aContext(scene(changes), {
    wireguard: true,
    nodes: async () => left,
    wanted: { servers: 3, agents: 3 },
  })
  const report = await verifyWith(
    context,
    { ...OPTIONS, checks: ['etcd', 'leases', 'nodes', 'cilium'] },
    CHECKS,
  )
  expect(faultsIn(report)).toMatchObject([
    { name: 'nodes', detail: expect.stringMatching(/^1 server of 3 is missing/) },
  ])
  expect(report.findings.filter(({ follows }) => follows?.join() === 'nodes')).toHaveLength(3)
})
