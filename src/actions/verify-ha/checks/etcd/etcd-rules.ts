import { quorumOf, votersOf } from '../../../../decisions/state/quorum.ts'
import { currentCloud } from '../../../../platform/aws/cloud.ts'
import { distinct } from '../../../../runtime/distinct.ts'
import { formatNames } from '../../../../runtime/name-ranges.ts'
import { step } from '../../../../runtime/next-step.ts'
import type { NodeAnswer } from '../probes/query-nodes.ts'
import { fail, type Verdict, warn } from '../verdict/check.ts'
import { type EtcdView, isMember, type Member, namesIn, type Voter } from './etcd-view.ts'
import { DEFRAGMENT, etcdctlLine, MAKE_ROOM } from './etcdctl.ts'
import { MISSING_SERVERS } from './missing-machines.ts'

// Each rule returns its own finding, or undefined.

// Members are read at slightly different moments, so their Raft indexes differ a little. More than this is a lag.
const LAG_LIMIT = 1_000
// etcd refuses writes at 100 % of its quota.
const FULL = 0.8

/** All members agree on what the cluster is. */
export function oneCluster(views: readonly EtcdView[]): Verdict | undefined {
  const clusters = distinct(views.flatMap(({ etcd }) => etcd.status?.clusterId ?? []))
  const serversOf = (cluster: string) =>
    formatNames(views.filter(({ etcd }) => etcd.status?.clusterId === cluster).map(({ node }) => node.name))
  if (clusters.length > 1)
    return fail(
      'separate-clusters',
      `${clusters.length} separate etcd clusters: ${clusters.map(serversOf).join(' | ')}`,
      'Run kubectl get nodes on a server in each cluster. Keep the cluster that has your workloads, and join the other servers to it.',
    )
  const lists = distinct(views.flatMap(({ etcd }) => (etcd.members ? idsOf(etcd.members) : [])))
  if (lists.length > 1)
    return fail(
      'member-lists-differ',
      'members have different member lists',
      `Run ${step('verify-ha')} again, because a member may be joining. If it persists, check TCP 2380 between the servers.`,
    )
  return undefined
}

const idsOf = (members: readonly Member[]) =>
  members
    .map(({ id, learner }) => `${id}${learner ? ' learner' : ''}`)
    .toSorted()
    .join()

/** The members are exactly the servers, and all of them vote. */
export function membership(
  servers: readonly NodeAnswer<unknown>[],
  members: readonly Member[],
  all: readonly Voter[],
  isForeign: boolean,
): Verdict | undefined {
  const [gone, unknown] = [namesIn(all, 'gone'), namesIn(all, 'unknown')]
  const missing = servers.filter(({ node }) => !members.some((member) => isMember(node, member)))
  const learners = members.filter(({ learner }) => learner)
  if (unknown.length)
    return isForeign
      ? fail(
          'voters-unselected',
          `${unknown.length} of ${all.length} voters ${unknown.length === 1 ? 'was' : 'were'} not selected: ${unknown.join(', ')}`,
          'Select their machines too, so that they can be checked. The other voters have a quorum.',
          { on: unknown, cause: 'etcd' },
        )
      : fail(
          'members-unknown',
          `etcd has members that match no machine in this cluster: ${unknown.join(', ')}`,
          `Run ${step(['provision-nodes', 'join-servers'])}. This replaces servers whose machines are confirmed gone, and lists any that may still be running. If you removed a machine’s tags, restore them.`,
          { on: unknown, cause: 'etcd' },
        )
  if (gone.length)
    return fail(
      'members-deleted',
      `etcd still has members whose machines no longer exist: ${gone.join(', ')}`,
      `Run ${step(['provision-nodes', 'join-servers'])} to replace these servers and their etcd members.`,
      { on: gone, cause: 'etcd' },
    )
  if (missing.length)
    return fail(
      'not-joined',
      `servers that did not join etcd: ${missing.map(({ node }) => node.name).join(', ')}`,
      'Read journalctl -u rke2-server there. The usual causes are a closed port 2380 between servers, a wrong token, and an address that has changed.',
      { on: missing.map(({ node }) => node.name), cause: 'etcd' },
    )
  if (learners.length)
    return fail(
      'still-learning',
      `still learning: ${learners.map(({ name, peer }) => name || peer).join(', ')}`,
      `RKE2 promotes a learner once it has caught up, and removes it after 5 minutes without progress. Run ${step('verify-ha')} again.`,
    )
  return undefined
}

/** All members name the same leader in the same term, and exactly one member leads. */
export function oneLeader(views: readonly EtcdView[], members: readonly Member[]): Verdict | undefined {
  const statuses = views.flatMap(({ etcd }) => etcd.status ?? [])
  if (!statuses.length) return undefined
  const leaders = distinct(statuses.map(({ leader }) => leader))
  const leading = views.filter(({ etcd }) => etcd.status && etcd.isLeader)
  const terms = distinct(statuses.map(({ term }) => term))
  const isVoter = votersOf(members).some(({ id }) => id === leaders[0])
  // The leader may be the member that did not answer.
  const isSeen = statuses.some(({ memberId }) => memberId === leaders[0])
  const agree = leaders.length === 1 && isVoter && terms.length === 1
  if (agree && leading.length === (isSeen ? 1 : 0)) return undefined
  return fail(
    'leader-disputed',
    `the members disagree on the leader: they name ${leaders.map((id) => id || 'none').join(', ')}, ${leading.length} leading, terms ${terms.join(', ')}`,
    'An election may be in progress (up to 10 s). If it persists, check latency and packet loss between the servers.',
  )
}

/** There are as many voters as requested: after a lost one was removed, the rest is healthy but tolerates less. */
export function enoughVoters(members: readonly Member[], wanted: number): Verdict | undefined {
  const { voters: count, tolerated } = quorumOf(votersOf(members).length)
  const loss = tolerated ? `the loss of ${tolerated}` : 'no loss'
  if (count < wanted)
    return fail(
      'voters-missing',
      `degraded: ${count} of ${wanted} requested voters, tolerates ${loss}`,
      `Run ${step(['provision-nodes', 'join-servers'])} to create and join the missing servers.`,
      { on: [MISSING_SERVERS] },
    )
  if (count % 2) return undefined
  // The inputs don't allow two: one was lost, or has not joined yet.
  if (!tolerated)
    return fail(
      'two-voters',
      `degraded: ${count} voters, tolerates ${loss}`,
      `Run ${step(['provision-nodes', 'join-servers'], { servers: 3 })}.`,
    )
  return warn(
    'even-voters',
    `${count} voters are no safer than ${count - 1}: both tolerate ${loss}`,
    `Run ${step(['provision-nodes', 'join-servers'], { servers: count + 1 })}.`,
  )
}

/** The rules that only warn: a full database, a lag, mixed versions, a single server. */
export function warnings(views: readonly EtcdView[], members: readonly Member[]): Verdict | undefined {
  const statuses = views.flatMap(({ etcd }) => (etcd.status ? [{ ...etcd.status, quota: etcd.quota }] : []))
  const applied = statuses.map((status) => status.applied)
  const versions = distinct(statuses.map(({ version }) => version))
  const full = statuses.some(({ dbSize, quota }) => quota > 0 && dbSize / quota > FULL)
  if (full)
    return warn(
      'database-nearly-full',
      'the etcd database uses over 80 % of its quota',
      `Raise quota-backend-bytes with etcd-arg, or defragment the database, as root on a server: ${etcdctlLine(DEFRAGMENT)}`,
    )
  if (Math.max(...applied) - Math.min(...applied) > LAG_LIMIT)
    return warn(
      'member-lagging',
      'a member lags behind the others',
      'Check that member’s disk. etcd requires a write latency below 10 ms.',
    )
  if (versions.length > 1)
    return warn(
      'versions-differ',
      `etcd versions differ: ${versions.join(', ')}`,
      'Finish the upgrade. Mixed versions are only supported during an upgrade.',
    )
  if (members.length === 1 && currentCloud().hasSeparateHosts)
    return warn(
      'single-server',
      'if the only server fails, the cluster goes down',
      'Use 3 servers for high availability.',
    )
  return undefined
}

/** Must come before the rule for the quorum: with an alarm, members report that they are unhealthy. */
export function noAlarm(views: readonly EtcdView[]): Verdict | undefined {
  const alarms = distinct(views.flatMap(({ etcd }) => etcd.alarms ?? []))
  if (!alarms.length) return undefined
  const describe = (alarm: string) => {
    const [kind, id] = alarm.split(' ')
    const server = views.find(({ etcd }) => etcd.status?.memberId === id)?.node.name
    return server ? `${kind} on ${server}` : alarm
  }
  return fail(
    'etcd-alarm',
    `alarms: ${alarms.map(describe).join(', ')}`,
    alarms.some((alarm) => alarm.startsWith('NOSPACE'))
      ? `etcd refuses writes until its database has free space again. Run as root on a server: ${etcdctlLine(...MAKE_ROOM)}`
      : `The alarm names the member whose data is corrupt. If another server has no alarm, save a snapshot there (rke2 etcd-snapshot save), then replace the corrupt server. Otherwise keep every server’s disk, and restore a backup under another cluster-name.`,
    // With an alarm, all members refuse writes.
    { cause: 'etcd', breaks: views.map(({ node }) => node.name) },
  )
}

/** Must come after the rules for the quorum and unhealthy members: without a majority etcd can't list alarms. */
export function alarmsKnown(views: readonly EtcdView[]): Verdict | undefined {
  const silent = views.filter(({ etcd }) => etcd.alarms === null)
  if (!silent.length) return undefined
  const why = ({ node, etcd }: EtcdView) => `${node.name}: ${etcd.errors.alarms ?? 'no answer'}`
  return fail(
    'alarms-unknown',
    `could not read etcd’s alarms: ${silent.map(why).join('; ')}`,
    `Run ${step('verify-ha')} again. If the error persists, read the etcd pod’s log on that server: /var/log/pods/kube-system_etcd-*.`,
    { undecided: true },
  )
}
