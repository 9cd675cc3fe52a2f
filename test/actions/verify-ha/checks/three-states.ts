import type { CheckContext } from '../../../../src/actions/verify-ha/checks/probes/check-context.ts'
import type { ClusterProbe } from '../../../../src/actions/verify-ha/checks/probes/cluster-script.ts'
import type { NodeProbe } from '../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import type { ServerProbe } from '../../../../src/actions/verify-ha/checks/probes/server-script.ts'
import { type ClusterNode, clusterNodes } from '../../../../src/decisions/state/nodes.ts'
import type { BalancerState } from '../../../../src/platform/balancer/balancer.ts'
import { FAILED_CHART } from '../../../decisions/failures/a-trouble.ts'
import { answersOf, type Reply } from '../../../simulator/nodes/running-nodes.ts'
import { aCluster } from './a-cluster.ts'
import { aContext } from './a-context.ts'

/** What nodes and AWS answer. */
interface ClusterFixture {
  readonly reply: Reply
  readonly more: Partial<CheckContext>
}

const found = aCluster(3, 3)
const machines = clusterNodes(
  [...found.servers, ...found.agents].map((node) => ({ ...node, mesh: 'tailscale' as const })),
)
const nodes = [...machines.servers, ...machines.agents]

const target = (instanceId: string, port: number, state = 'healthy') => ({
  ...{ instanceId, port, state },
  ...{ reason: '', description: '' },
})
const balancer: BalancerState = {
  dnsName: 'pr-42.example',
  addresses: [],
  targets: machines.servers.flatMap(({ instanceId }) => [6443, 9345].map((port) => target(instanceId, port))),
  exposed: machines.agents.map(({ instanceId }) => target(instanceId, 443)),
}

/** The end of a suite of tests that ran as a pod. */
const ended = (node: string, ...lines: string[]) => ({
  ...{ phase: 'Succeeded', reason: '', node, lines, total: 5, done: 5, failed: 0 },
  ...{ continued: false, cleaned: true, end: true },
})

const TESTS: Readonly<Record<string, object>> = {
  'check-mesh': { direct: 5, relayed: [], silent: [], lost: [], whole: 5, bytes: 1230, end: true },
  'check-cis-start': ended('pr-42-server-1', 'TOTAL 70: 60 passed, 0 failed, 10 to check by hand'),
  'check-connectivity-test-start': ended(
    'pr-42-agent-1',
    'All 5 tests (40 actions) successful, 108 tests skipped',
  ),
}

const whole = answersOf(machines, { wireguard: true, hubble: true })

/** A cluster with everything that can be checked, all of it healthy. */
export const HEALTHY: ClusterFixture = {
  reply: (script, node) => TESTS[script.name] ?? whole(script, node),
  more: { startsPods: true, wireguard: true, nodes: async () => machines, balancer: async () => balancer },
}

export const contextOf = ({ reply, more }: ClusterFixture): CheckContext => aContext(reply, more)

/** One script answers otherwise, on all nodes or on one. */
const answering = <Answer>(
  name: string,
  change: (answer: Answer) => object,
  only?: string,
): ClusterFixture => ({
  ...HEALTHY,
  reply: (script, node) => {
    const answer = HEALTHY.reply(script, node)
    return script.name === name && (!only || only === node.name)
      ? { ...(answer as object), ...change(answer as Answer) }
      : answer
  },
})
const server = (change: (answer: ServerProbe) => object, only = 'pr-42-server-2') =>
  answering('check-server', change, only)
const node = (change: (answer: NodeProbe) => object) => answering('check-node', change, 'pr-42-agent-1')
const cluster = (change: (answer: ClusterProbe) => object) => answering('check-cluster', change)

const silent = (name: string): ClusterFixture => ({
  ...HEALTHY,
  reply: (script, to) =>
    script.name === name ? new Error('Connection reset by peer') : HEALTHY.reply(script, to),
})
/** Machines run, and none answers. */
const SILENT: ClusterFixture = { ...HEALTHY, reply: () => new Error('Connection reset by peer') }
const withNodes = (change: (node: ClusterNode) => ClusterNode): ClusterFixture => ({
  ...HEALTHY,
  more: { ...HEALTHY.more, nodes: async () => clusterNodes(nodes.map(change)) },
})
const withBalancer = (change: Partial<BalancerState>): ClusterFixture => ({
  ...HEALTHY,
  more: { ...HEALTHY.more, balancer: async () => ({ ...balancer, ...change }) },
})
const refused = (call: 'nodes' | 'balancer'): ClusterFixture => ({
  ...HEALTHY,
  more: { ...HEALTHY.more, [call]: () => Promise.reject(new Error('AWS does not answer')) },
})

interface States {
  /** Only what this check is about is broken: no other check may fail, but some may follow from it. */
  readonly broken: ClusterFixture
  /** What it needs to know can't be found out. */
  readonly unknown: ClusterFixture
}

export const STATES: Readonly<Record<string, States>> = {
  machines: {
    broken: withNodes((one) => (one.name === 'pr-42-agent-1' ? { ...one, state: 'stopped' } : one)),
    unknown: SILENT,
  },
  etcd: {
    broken: server(({ etcd }) => ({ etcd: { ...etcd, healthy: false, reason: 'disk too slow' } })),
    unknown: silent('check-server'),
  },
  api: { broken: server(() => ({ unit: 'inactive' })), unknown: silent('check-server') },
  balancer: {
    broken: withBalancer({
      targets: balancer.targets?.map((one, at) => (at ? one : { ...one, state: 'unhealthy' })),
    }),
    unknown: silent('check-balancer'),
  },
  ingress: {
    broken: withBalancer({ exposed: balancer.exposed?.map((one) => ({ ...one, state: 'unhealthy' })) }),
    unknown: refused('balancer'),
  },
  leases: {
    broken: cluster(({ leases }) => ({
      leases: { ...leases, list: leases.list.filter(({ name }) => name !== 'kube-scheduler') },
    })),
    unknown: silent('check-cluster'),
  },
  nodes: {
    broken: { ...HEALTHY, more: { ...HEALTHY.more, wanted: { servers: 3, agents: 4 } } },
    unknown: silent('check-cluster'),
  },
  zones: { broken: withNodes((one) => ({ ...one, zone: 'eu-west-1a' })), unknown: refused('nodes') },
  cilium: {
    broken: node(() => ({ agent: 'error: endpoint manager stuck' })),
    unknown: silent('check-cluster'),
  },
  components: {
    broken: answering('check-components', () => ({ troubles: [FAILED_CHART] })),
    unknown: silent('check-components'),
  },
  pods: {
    broken: answering('check-pods-start', ({ addresses }) => ({
      addresses: addresses.with(3, ''),
      missing: [{ state: 'failed', why: 'Failed to create pod sandbox', nodes: [['pr-42-agent-1']] }],
    })),
    unknown: silent('check-pods-start'),
  },
  connectivity: {
    broken: node(() => ({
      reached: 4,
      failed: [{ path: 'pod', why: 'no answer', count: 1, to: [['pr-42-agent-2']] }],
    })),
    unknown: silent('check-node'),
  },
  ports: {
    broken: node(() => ({ blocked: [{ ports: [9345], why: 'no answer', to: [['pr-42-server-1']] }] })),
    unknown: silent('check-node'),
  },
  encryption: {
    broken: node(() => ({ encryption: { mode: 'Disabled', peers: 0 } })),
    unknown: silent('check-node'),
  },
  hubble: {
    broken: cluster(({ cilium }) => ({
      cilium: { ...cilium, hubble: { ...cilium.hubble, answers: false, error: 'connection refused' } },
    })),
    unknown: silent('check-cluster'),
  },
  mesh: {
    broken: answering('check-mesh', () => ({ direct: 4, silent: ['pr-42-agent-2'] }), 'pr-42-agent-1'),
    unknown: silent('check-mesh'),
  },
  certificates: {
    broken: node(({ certificates }) => ({
      certificates: { ...certificates, own: { ...certificates.own, until: certificates.now - 60 } },
    })),
    unknown: silent('check-node'),
  },
  clock: {
    broken: node(() => ({ clockMs: 90_000 })),
    unknown: silent('check-server'),
  },
  disk: {
    broken: node(() => ({ disk: { freePercent: 3, path: '/var/lib/rancher/rke2' } })),
    unknown: silent('check-node'),
  },
  snapshots: {
    broken: answering<ServerProbe>('check-server', ({ snapshots }) => ({
      snapshots: { ...snapshots, upSeconds: 9_000_000 },
    })),
    unknown: silent('check-server'),
  },
  secrets: {
    broken: server(({ encryption }) => ({
      encryption: { ...encryption, keys: ['aescbc aescbckey 00000000'] },
    })),
    unknown: silent('check-server'),
  },
  policies: {
    broken: answering('check-policies', () => ({ connected: [true, true, true] })),
    unknown: silent('check-policies'),
  },
  conformance: {
    broken: answering('check-conformance-poll', () => ({
      phase: 'Failed',
      lines: ['Ran 5 of 9 Specs in 2.0 seconds', 'FAIL! -- 4 Passed | 1 Failed', '[FAIL] [sig-node] Secrets'],
    })),
    unknown: answering('check-conformance-poll', () => ({
      phase: 'Pending',
      reason: 'ImagePullBackOff',
      lines: [],
    })),
  },
  cis: {
    broken: answering('check-cis-start', () => ({
      lines: [
        'TOTAL 70: 59 passed, 1 failed, 10 to check by hand',
        'FAIL 1.2.18 Audit logs',
        'FIX 1.2.18 Keep them.',
      ],
    })),
    unknown: answering('check-cis-start', () => ({ phase: 'Failed', reason: 'exit code 1', lines: [] })),
  },
  'connectivity-test': {
    broken: answering('check-connectivity-test-start', () => ({
      phase: 'Failed',
      lines: ['1/5 tests failed (2/40 actions), 108 tests skipped, 0 scenarios skipped:', 'Test [health]:'],
    })),
    unknown: answering('check-connectivity-test-start', () => ({
      phase: 'Failed',
      reason: 'exit code 1',
      lines: [],
    })),
  },
}
