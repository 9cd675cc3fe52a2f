import { advice } from '../../../runtime/advice.ts'
import { firstLines, shorten } from '../../../runtime/name-ranges.ts'
import type { NodeProbe } from './probes/node-script.ts'
import { answers, type NodeAnswer } from './probes/query-nodes.ts'
import type { Latency, ServerProbe } from './probes/server-script.ts'
import { type Check, fail, noAnswer, pass, skip, type Verdict, warn } from './verdict/check.ts'

export const disk: Check = {
  name: 'disk',
  claim: 'etcd has low disk and peer latency, and no node is low on disk space.',
  settles: true,
  onHosts: true,
  worksIsolated: true,
  async run(facts) {
    const [servers, nodes] = await Promise.all([facts.servers('etcd'), facts.network()])
    return evaluateDisk(servers, nodes)
  },
}

/** The p99 limits for writes come from etcd's documentation, and the limit for round trips from its alert rules. */
const LIMITS = [
  { of: 'fsync', what: 'log write', limitMs: 10 },
  { of: 'commit', what: 'database write', limitMs: 25 },
  { of: 'peers', what: 'round trip to other servers', limitMs: 150 },
] as const

// Below this, pods are evicted (RKE2's eviction-hard), and soon after that etcd can't write.
const FULL_PERCENT = 5
const LOW_PERCENT = 10

export function evaluateDisk(
  servers: readonly NodeAnswer<ServerProbe>[],
  nodes: readonly NodeAnswer<NodeProbe>[],
): Verdict {
  const incomplete = noAnswer(nodes)
  const disks = answers(nodes)
    .map(({ node: { name }, answer }) => ({ name, ...answer.disk }))
    .toSorted((one, other) => one.freePercent - other.freePercent)
  const measured = answers(servers).flatMap(({ node: { name }, answer }) =>
    LIMITS.map((limit) => ({ name, ...limit, ms: typicalMs(answer.latency[limit.of]) })),
  )
  const space = disks
    .filter(({ freePercent }, index) => index === 0 || freePercent < LOW_PERCENT)
    .map(describeSpace)
  const evidence = [
    ...answers(servers).map(({ node, answer }) => describeLatency(node.name, answer)),
    ...firstLines(space),
  ]
  const full = disks.filter(({ freePercent }) => freePercent < FULL_PERCENT)
  if (full.length) return fail('disk-full', shorten(full.map(describeSpace)), makeSpace(), { evidence })
  if (incomplete) return incomplete
  const silent = answers(servers).filter(({ answer }) => !answer.latency.fsync.count)
  if (silent.length)
    return fail(
      'no-metrics',
      `etcd reports no metrics on ${silent.map(({ node }) => node.name).join(', ')}`,
      'A running etcd serves its metrics at http://127.0.0.1:2381/metrics. See the etcd check.',
      { evidence, on: silent.map(({ node }) => node.name), undecided: true },
    )
  const slow = measured.filter(({ ms, limitMs }) => ms > limitMs)
  const lines = slow.map(
    ({ name, what, ms, limitMs }) => `${name}: ${ms} ms for a ${what} (recommended limit ${limitMs} ms)`,
  )
  const remedy = slow.some(({ of }) => of !== 'peers') ? fasterDisk() : NEARER_SERVERS
  if (slow.length) return warn('etcd-slow', shorten(lines), remedy, { evidence })
  const [fullest] = disks
  if (fullest && fullest.freePercent < LOW_PERCENT)
    return warn('disk-low', shorten(space), makeSpace(), { evidence })
  if (!measured.length) return skip('there is no server whose writes could be measured')
  const slowest = Math.max(...measured.flatMap(({ of, ms }) => (of === 'fsync' ? [ms] : [])))
  return pass(`etcd write latency ${slowest} ms; every disk is at least ${fullest?.freePercent} % free`, {
    evidence,
    figures: [{ name: 'slowest log write of etcd', value: slowest, unit: 'ms' }],
  })
}

// etcd's first minutes are slow: RKE2 unpacks its images, and connections are new. Until those minutes hold under 1 % of the writes,
// the median is used instead of p99. The first few writes are not judged at all.
const FEW = 100
const MANY = 100_000

function typicalMs({ count, medianMs, p99Ms }: Latency): number {
  if (count < FEW) return 0
  return count < MANY ? medianMs : p99Ms
}

const describeLatency = (name: string, { latency }: ServerProbe) =>
  `${name}: ${LIMITS.map(({ of, what }) => `${what} ${latency[of].medianMs} ms, 99 % within ${latency[of].p99Ms} ms`).join('; ')}`

const describeSpace = ({ name, freePercent, path }: { name: string } & NodeProbe['disk']) =>
  `${name}: ${freePercent} % free at ${path}`

export const makeSpace = () =>
  advice({
    aws: 'Enlarge the volume, or find out what is using the space: du -xh -d 3 /var | sort -h | tail. Pods are evicted below 5 %.',
    local:
      'Free disk space on the runner before the cluster starts, or use fewer nodes. Pods are evicted below 5 %.',
  })
const fasterDisk = () =>
  advice({
    aws: 'Give the servers faster disks, such as gp3 with more IOPS, and move other work away from them. iostat -x 5 shows the disk’s load.',
    own: 'Give the servers faster disks, such as SSDs, and move other work away from them. iostat -x 5 shows the disk’s load.',
    local: 'All nodes share the runner’s disk. Use fewer nodes, or a larger runner.',
  })
const NEARER_SERVERS = 'Place the servers in one region, because etcd’s elections require low latency.'
