import { shorten } from '../../../runtime/name-ranges.ts'
import { type Verdict, warn } from '../verdict/check.ts'

/** One verdict from those on hosts and on pods. It ends with what was not tested. */
export function combineVerdicts(hosts: Verdict, pods: Verdict): Verdict {
  // What only hides Cilium's health endpoints does not matter once pods have tried the real paths.
  const untested = [...(pods.status === 'skip' ? (hosts.untested ?? []) : []), ...(pods.untested ?? [])]
  const verdict = worseOf(hosts, pods)
  const namesRest = untested.length > 0 && (verdict.status === 'pass' || verdict.status === 'warn')
  return {
    ...verdict,
    detail: namesRest ? `${verdict.detail}; not tested: ${shorten(untested, 3)}` : verdict.detail,
    evidence: [
      ...(hosts.evidence ?? []),
      ...(pods.evidence ?? []),
      ...untested.map((line) => `not tested: ${line}`),
    ],
    figures: hosts.figures ?? [],
    ...(hosts.unreached && { unreached: [...hosts.unreached, ...(pods.unreached ?? [])] }),
    ...(pods.paths && { paths: pods.paths }),
    untested,
  }
}

type Failure = Extract<Verdict, { status: 'fail' }>

function worseOf(hosts: Verdict, pods: Verdict): Verdict {
  if (hosts.status === 'fail') return pods.status === 'fail' ? bothFailures(hosts, pods) : hosts
  if (hosts.status === 'skip') return pods.status === 'skip' && !pods.wayOut ? hosts : pods
  if (pods.status === 'skip') return pods.wayOut ? warn('not-tested', hosts.detail, pods.wayOut) : hosts
  return pods.status === 'pass' ? { ...hosts, detail: `${hosts.detail}; ${pods.detail}` } : pods
}

function bothFailures({ failures, ...hosts }: Failure, pods: Failure): Verdict {
  const listed = failures && pods.failures && { failures: [...failures, ...pods.failures] }
  // Nothing works for a node that is cut off.
  if (pods.undecided || hosts.cause === 'network') return { ...hosts, ...listed }
  return {
    ...hosts,
    ...listed,
    detail: `${hosts.detail}. Also, ${pods.detail}`,
    remedy: `${hosts.remedy} ${pods.remedy}`,
    on: hosts.on?.length && pods.on?.length ? [...hosts.on, ...pods.on] : [],
  }
}
