import { randomOf } from '../../../../local-cloud/src/simulated-aws/world/random.ts'
import { loadChecks } from '../../../../src/actions/verify-ha/checks/all-checks.ts'
import type { CheckContext } from '../../../../src/actions/verify-ha/checks/probes/check-context.ts'
import type { ClusterProbe } from '../../../../src/actions/verify-ha/checks/probes/cluster-script.ts'
import type { NodeProbe } from '../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import type { ServerProbe } from '../../../../src/actions/verify-ha/checks/probes/server-script.ts'
import { verifyWith } from '../../../../src/actions/verify-ha/verify-cluster.ts'
import type { ClusterNode, ClusterNodes } from '../../../../src/decisions/state/nodes.ts'
import type { BalancerState } from '../../../../src/platform/balancer/balancer.ts'
import { answersOf, type Reply } from '../../../simulator/nodes/running-nodes.ts'
import { aCluster } from './a-cluster.ts'
import { aContext } from './a-context.ts'

/** The answers of nodes and AWS for a cluster. */
interface Stage {
  readonly machines: ClusterNodes
  readonly reply: Reply
  readonly balancer: BalancerState | undefined
  readonly wanted: { servers: number; agents: number }
  /** Whether the machines were selected one by one. */
  readonly isForeign?: boolean
}

type Random = () => number
const upTo = (random: Random, most: number) => Math.floor(random() * (most + 1))
const one = <T>(random: Random, items: readonly T[]): T => items[upTo(random, items.length - 1)] as T

const everyNode = ({ machines: { servers, agents } }: Stage) => [...servers, ...agents]

/** Changes the answer to a script, of one node or of all. */
const changed =
  <Answer>(
    { reply }: Stage,
    script: string,
    change: (answer: Answer, node: string) => Partial<Answer>,
    only?: string,
  ): Reply =>
  (requested, node) => {
    const answer = reply(requested, node)
    return requested.name === script && !(answer instanceof Error) && (!only || only === node.name)
      ? { ...(answer as object), ...change(answer as Answer, node.name) }
      : answer
  }

/** A healthy cluster: sizes, settings and measurements differ with the seed. */
function healthyStage(seed: number): Stage {
  const random = randomOf(`healthy ${seed}`)
  const isOwn = random() < 0.2
  const found = aCluster(one(random, [3, 5, 7]), upTo(random, 9))
  const place = (node: ClusterNode) => (isOwn ? { ...node, zone: '', instanceType: '' } : node)
  const machines = { servers: found.servers.map(place), agents: found.agents.map(place) }
  const wanted = { servers: machines.servers.length, agents: machines.agents.length }
  const settings = { wireguard: random() < 0.5, hubble: random() < 0.7 }
  const stage = { machines, wanted, reply: answersOf(machines, settings), balancer: undefined }
  const measured = changed<NodeProbe>(stage, 'check-node', ({ certificates }) => ({
    slowestMs: random() * 80,
    clockMs: upTo(random, 1_800) - 900,
    disk: { freePercent: 11 + upTo(random, 80), path: '/var/lib/rancher/rke2' },
    certificates: { ...certificates, now: certificates.now + upTo(random, 200) * 86_400 },
  }))
  const aged = changed<ServerProbe>(
    { ...stage, reply: measured },
    'check-server',
    ({ snapshots, clocks }) => ({
      snapshots: {
        ...snapshots,
        upSeconds: 9_000_000,
        count: 5,
        newest: 'etcd-snapshot-1',
        ageSeconds: upTo(random, 12 * 3_600),
        bytes: 9_000_000,
      },
      clocks: clocks.map(({ of }) => ({ of, aheadMs: upTo(random, 1_800) - 900 })),
      latency: {
        fsync: { count: 500_000, medianMs: 1, p99Ms: 2 + upTo(random, 7) },
        commit: { count: 500_000, medianMs: 2, p99Ms: 5 + upTo(random, 19) },
        peers: { count: 500_000, medianMs: 1, p99Ms: upTo(random, 140) },
      },
    }),
  )
  return { ...stage, reply: aged, balancer: random() < 0.2 ? undefined : balancerOf(machines) }
}

const balancerOf = ({ servers }: ClusterNodes): BalancerState => ({
  dnsName: 'pr-42.example',
  addresses: [],
  targets: servers.flatMap(({ instanceId }) =>
    [6443, 9345].map((port) => ({ instanceId, port, state: 'healthy', reason: '', description: '' })),
  ),
})

/** A fault, with the check that must fail and its message. */
interface Sabotage {
  readonly fault: string
  readonly check: string
  readonly named: RegExp
}

type Break = (stage: Stage, victim: ClusterNode) => Omit<Sabotage, 'fault'> & { stage: Stage }

const onServer =
  (check: string, named: string, change: (answer: ServerProbe) => Partial<ServerProbe>): Break =>
  (stage, { name }) => ({
    check,
    named: new RegExp(named.replace('NAME', `${name}\\b`)),
    stage: { ...stage, reply: changed<ServerProbe>(stage, 'check-server', change, name) },
  })

const onNode =
  (check: string, named: string, change: (answer: NodeProbe) => Partial<NodeProbe>): Break =>
  (stage, { name }) => ({
    check,
    named: new RegExp(named.replace('NAME', `${name}\\b`)),
    stage: { ...stage, reply: changed<NodeProbe>(stage, 'check-node', change, name) },
  })

/** Faults of a server. */
const SERVER_FAULTS: Readonly<Record<string, Break>> = {
  'etcd unhealthy': onServer('etcd', 'NAME: unhealthy', ({ etcd }) => ({
    etcd: { ...etcd, healthy: false, reason: 'disk too slow' },
  })),
  'RKE2 stopped': onServer('api', 'RKE2 is stopped on .*NAME', () => ({ unit: 'inactive' })),
  'API server not ready': onServer('api', 'not ready: .*NAME', () => ({
    api: { ready: false, parts: 30, failed: ['informer-sync'], error: '' },
  })),
  'keys unreadable': onServer('secrets', 'NAME: .*cut off', ({ encryption }) => ({
    encryption: { ...encryption, error: 'encryption-config.json is cut off' },
  })),
  'clock wrong': (stage, { name, privateIp }) => ({
    check: 'clock',
    named: new RegExp(`${name}: 90\\.0 s ahead`),
    stage: {
      ...stage,
      reply: changed<ServerProbe>(stage, 'check-server', ({ clocks }, node) => ({
        clocks: clocks.map(({ of, aheadMs }) => ({
          of,
          aheadMs: of === privateIp ? 90_000 : node === name ? aheadMs - 90_000 : aheadMs,
        })),
      })),
    },
  }),
  'port 2380 closed': (stage, { name }) => ({
    check: 'ports',
    named: new RegExp(`${name}: TCP 2380`),
    stage: {
      ...stage,
      reply: changed<NodeProbe>(stage, 'check-node', ({ blocked }, node) => ({
        blocked:
          node.includes('server') && node !== name
            ? [...blocked, { ports: [2380], why: 'no answer', to: [[name]] as never }]
            : blocked,
      })),
    },
  }),
}

/** Faults of any node. */
const NODE_FAULTS: Readonly<Record<string, Break>> = {
  'certificate expired': onNode(
    'certificates',
    'NAME: client-kubelet.crt has expired',
    ({ certificates }) => ({
      certificates: { ...certificates, own: { ...certificates.own, until: certificates.now - 60 } },
    }),
  ),
  'disk full': onNode('disk', 'NAME: 3 % free', () => ({
    disk: { freePercent: 3, path: '/var/lib/rancher/rke2' },
  })),
  'Cilium ill': onNode('cilium', 'unhealthy on .*NAME', () => ({ agent: 'error: endpoint manager stuck' })),
  'not encrypted': (stage, { name }) => {
    const encrypted = changed<ClusterProbe>(stage, 'check-cluster', ({ cilium }) => ({
      cilium: { ...cilium, wireguard: true },
    }))
    const peers = everyNode(stage).length - 1
    return {
      check: 'encryption',
      named: new RegExp(`no WireGuard on ${name}$`, 'm'),
      stage: {
        ...stage,
        reply: changed<NodeProbe>({ ...stage, reply: encrypted }, 'check-node', (_, node) => ({
          encryption: node === name ? { mode: 'Disabled', peers: 0 } : { mode: 'Wireguard', peers },
        })),
      },
    }
  },
  'pod network cut': (stage, { name }) => {
    const others = everyNode(stage).filter((node) => node.name !== name)
    const lost = (to: readonly string[]) => ({
      path: 'pod' as const,
      why: 'no answer',
      count: to.length,
      to: to.map((target) => [target]) as never,
    })
    return {
      check: 'connectivity',
      named: new RegExp(`${name}\\b`),
      stage: {
        ...stage,
        reply: changed<NodeProbe>(stage, 'check-node', ({ reached, failed }, node) =>
          node === name
            ? { reached: 0, failed: [lost(others.map((other) => other.name))] }
            : { reached: reached - 1, failed: [...failed, lost([name])] },
        ),
      },
    }
  },
  'not Ready': (stage, { name }) => ({
    check: 'nodes',
    named: new RegExp(`${name} is not Ready`),
    stage: {
      ...stage,
      reply: changed<ClusterProbe>(stage, 'check-cluster', ({ nodes }) => ({
        nodes: nodes.flatMap((group) => {
          const names = namesIn(group.names)
          if (!names.includes(name)) return [group]
          const rest = names.filter((other) => other !== name)
          return [
            { ...group, names: rest.map((other) => [other]) as never },
            { ...group, names: [[name]] as never, ready: 'False' },
          ]
        }),
      })),
    },
  }),
  'machine stopped': (stage, { name }) => {
    const stop = (node: ClusterNode) => (node.name === name ? { ...node, state: 'stopped' as const } : node)
    const { servers, agents } = stage.machines
    return {
      check: 'machines',
      named: new RegExp(`${name} is stopped`),
      stage: { ...stage, machines: { servers: servers.map(stop), agents: agents.map(stop) } },
    }
  },
}

/** Nobody knows more about such a machine than that: it must not be called lost. */
const SILENT_FAULTS: Readonly<Record<string, Break>> = {
  starved: (stage, { name }) => {
    const load = changed(stage, 'check-load', () => ({ load: 73.2, processors: 2, waiting: 98.1 }), name)
    return {
      check: 'machines',
      named: new RegExp(`${name}\\b.*: load 73.2 on 2 processors`),
      stage: {
        ...stage,
        reply: (script, node) =>
          node.name === name && script.name !== 'check-load'
            ? new Error(`${script.name} did not finish in time`)
            : load(script, node),
      },
    }
  },
  'no answer': (stage, { name }) => ({
    check: 'machines',
    named: new RegExp(`${name}\\b.*did not finish in time`),
    stage: {
      ...stage,
      reply: (script, node) =>
        node.name === name ? new Error(`${script.name} did not finish in time`) : stage.reply(script, node),
    },
  }),
  'not selected': (stage, { name }) => {
    const rest = (nodes: readonly ClusterNode[]) => nodes.filter((node) => node.name !== name)
    const { servers, agents } = stage.machines
    return {
      check: 'nodes',
      named: new RegExp(`${name} was not selected`),
      stage: { ...stage, isForeign: true, machines: { servers: rest(servers), agents: rest(agents) } },
    }
  },
}

/** Faults of the cluster. */
const CLUSTER_FAULTS: Readonly<Record<string, Break>> = {
  'no scheduler': (stage) => ({
    check: 'leases',
    named: /kube-scheduler has no holder/,
    stage: {
      ...stage,
      reply: changed<ClusterProbe>(stage, 'check-cluster', ({ leases }) => ({
        leases: { ...leases, list: leases.list.filter(({ name }) => name !== 'kube-scheduler') },
      })),
    },
  }),
  'agent deleted': (stage) => ({
    check: 'nodes',
    named: /1 agent of \d+ is missing/,
    stage: { ...stage, wanted: { ...stage.wanted, agents: stage.wanted.agents + 1 } },
  }),
  'policies turned off': (stage) => ({
    check: 'policies',
    named: /a denied connection succeeded/,
    stage: { ...stage, reply: changed(stage, 'check-policies', () => ({ connected: [true, true, true] })) },
  }),
  'conformance test fails': (stage) => ({
    check: 'conformance',
    named: /tests failed: 1 of 5 \(\[sig-node\] Secrets\)/,
    stage: {
      ...stage,
      reply: changed(stage, 'check-conformance-poll', () => ({
        phase: 'Failed',
        lines: [
          'Ran 5 of 9 Specs in 2.0 seconds',
          'FAIL! -- 4 Passed | 1 Failed',
          '[FAIL] [sig-node] Secrets',
        ],
      })),
    },
  }),
}

// The names of a probe, before its schema has parsed them.
const namesIn = (runs: unknown): string[] =>
  (runs as [string, number?, number?][]).flatMap(([prefix, from, to]) =>
    from === undefined || to === undefined
      ? [prefix]
      : Array.from({ length: to - from + 1 }, (_, at) => `${prefix}${from + at}`),
  )

const ALL_FAULTS = { ...SERVER_FAULTS, ...NODE_FAULTS, ...SILENT_FAULTS, ...CLUSTER_FAULTS }

/** A healthy cluster of this seed with one or two different faults, on different nodes. */
function sabotagedStage(seed: number): { stage: Stage; faults: Sabotage[] } {
  const random = randomOf(`sabotage ${seed}`)
  let stage = healthyStage(seed)
  const left = [...Object.entries(ALL_FAULTS)]
  const victims = [...stage.machines.servers, ...stage.machines.agents]
  const faults: Sabotage[] = []
  for (let count = 1 + upTo(random, 1); count > 0; count--) {
    const [[fault, breakIt] = ['', undefined]] = left.splice(upTo(random, left.length - 1), 1)
    const fitting = victims.filter(({ role }) => role === 'server' || !(fault in SERVER_FAULTS))
    const victim = one(random, fitting)
    victims.splice(victims.indexOf(victim), 1)
    const broken = breakIt?.(stage, victim)
    if (!broken) continue
    stage = broken.stage
    faults.push({ fault: `${fault} (${victim.name})`, check: broken.check, named: broken.named })
  }
  return { stage, faults }
}

const contextOf = ({ machines, reply, balancer, wanted, isForeign = false }: Stage): CheckContext =>
  aContext(reply, {
    isForeign,
    ...(isForeign ? {} : { wanted }),
    nodes: async () => machines,
    balancer: async () => balancer,
  })

const OPTIONS = {
  checks: [],
  profile: 'standard',
  skipChecks: [],
  knownFailures: [],
  drills: [],
  settleTime: 0,
  longestWriteGap: 20,
} as const

/** Findings of a verification of a healthy cluster. It should be empty. */
export async function falseAlarms(seed: number): Promise<string[]> {
  const { findings } = await verifyWith(contextOf(healthyStage(seed)), OPTIONS, CHECKS)
  return findings
    .filter(({ status }) => status === 'fail' || status === 'warn')
    .map(({ name, detail }) => `${name}: ${detail}`)
}

/** All machines exist here, so nothing may be given up. */
const DESTRUCTIVE = /cluster-reset|delete node|killall|terminate|teardown|uninstall/

/**
 * The faults of a sabotaged cluster, and what is wrong with the report: faults that it does not name, failed checks that only follow from one, and
 * advice that destroys. There should be none.
 */
export async function overlooked(seed: number): Promise<{ faults: string[]; missed: string[] }> {
  const { stage, faults } = sabotagedStage(seed)
  const { findings, verdict } = await verifyWith(contextOf(stage), OPTIONS, CHECKS)
  const missed = faults.flatMap(({ fault, check, named }) => {
    const finding = findings.find(({ name }) => name === check)
    const text = [finding?.detail, ...(finding?.evidence ?? [])].join('\n')
    return finding?.status === 'fail' && named.test(text) ? [] : [`${fault}: ${finding?.detail}`]
  })
  const failed = findings.filter(({ status }) => status === 'fail')
  return {
    faults: faults.map(({ fault }) => fault),
    missed: [
      ...(verdict === 'fail' ? [] : ['the verdict']),
      ...missed,
      ...failed
        .filter(({ name }) => !faults.some(({ check }) => check === name))
        .map(
          ({ name, detail }) =>
            `${faults.map(({ fault }) => fault).join(' + ')}: also failed: ${name}: ${detail}`,
        ),
      ...findings
        .filter(({ remedy = '' }) => DESTRUCTIVE.test(remedy))
        .map(({ name, remedy }) => `advice that destroys: ${name}: ${remedy}`),
    ],
  }
}

const CHECKS = await loadChecks()
