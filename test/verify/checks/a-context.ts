import { gzipSync } from 'node:zlib'
import type { ClusterNodes } from '../../../src/decisions/state/nodes.ts'
import type { NodeAddress, Script } from '../../../src/platform/nodes/node-runner.ts'
import type { Clock } from '../../../src/runtime/clock.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import type { CheckContext } from '../../../src/verify/checks/probes/check-context.ts'
import { aCluster } from './a-cluster.ts'

/** The answer of a node to a script, as JSON. An Error means that the script failed. */
export type Reply = (script: Script<unknown>, node: NodeAddress) => unknown

/** A clock that only advances by sleeping. */
function handClock(): Clock {
  let now = Date.parse('2026-11-21T15:00:00Z')
  return {
    now: () => now,
    sleep: async (milliseconds) => {
      now += milliseconds
    },
  }
}

/** A cluster with the given answers, which are validated by the schema of each script. */
export function aContext(
  reply: Reply,
  more: Partial<CheckContext> = {},
): CheckContext & { scripts: string[] } {
  const scripts: string[] = []
  const cluster: ClusterNodes = aCluster(3, 3)
  return {
    scripts,
    cluster: 'pr-42',
    region: 'eu-west-1',
    labelsAndTaints: {
      servers: { labels: [], taints: ['CriticalAddonsOnly=true:NoExecute'] },
      agents: { labels: [], taints: [] },
      groups: [],
    },
    wireguard: false,
    clock: handClock(),
    log: silentLog,
    signal: new AbortController().signal,
    runUrl: 'me@here',
    whenBusy: { onBusy: 'fail', timeout: 1200 },
    runner: {
      run: async (script, nodes) => {
        scripts.push(script.name)
        return nodes.map((node) => {
          const answer = reply(script as Script<unknown>, node)
          if (answer instanceof Error)
            return {
              node,
              ok: false as const,
              exitCode: 1,
              reason: `${script.name}: Failed`,
              output: answer.message,
            }
          return { node, ok: true as const, answer: script.answer.parse(answer) }
        })
      },
    },
    nodes: async () => cluster,
    balancer: async () => ({
      dnsName: 'pr-42.example',
      addresses: [],
      targets: cluster.servers.flatMap(({ instanceId }) =>
        [6443, 9345].map((port) => ({ instanceId, port, state: 'healthy', reason: '', description: '' })),
      ),
    }),
    canCutPower: () => true,
    cutPower: async () => {},
    restorePower: async () => {},
    ...more,
  }
}

/** The certificates of a node on the day when it was created. */
export function newCertificates(server: boolean) {
  const now = Date.parse('2026-11-21T15:00:00Z') / 1000
  const files = (count: number, next: string, days: number) => ({
    count,
    broken: [],
    since: count && now,
    next,
    until: count && now + days * 86_400,
  })
  return {
    now,
    own: files(server ? 17 : 4, 'client-kubelet', 365),
    authorities: server ? files(5, 'client-ca', 3650) : files(0, '', 0),
  }
}

/** As recorded from RKE2 two minutes after its start, while it still unpacked images. */
export const newLatency = {
  fsync: { count: 725, medianMs: 0.7, p99Ms: 86.4 },
  commit: { count: 248, medianMs: 1, p99Ms: 353.3 },
  peers: { count: 10, medianMs: 38.4, p99Ms: 201.4 },
}

/** A server with RKE2's own settings, minutes after its start. */
export const noSnapshots = {
  disabled: false,
  schedule: '0 */12 * * *',
  s3: false,
  count: 0,
  newest: '',
  ageSeconds: 0,
  bytes: 0,
  directory: '/var/lib/rancher/rke2/server/db/snapshots',
  fault: '',
  upSeconds: 600,
}

/** A new cluster's key. */
export const encrypted = {
  enabled: true,
  keys: ['aescbc aescbckey 5f0c2a91'],
  stage: 'start',
  error: '',
}

export const noHubble = {
  enabled: false,
  relay: false,
  nodes: [],
  unready: [],
  answers: false,
  flows: 0,
  connected: 0,
  unavailable: [],
  error: '',
}

/** The answers of a healthy cluster. */
export const answersOf =
  (
    { servers, agents }: ClusterNodes,
    { wireguard = false, hubble = false, taint = 'CriticalAddonsOnly' } = {},
  ): Reply =>
  (script, { name }) => {
    const all = servers.length + agents.length
    const index = Number(name.split('-').at(-1))
    const others = servers.filter((server) => server.name !== name)
    const idOf = (at: number) => String(1_000_000_000_000_000_000n + BigInt(at))
    const lease = (of: string) => {
      const at = Date.parse('2026-11-21T15:00:00Z')
      const reading = { holder: 'pr-42-server-1_x', transitions: 0 }
      return {
        name: of,
        duration: 15,
        first: { ...reading, renewed: at - 1000 },
        second: { ...reading, renewed: at + 1000 },
      }
    }
    const group = { ready: 'True', version: 'v1.35.4+rke2r1', problems: [], cordoned: false, stale: false }
    const replies: Readonly<Record<string, () => unknown>> = {
      'check-server': () => ({
        hostname: `ip-172-31-0-${index}`,
        unit: 'active',
        etcd: {
          healthy: true,
          reason: '',
          isLeader: index === 1,
          quota: 2_147_483_648,
          status: {
            clusterId: '44',
            memberId: idOf(index),
            leader: idOf(1),
            term: '2',
            applied: 100,
            version: '3.6.6',
            learner: false,
            dbSize: 20_480,
            errors: [],
          },
          members: servers.map((server) => ({
            id: idOf(server.index),
            name: `${server.name}-0123abcd`,
            peer: server.privateIp,
            learner: false,
          })),
          alarms: [],
          errors: [],
        },
        snapshots: noSnapshots,
        encryption: encrypted,
        latency: newLatency,
        api: { ready: true, parts: 37, failed: [], error: '' },
        clocks: others.map((server) => ({ of: server.privateIp, aheadMs: server.index })),
        end: true,
      }),
      'check-cluster': () => ({
        nodes: [
          {
            ...group,
            names: [['pr-42-server-', 1, servers.length]],
            roles: ['control-plane', 'etcd'],
            lacks: [],
            voter: 'True',
          },
          ...(agents.length
            ? [
                {
                  ...group,
                  names: [['pr-42-agent-', 1, agents.length]],
                  roles: ['worker'],
                  lacks: [],
                  voter: '',
                },
              ]
            : []),
        ],
        taints: agents.length ? [[], [taint]] : [[]],
        taintCounts: agents.length ? [agents.length, servers.length] : [servers.length],
        leases: {
          firstAt: Date.parse('2026-11-21T15:00:00Z'),
          secondAt: Date.parse('2026-11-21T15:00:03Z'),
          list: ['kube-scheduler', 'kube-controller-manager', 'rke2-cloud-controller-manager'].map(lease),
          apiServers: servers.map((server) => server.name),
        },
        cilium: {
          daemonset: { desired: all, updated: all, available: all },
          operator: { desired: 2, updated: 2, available: 2 },
          unready: [],
          wireguard,
          ipsec: false,
          enforces: true,
          hubble: hubble
            ? { ...noHubble, enabled: true, relay: true, answers: true, flows: 4095, connected: all }
            : noHubble,
        },
        end: true,
      }),
      'check-node': () => ({
        agent: 'OK',
        error: '',
        reached: all - 1,
        failed: [],
        listening: name.includes('server') ? [2379, 2380, 6443, 9345, 10250] : [10250],
        blocked: [],
        slowestMs: 0.8,
        slowestTo: (agents[0] ?? servers[0])?.name,
        certificates: newCertificates(name.includes('server')),
        clockMs: 0,
        disk: { freePercent: 71.2, path: '/var/lib/rancher/rke2' },
        encryption: wireguard ? { mode: 'Wireguard', peers: all - 1 } : { mode: 'Disabled', peers: 0 },
        end: true,
      }),
      'check-balancer': () => ({
        from: 'ip-172-31-0-101',
        addresses: [{ ip: '172.31.0.5', api: 200, supervisor: 200, error: '' }],
        connections: 4,
        refused: 0,
        certificates: servers.length,
        end: true,
      }),
      'check-load': () => ({ load: 0.4, processors: 2, waiting: 1.5 }),
      'check-policies': () => ({ connected: [true, false, false], end: true }),
      'check-conformance-start': () => ({
        phase: 'Running',
        reason: '',
        node: 'pr-42-agent-1',
        lines: [],
        total: 5,
        done: 2,
        failed: 0,
        continued: false,
        cleaned: false,
        end: true,
      }),
      'check-conformance-poll': () => ({
        phase: 'Succeeded',
        reason: '',
        node: 'pr-42-agent-1',
        lines: [
          'Ran 5 of 7392 Specs in 41.345 seconds',
          'SUCCESS! -- 5 Passed | 0 Failed | 0 Pending | 7388 Skipped',
        ],
        total: 5,
        done: 5,
        failed: 0,
        continued: false,
        cleaned: true,
        end: true,
      }),
      'check-conformance-stop': () => ({ end: true }),
      'drill-find': () => ({ run: '', holder: null, stopped: true, until: 0, now: 1, end: true }),
      'drill-writer': () => ({ state: 'started', end: true }),
      'drill-writes': () => ({
        running: true,
        accepted: 40,
        refused: 2,
        longestGapMs: 6_000,
        sinceLastMs: 120,
        now: 0,
        reads: { accepted: 50, refused: 2, longestGapMs: 5_900 },
        balancer: { accepted: 190, refused: 10, longestGapMs: 6_100 },
        electionMs: 5_800,
        leases: [{ name: 'kube-scheduler', idleMs: 16_200 }],
        end: true,
      }),
      'request-log': () => packedLog('100 write ok 9 1\n200 write ok 9 2\n250 end\n'),
      'save-snapshot': () => ({ end: true }),
      'drill-writer-stop': () => ({ end: true }),
    }
    return replies[script.name]?.() ?? new Error(`no answer is defined for ${script.name}`)
  }

/** The same with 3 servers and 3 agents. */
export const healthy: Reply = answersOf(aCluster(3, 3))

/** The answer of a node with this log of requests. */
export const packedLog = (text: string) => ({ parts: 1, part: gzipSync(text).toString('base64'), end: true })
