import { recoverAdvice } from '../../../../decisions/failures/last-resort.ts'
import { quorumOf } from '../../../../decisions/state/quorum.ts'
import { compact } from '../../../../runtime/compact.ts'
import { formatNames } from '../../../../runtime/name-ranges.ts'
import { step } from '../../../../runtime/next-step.ts'
import { BRING_BACK, fail, type Verdict } from '../verdict/check.ts'
import { namesIn, type Voter } from './etcd-view.ts'

/**
 * Fails without a quorum. One healthy voter proves that there is one, whatever is known of the others.
 * @param servers the names of all servers: without a quorum, no API server works
 */
export function majority(all: readonly Voter[], servers: readonly string[]): Verdict | undefined {
  if (namesIn(all, 'healthy').length) return undefined
  const { voters: count, needed, tolerated } = quorumOf(all.length)
  const breaking = { cause: 'etcd', breaks: servers } as const
  const lost = namesIn(all, 'down', 'stopped', 'gone')
  // Whatever explains it, a lost quorum is a failure of its own: it is what people look for in the report.
  if (lost.length > tolerated)
    return fail(
      'quorum-lost',
      `quorum lost: 0 of ${count} voters healthy, ${needed} needed`,
      remedyForLoss(all),
      breaking,
    )
  // A voter that could not be asked knows a leader, or is healthy. `allHealthy` reports it.
  if (namesIn(all, 'unasked').length) return undefined
  const more = { ...breaking, on: all.map(({ name }) => name) }
  const silent = namesIn(all, 'silent')
  if (silent.length + lost.length === count)
    return fail(
      'etcd-timeout',
      `etcd timed out on ${formatNames(silent)}`,
      `A timeout does not mean that etcd is lost. Run ${step('verify-ha')} again in a few minutes. top shows what is keeping these servers busy.`,
      { ...more, undecided: true },
    )
  const electing = namesIn(all, 'unhealthy')
  const others = all.length > electing.length ? `, and the others did not respond or were not queried` : ''
  const isLost = electing.length + lost.length > tolerated
  return fail(
    isLost ? 'quorum-lost' : 'no-leader',
    `${isLost ? 'quorum lost: ' : ''}etcd has no leader: ${electing.length} of ${count} voters ${electing.length === 1 ? 'reports' : 'report'} none${others}`,
    'An election may be in progress (up to 10 s). If it persists, check that all servers are running and that TCP 2380 is open between them.',
    isLost ? breaking : more,
  )
}

/** The remedy for a lost quorum. It advises giving up members only if their machines no longer exist. */
function remedyForLoss(all: readonly Voter[]): string {
  const [stopped, down, gone] = [namesIn(all, 'stopped'), namesIn(all, 'down'), namesIn(all, 'gone')]
  const remaining = all.filter(({ state }) => state !== 'gone')
  const isKnown = remaining.every(({ state }) => state === 'unhealthy' || state === 'down')
  if (remaining.length < quorumOf(all.length).needed && isKnown) return recoverAdvice(gone)
  return compact([
    stopped.length && `Start ${formatNames(stopped)}.`,
    down.length &&
      `Run systemctl restart rke2-server on ${formatNames(down)}, and if etcd does not start, read /var/log/pods/kube-system_etcd-* there.`,
    'The API is down until a majority of the servers is back, and then recovers automatically.',
    `If no majority can come back, and rke2-action created the cluster, run ${step('recover')}.`,
  ]).join(' ')
}

/** Has no `cause`, because a port that could not be read explains no other failure. */
export const notAsked = (names: readonly string[]): Verdict =>
  fail(
    'etcd-not-asked',
    `etcd runs on ${formatNames(names)}, but could not be asked for its state`,
    'The evidence has the error. On that server, etcd must answer on 127.0.0.1, at port 2381 and at 2382 or 2379. Check etcd-arg and the machine’s firewall.',
    { on: names, undecided: true },
  )

/** Fails unless every voter is healthy: with a bare majority the cluster works, but can't lose another one. */
export function allHealthy(all: readonly Voter[]): Verdict | undefined {
  const healthy = namesIn(all, 'healthy')
  if (healthy.length === all.length) return undefined
  const silent = namesIn(all, 'silent')
  const bad = namesIn(all, 'unhealthy', 'down', 'stopped')
  const unasked = namesIn(all, 'unasked')
  if (unasked.length && !bad.length && !silent.length) return notAsked(unasked)
  const more = { on: [...bad, ...silent], cause: 'etcd' } as const
  const count = `${healthy.length} of ${all.length} voters healthy`
  const unanswered = compact([
    silent.length && `no answer from ${formatNames(silent)}`,
    unasked.length && `${formatNames(unasked)} could not be asked`,
  ])
  if (!bad.length)
    return fail('no-answer', [count, ...unanswered].join('; '), BRING_BACK, { ...more, undecided: true })
  const spare = healthy.length + silent.length + unasked.length - quorumOf(all.length).needed
  return fail(
    'voters-unhealthy',
    [
      `degraded: ${count}, tolerates ${spare > 0 ? `the loss of ${spare} more` : 'no further loss'}`,
      `unhealthy: ${bad.join(', ')}`,
      ...unanswered,
    ].join('; '),
    bad.length === namesIn(all, 'stopped').length
      ? `Start ${formatNames(bad)}.`
      : 'Check that the server and its etcd pod are running (crictl ps, /var/log/pods/kube-system_etcd-*).',
    more,
  )
}
