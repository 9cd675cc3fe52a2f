import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import { quorumOf } from '../../../decisions/state/quorum.ts'
import { formatNames, groupedEvidence } from '../../../runtime/name-ranges.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { trueAddresses, trustedPeers } from './etcd/etcd-peers.ts'
import { allHealthy, majority, notAsked } from './etcd/etcd-quorum.ts'
import {
  alarmsKnown,
  enoughVoters,
  membership,
  noAlarm,
  oneCluster,
  oneLeader,
  warnings,
} from './etcd/etcd-rules.ts'
import {
  describeView,
  type EtcdView,
  isPartial,
  isTimeout,
  type Member,
  statesOfVoters,
} from './etcd/etcd-view.ts'
import { answers, missingAnswers, type NodeAnswer } from './probes/query-nodes.ts'
import { warnIfSingle } from './probes/server-parts.ts'
import type { ServerProbe } from './probes/server-script.ts'
import { BRING_BACK, type Check, fail, pass, type Verdict } from './verdict/check.ts'

export const etcd: Check = {
  name: 'etcd',
  concerns: ['etcd'],
  claim: 'Every requested server is a healthy voter in a single etcd cluster with one leader.',
  settles: true,
  onHosts: true,
  worksIsolated: true,
  async run({ servers, wanted, nodes, context }) {
    const verdict = evaluateEtcd(await servers('etcd'), (await wanted())?.servers, context.isForeign)
    return warnIfSingle(verdict, 'etcd', await nodes())
  },
}

/**
 * The most severe finding wins.
 * @param servers the machines that should be members
 * @param wanted how many servers there should be; 0 if unknown
 * @param isForeign whether the user has selected these machines, and may have left some out
 */
export function evaluateEtcd(
  servers: readonly NodeAnswer<ServerProbe>[],
  wanted = 0,
  isForeign = false,
): Verdict {
  const views = answers(servers).map(({ node, answer }) => ({ node, etcd: answer.etcd }))
  const evidence = [...views.map(describeView), ...groupedEvidence(missingAnswers(servers))]
  const members = views.find(({ etcd }) => etcd.members)?.etcd.members
  if (!members) return { ...withoutMembers(servers, views), evidence }
  const voters = statesOfVoters(members, servers, isForeign)
  const names = servers.map(({ node }) => node.name)
  const verdict =
    oneCluster(views) ??
    noAlarm(views) ??
    majority(voters, names) ??
    membership(servers, members, voters, isForeign) ??
    trueAddresses(views, members) ??
    trustedPeers(views) ??
    oneLeader(views, members) ??
    allHealthy(voters) ??
    enoughVoters(members, wanted) ??
    alarmsKnown(views) ??
    warnings(views, members) ??
    pass(describeCluster(members, views))
  return { ...verdict, evidence }
}

/** No server knows the members: either etcd runs nowhere, or nobody could say so in time. */
function withoutMembers(servers: readonly NodeAnswer<ServerProbe>[], views: readonly EtcdView[]): Verdict {
  const on = servers.map(({ node }) => node.name)
  const more = { on, cause: 'etcd', breaks: on } as const
  const isRunning = servers.some(({ node }) => node.state === 'running')
  const isUnknown = views.every(({ etcd }) => Object.values(etcd.errors).some(isTimeout))
  if (servers.length && isRunning && isUnknown)
    return fail('etcd-query-timeout', `the etcd query timed out on ${formatNames(on)}`, BRING_BACK, {
      ...more,
      undecided: true,
    })
  const running = views.filter(({ etcd }) => isPartial(etcd))
  if (running.length) return notAsked(running.map(({ node }) => node.name))
  return fail(
    'etcd-down',
    'etcd does not respond on any server',
    isRunning || !servers.length
      ? 'Read the etcd pod’s log on a server: /var/log/pods/kube-system_etcd-*.'
      : `Start ${formatNames(on)}. etcd then resumes with its existing data.`,
    more,
  )
}

function describeCluster(members: readonly Member[], views: readonly EtcdView[]): string {
  const quorum = quorumOf(members.length)
  const leader = views.find(({ etcd }) => etcd.isLeader)?.node.name
  return `${pluralize(quorum.voters, 'voter')}, quorum ${quorum.needed}, tolerates the loss of ${quorum.tolerated}; leader ${leader}`
}

/** The server whose etcd member is the leader; undefined during an election. */
export function leaderOf(servers: readonly NodeAnswer<ServerProbe>[]): ClusterNode | undefined {
  return answers(servers).find(({ answer }) => answer.etcd.isLeader)?.node
}
