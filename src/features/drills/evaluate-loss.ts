import { type Figure, fail, pass, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { quorumOf } from '../../decisions/state/quorum.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { figure, secondsFigure } from './expected-figures.ts'
import type { Writes } from './writer-scripts.ts'

/** The measurements of the drill. Fields are missing if it ended earlier. */
export interface MachineLoss {
  /** The name of the lost machine, or of the zone and its machines. */
  readonly victim: string
  readonly voters: number
  readonly oldLeader: string
  writes?: Writes
  healthy?: number
  newLeader?: string
  /** Seconds until the API answered through every address of the load balancer; also undefined without a load balancer. */
  balancerSeconds?: number | undefined
  /** Seconds until the load balancer removed the lost machines; undefined if it has no health checks of its own. */
  removedSeconds?: number | undefined
  restoredSeconds?: number
  /** Why the drill ended early. */
  error?: string
}

/** @param longestWriteGap how long writes may fail, in seconds */
export function evaluateLoss(loss: MachineLoss, longestWriteGap: number): Verdict {
  const { victim, writes, healthy, error, restoredSeconds } = loss
  const more = { evidence: evidenceOf(loss), figures: figuresOf(loss) }
  if (restoredSeconds === undefined)
    return fail(
      'not-recovered',
      `the cluster has not recovered from the loss of ${victim}: ${error ?? 'unknown reason'}`,
      `Check that ${victim} is running, and read journalctl -u rke2-server there.`,
      more,
    )
  if (error || !writes || healthy === undefined)
    return fail(
      'not-measured',
      `could not measure: ${error ?? 'there were no writes'}`,
      'The cluster has recovered. Run the drill again.',
      more,
    )
  if (healthy < quorumOf(loss.voters).needed)
    return fail(
      'quorum-lost',
      `only ${healthy} voters were healthy without ${victim}`,
      'Read the etcd log on the other servers.',
      more,
    )
  return (
    failIfGapTooLong(writes, longestWriteGap, remedyForGap(writes), more) ??
    pass(
      `${victim} was powered off: writes failed for ${(writes.longestGapMs / 1000).toFixed(1)} s (limit ${longestWriteGap} s), and the cluster recovered ${restoredSeconds.toFixed(0)} s after its restart`,
      more,
    )
  )
}

// With RKE2's timers an election takes 5 to 10 s, and requests that wait for it are sent again within 3 s.
const USUAL_ELECTION_MS = 10_000
const AFTERWARDS_MS = 5_000

/** The advice depends on how much of the gap was the election, and how much came after it. */
export function remedyForGap({ electionMs, longestGapMs }: Writes): string {
  if (electionMs === null)
    return 'etcd kept its leader, so an election was not the cause. Check the load on the servers, and /var/log/pods/kube-system_kube-apiserver-*.'
  const election = `${(electionMs / 1000).toFixed(1)} s`
  if (longestGapMs - electionMs > AFTERWARDS_MS)
    return `etcd had a new leader after ${election}, so the API servers caused the rest of the gap. Check the load on the servers, and /var/log/pods/kube-system_kube-apiserver-*.`
  return electionMs > USUAL_ELECTION_MS
    ? `The election took ${election} instead of the usual 5 to 10 s. Check the servers’ disks, and the latency between the servers.`
    : `The election took ${election}, which is normal with RKE2’s timers. Allow a longer gap with ${settingOf('longest-write-gap', '20s')}.`
}

/** Fails if there were no writes for longer than allowed. */
export function failIfGapTooLong(
  { longestGapMs }: Writes,
  longestWriteGap: number,
  remedy: string,
  more: Parameters<typeof pass>[1],
): Verdict | undefined {
  const gap = longestGapMs / 1000
  if (gap <= longestWriteGap) return undefined
  return fail('write-gap', `writes failed for ${gap.toFixed(1)} s (limit ${longestWriteGap} s)`, remedy, more)
}

function figuresOf(loss: MachineLoss): Figure[] {
  const { writes, oldLeader, newLeader } = loss
  return [
    ...(writes ? requestFigures(writes, oldLeader === newLeader ? 'etcd keeps its leader' : undefined) : []),
    ...secondsFigure('target removed after', loss.removedSeconds),
    ...secondsFigure('load balancer recovered after', loss.balancerSeconds),
    ...secondsFigure('cluster recovered after', loss.restoredSeconds),
  ]
}

/**
 * How long the API was down for its users, and until etcd and each component had a new leader.
 * @param calm why there should be no outage; undefined if the leader was lost
 */
export function requestFigures(
  { accepted, refused, longestGapMs, reads, balancer, electionMs, leases }: Writes,
  calm?: string,
): Figure[] {
  const gap = calm ? { expected: 'under 1 s', source: calm } : undefined
  const sent = balancer.accepted + balancer.refused
  return [
    figure('longest write gap', longestGapMs, 'ms', gap),
    figure('writes accepted', accepted, 'count'),
    figure('writes refused', refused, 'count'),
    figure('longest read gap', reads.longestGapMs, 'ms', gap),
    ...(sent
      ? [
          figure('requests through the load balancer', sent, 'count'),
          figure(
            'failed requests through the load balancer',
            balancer.refused,
            'count',
            calm ? { expected: 'almost none', source: calm } : undefined,
          ),
        ]
      : []),
    ...(electionMs === null ? [] : [figure('new etcd leader after', electionMs, 'ms')]),
    ...(leases.length
      ? [figure('leases taken over after', Math.max(...leases.map(({ idleMs }) => idleMs)), 'ms')]
      : []),
  ]
}

function evidenceOf({ newLeader, oldLeader, healthy, voters, writes, error }: MachineLoss): string[] {
  return [
    newLeader === undefined ? '' : `etcd leader before: ${oldLeader}, after: ${newLeader || 'none'}`,
    healthy === undefined
      ? ''
      : `${healthy} of ${voters} voters healthy during the outage, quorum ${quorumOf(voters).needed}`,
    ...(writes ? requestEvidence(writes) : []),
    error ?? '',
  ].filter(Boolean)
}

export function requestEvidence({ accepted, refused, reads, balancer, leases }: Writes): string[] {
  const sent = balancer.accepted + balancer.refused
  return [
    `${accepted} writes accepted, ${refused} refused or timed out`,
    `${reads.accepted} reads answered, ${reads.refused} refused or timed out`,
    ...(sent
      ? [
          `${((100 * balancer.refused) / sent).toFixed(1)} % of ${sent} requests through the load balancer failed`,
        ]
      : []),
    ...leases.map(({ name, idleMs }) => `${name}: taken over after ${(idleMs / 1000).toFixed(1)} s`),
  ]
}
