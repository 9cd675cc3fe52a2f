import { parse } from 'yaml'
import { datastoreOf, isHealthy, readyNodesOf, votersOf } from './kubernetes.ts'
import { type Datastore, nodeName } from './machine.ts'
import {
  namesInRanges,
  type OnMachine,
  packed,
  packedFile,
  type Scripts,
  withApi,
  wordsOf,
} from './script.ts'
import { ciliumValuesOf } from './start-scripts.ts'

const parsed = new Map<string, ReturnType<typeof parse>>()

/** Every node asks for these values, and parsing takes longer than the rest of its check. */
function ciliumOf({ ciliumManifest = '' }: Partial<Datastore> = {}) {
  if (!parsed.has(ciliumManifest)) parsed.set(ciliumManifest, parse(ciliumValuesOf(ciliumManifest)) ?? {})
  return parsed.get(ciliumManifest)
}

/** The certificates of a node on the day when it was created. */
export function newCertificates(server: boolean, now = Date.parse('2026-11-21T15:00:00Z') / 1000) {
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
  ...{ disabled: false, schedule: '0 */12 * * *', directory: '/var/lib/rancher/rke2/server/db/snapshots' },
  ...{ s3: false, count: 0, newest: '', ageSeconds: 0, bytes: 0, fault: '', upSeconds: 600 },
}

const backupStatus = ({ backup, lastBackup = '' }) => ({
  everySeconds: backup.everySeconds,
  place: lastBackup,
  ageSeconds: 0,
  error: '',
  errorAgeSeconds: 0,
  tidyError: '',
})

/** A new cluster's key. */
export const encrypted = { enabled: true, keys: ['aescbc aescbckey 5f0c2a91'], stage: 'start', error: '' }

export const noHubble = {
  ...{ enabled: false, relay: false, answers: false, flows: 0, connected: 0 },
  ...{ nodes: [], unready: [], unavailable: [], error: '' },
}

function checkNode({ fleet, machine, settings, now }: OnMachine) {
  const datastore = datastoreOf(fleet, machine)
  const others = datastore ? readyNodesOf(fleet, datastore).length - 1 : 0

  const isServer = machine.disk.unit === 'server'
  const listening = isServer ? [2379, 2380, 6443, 9345, 10250] : [10250]
  return {
    ...(machine.rke2
      ? { agent: 'OK', error: '', listening }
      : { agent: '', error: 'no Cilium', listening: [] }),
    ...{
      reached: Math.min(others, Number(settings['PEERS'] ?? others)),
      failed: [],
      blocked: [],
      slowestMs: 1,
      slowestTo: '',
      clockMs: 0,
      end: true,
    },
    certificates: newCertificates(isServer, Math.floor(now / 1000)),
    disk: { freePercent: 71.2, path: '/var/lib/rancher/rke2' },
    encryption: ciliumOf(datastore).encryption?.enabled
      ? { mode: 'Wireguard', peers: others }
      : { mode: 'Disabled', peers: 0 },
  }
}

function checkServer({ fleet, machine }: OnMachine) {
  const datastore = datastoreOf(fleet, machine)
  const healthy = isHealthy(fleet, machine)
  const voters = votersOf(fleet, datastore)
  const status = {
    ...{ clusterId: '1', memberId: machine.disk.member?.id, leader: voters[0]?.disk.member?.id ?? '0' },
    ...{ term: '2', applied: 100, version: '3.6.6', learner: false, dbSize: 20_480, errors: [] },
  }
  const members = datastore?.members.map(({ address, ...member }) => ({
    ...member,
    peer: address,
    learner: false,
  }))

  return {
    hostname: nodeName(machine),
    unit: machine.rke2 ? 'active' : 'inactive',
    etcd: {
      ...{
        healthy,
        reason: healthy ? '' : 'RAFT NO LEADER',
        isLeader: voters[0] === machine,
        quota: 2 ** 31,
      },
      ...(machine.rke2 && machine.disk.member ? { status, members } : { status: null, members: null }),
      ...{ alarms: [], errors: {} },
    },
    snapshots: { ...noSnapshots, ...(machine.disk.backup && { backup: backupStatus(machine.disk) }) },
    encryption: encrypted,
    latency: newLatency,
    api: { ready: healthy, parts: 37, failed: [], error: healthy ? '' : 'connection refused' },
    clocks: voters.filter((one) => one !== machine).map(({ address }) => ({ of: address, aheadMs: 1 })),
    end: true,
  }
}

/** As check-cluster.py packs them: one entry for all nodes that are alike, with their names as ranges. */
function grouped(nodes: readonly { name: string }[]) {
  const groups = new Map<string, [string, number?, number?][]>()
  for (const { name, ...state } of nodes) {
    const names = groups.get(JSON.stringify(state)) ?? []
    groups.set(JSON.stringify(state), names)
    const [, prefix, index] = /^(.*-)([1-9]\d*)$/.exec(name) ?? []
    const last = names.at(-1)
    if (last && last[0] === prefix && last[2] === Number(index) - 1) last[2] = Number(index)
    else names.push(prefix ? [prefix, Number(index), Number(index)] : [name])
  }
  return [...groups].map(([state, names]) => ({ ...JSON.parse(state), names }))
}

function checkCluster(datastore: Datastore, { fleet, settings, now }: OnMachine) {
  const ready = readyNodesOf(fleet, datastore).map(nodeName)
  const expected = JSON.parse(settings['EXPECTED'] ?? '[]')
  const entries = Object.entries(datastore.nodes)
  const nodes = entries.map(([name, { role, version, cordoned, labels, taints }]) => {
    const marks = expected.find(({ names }) => namesInRanges(names).includes(name))
    const wanted: string[] = [...(marks?.labels ?? []), ...(marks?.taints ?? [])]
    return {
      ...{ name, version, cordoned, problems: [], stale: false },
      ready: ready.includes(name) ? 'True' : 'Unknown',
      ...(role === 'server'
        ? { roles: ['control-plane', 'etcd'], voter: 'True' }
        : { roles: ['worker'], voter: '' }),
      lacks: wanted.flatMap((mark, at) => ([...labels, ...taints].includes(mark) ? [] : [at])),
    }
  })
  const servers = votersOf(fleet, datastore).map(nodeName)
  const reading = (renewed: number) => ({ holder: `${servers[0]}_x`, renewed, transitions: 0 })
  const lease = (name: string) => ({
    name,
    duration: 15,
    first: reading(now - 4000),
    second: reading(now - 1000),
  })
  const taints = entries.map(([, node]) => node.taints.map((taint) => taint.replace(/[=:].*/, '')).join(' '))
  const kinds = [...new Set(taints)].toSorted((one, other) => one.length - other.length)
  const values = ciliumOf(datastore)
  const relayed = { enabled: true, relay: true, answers: true, flows: 4095, connected: ready.length }
  return {
    nodes: grouped(nodes),
    taints: kinds.map((keys) => keys.split(' ').filter(Boolean)),
    taintCounts: kinds.map((keys) => taints.filter((one) => one === keys).length),
    leases: {
      firstAt: now - 3000,
      secondAt: now,
      list: wordsOf(settings['LEASES']).map(lease),
      apiServers: servers,
    },
    cilium: {
      daemonset: { desired: nodes.length, updated: nodes.length, available: ready.length },
      operator: { desired: 2, updated: 2, available: 2 },
      ...{ unready: [], wireguard: Boolean(values.encryption?.enabled), ipsec: false, enforces: true },
      hubble: { ...noHubble, ...(values.hubble?.enabled && relayed) },
    },
    end: true,
  }
}

const conformance = {
  ...{ phase: 'Succeeded', reason: '', node: '', total: 5, done: 5, failed: 0 },
  lines: [
    'Ran 5 of 7392 Specs in 41.3 seconds',
    'SUCCESS! -- 5 Passed | 0 Failed | 0 Pending | 7387 Skipped',
  ],
  ...{ continued: false, cleaned: true, end: true },
}

const requests = { accepted: 20, refused: 0, longestGapMs: 100 }

/** The scripts that only look: checks, the measurement during a change, and logs. */
export const checkScripts: Scripts = {
  'check-node': checkNode,
  'check-server': checkServer,
  'check-cluster': withApi(checkCluster),
  'check-load': () => ({ load: 0.4, processors: 2, waiting: 1 }),
  'check-balancer'({ fleet, machine, settings }) {
    const certificates = votersOf(fleet, datastoreOf(fleet, machine)).length
    const status = certificates ? 200 : 0
    const addresses = wordsOf(settings['ADDRESSES'] || '172.31.0.4').map((ip) => ({
      ip,
      api: status,
      supervisor: status,
      error: '',
    }))
    return { from: nodeName(machine), addresses, connections: 4, refused: 0, certificates, end: true }
  },
  'check-traffic': () => ({ reached: false }),
  'check-conformance-start': withApi(() => ({
    ...conformance,
    phase: 'Running',
    lines: [],
    done: 2,
    cleaned: false,
  })),
  'check-conformance-poll': withApi(() => conformance),
  'check-conformance-stop': () => ({ end: true }),
  'drill-find': ({ now }) => ({ run: '', holder: null, stopped: true, until: 0, now, end: true }),
  'drill-writer': withApi(() => ({ state: 'started', end: true })),
  'drill-writer-stop': () => ({ end: true }),
  'drill-writes': ({ now }) => ({
    ...{ running: true, ...requests, reads: requests, balancer: requests },
    ...{ sinceLastMs: 10, now, electionMs: null, leases: [], end: true },
  }),
  'drill-watch': withApi(() => ({ end: true })),
  'ready-nodes': withApi((datastore, { fleet, settings }) => {
    const names = settings['NODES']?.split(' ') ?? []
    return {
      ready: readyNodesOf(fleet, datastore).filter((node) => names.includes(nodeName(node))).length,
      end: true,
    }
  }),
  'await-return': withApi((datastore, { fleet, settings }) => {
    const ready = readyNodesOf(fleet, datastore).map(nodeName)
    const name = settings['NODES']?.split(' ').find((wanted) => !ready.includes(wanted))
    return { missing: name ? `${name} is not Ready` : '' }
  }),
  'request-keep': () => ({ end: true }),
  'request-log'({ now, settings }) {
    const kinds = settings['SOURCE'] === 'watch' ? ['api', 'etcd'] : ['write', 'read', 'balancer']
    const lines = kinds.map((kind) => `${now} ${kind} ok 5 1\n`)
    return packedFile(`${lines.join('')}${now}\n`)
  },
  'node-logs': () => ({ packed: packed('') }),
  'record-workloads': ({ now }) => ({ since: Math.floor(now / 1000), end: true }),
  'stop-recorder': () => ({ end: true }),
  'read-links': withApi(() =>
    packedFile(JSON.stringify({ connections: [], mentions: [], nodes: [], fault: '' })),
  ),
  'await-parts': withApi(() => ({ missing: [] })),
  'read-workloads': withApi(() => packedFile(JSON.stringify({ now: 0 }))),
  'pack-node': () => packedFile('["journal.txt",""]\n'),
  'pack-cluster': withApi(() => packedFile('["nodes.txt",""]\n')),
}
