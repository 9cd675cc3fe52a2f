import { gzipSync } from 'node:zlib'
import { parse } from 'yaml'
import { datastoreOf, isHealthy, readyNodesOf, votersOf } from './kubernetes.ts'
import { type Datastore, nodeName } from './machine.ts'
import { namesInRanges, type OnMachine, type Scripts, withApi, wordsOf } from './script.ts'
import { ciliumValuesOf } from './start-scripts.ts'

const packed = (text: string) => gzipSync(text).toString('base64')
const file = (text: string) => ({ parts: 1, part: packed(text), end: true })

const ciliumOf = (datastore: Datastore | undefined) =>
  parse(ciliumValuesOf(datastore?.ciliumManifest ?? '')) ?? {}

function checkNode({ fleet, machine, now }: OnMachine) {
  const datastore = datastoreOf(fleet, machine)
  const others = datastore ? readyNodesOf(fleet, datastore).length - 1 : 0
  const seconds = Math.floor(now / 1000)
  const files = (count: number) => ({
    count,
    broken: [],
    since: seconds - 60,
    next: 'ca',
    until: seconds + 3e8,
  })
  const isServer = machine.disk.unit === 'server'
  const listening = isServer ? [2379, 2380, 6443, 9345, 10250] : [10250]
  return {
    ...(machine.rke2
      ? { agent: 'OK', error: '', listening }
      : { agent: '', error: 'no Cilium', listening: [] }),
    ...{ reached: others, failed: [], blocked: [], slowestMs: 1, slowestTo: '', clockMs: 0, end: true },
    certificates: { now: seconds, own: files(4), authorities: files(isServer ? 5 : 0) },
    disk: { freePercent: 70, path: '/var/lib/rancher/rke2' },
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
  const latency = { count: 500, medianMs: 1, p99Ms: 5 }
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
      ...{ alarms: [], errors: [] },
    },
    snapshots: {
      ...{ disabled: false, schedule: '0 */12 * * *', directory: '/snapshots', s3: false, count: 0 },
      ...{ newest: '', ageSeconds: 0, bytes: 0, fault: '', upSeconds: 600 },
    },
    encryption: { enabled: true, keys: ['aescbc aescbckey 5f0c2a91'], stage: 'start', error: '' },
    latency: { fsync: latency, commit: latency, peers: latency },
    api: { ready: healthy, parts: 37, failed: [], error: healthy ? '' : 'connection refused' },
    clocks: voters.filter((one) => one !== machine).map(({ address }) => ({ of: address, aheadMs: 1 })),
    end: true,
  }
}

function checkCluster(datastore: Datastore, { fleet, settings, now }: OnMachine) {
  const ready = readyNodesOf(fleet, datastore).map(nodeName)
  const expected = JSON.parse(settings['EXPECTED'] ?? '[]')
  const entries = Object.entries(datastore.nodes)
  const nodes = entries.map(([name, { role, version, cordoned, labels, taints }]) => {
    const marks = expected.find(({ names }) => namesInRanges(names).includes(name))
    const wanted: string[] = [...(marks?.labels ?? []), ...(marks?.taints ?? [])]
    return {
      ...{ names: [[name]], version, cordoned, problems: [], stale: false },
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
  const values = ciliumOf(datastore)
  const hubble = Boolean(values.hubble?.enabled)
  return {
    nodes,
    taints: entries.map(([, { taints }]) => taints.map((taint) => taint.replace(/[=:].*/, ''))),
    taintCounts: entries.map(() => 1),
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
      hubble: {
        ...{ enabled: hubble, relay: hubble, answers: hubble, flows: 9, connected: ready.length },
        ...{ nodes: [], unready: [], unavailable: [], error: '' },
      },
    },
    end: true,
  }
}

const requests = { accepted: 20, refused: 0, longestGapMs: 100 }

/** The scripts that only look: checks, the measurement during a change, and logs. */
export const checkScripts: Scripts = {
  'check-node': checkNode,
  'check-server': checkServer,
  'check-cluster': withApi(checkCluster),
  'check-load': () => ({ load: 0.4, processors: 2, waiting: 1 }),
  'check-policies': withApi(() => ({ connected: [true, false, false], end: true })),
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
    ...{ phase: 'Succeeded', reason: '', node: '', total: 5, done: 5, failed: 0 },
    lines: [
      'Ran 5 of 7392 Specs in 41.3 seconds',
      'SUCCESS! -- 5 Passed | 0 Failed | 0 Pending | 7387 Skipped',
    ],
    ...{ continued: false, cleaned: true, end: true },
  })),
  'check-conformance-stop': () => ({ end: true }),
  'drill-find': ({ now }) => ({ run: '', holder: null, stopped: true, until: 0, now, end: true }),
  'drill-writer': withApi(() => ({ state: 'started', end: true })),
  'drill-writer-stop': () => ({ end: true }),
  'drill-writes': ({ now }) => ({
    ...{ running: true, ...requests, reads: requests, balancer: requests },
    ...{ sinceLastMs: 10, now, electionMs: null, leases: [], end: true },
  }),
  'drill-watch': withApi(() => ({ end: true })),
  'request-keep': () => ({ end: true }),
  'find-versions': withApi(({ nodes }) => ({
    versions: [...new Set(Object.values(nodes).map(({ version }) => version))],
    end: true,
  })),
  'request-log'({ now, settings }) {
    const kinds = settings['SOURCE'] === 'watch' ? ['api', 'etcd'] : ['write', 'read', 'balancer']
    const lines = kinds.map((kind) => `${now} ${kind} ok 5 1\n`)
    return file(`${lines.join('')}${now}\n`)
  },
  'node-logs': () => ({ packed: packed('') }),
  'find-pods': withApi(() =>
    file(JSON.stringify({ unready: 0, pods: [], missingNamespaces: [], logs: [], omittedLogs: 0 })),
  ),
  'pack-node': () => file('["journal.txt",""]\n'),
  'pack-cluster': withApi(() => file('["nodes.txt",""]\n')),
}
