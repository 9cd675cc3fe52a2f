import type { Concern } from '../../../../decisions/failures/user-settings.ts'
import { formatNames, groupedEvidence } from '../../../../runtime/name-ranges.ts'
import type { Finding } from '../../report/report.ts'
import type { Traffic } from '../../report/traffic.ts'
import type { Facts } from '../probes/facts.ts'
import { missingAnswers, type NodeAnswer } from '../probes/query-nodes.ts'
import type { KnownFailure } from './known-failures.ts'

/**
 * A check of a cluster. It reads what it needs from `facts`, which fetches each thing once
 * for all checks. For anything else it runs its own script on the nodes: `queryNodes(facts.context, …)`.
 */
export interface Check {
  /** Kebab-case, also the file name. */
  readonly name: string
  /** What is true if it passes, in one sentence. */
  readonly claim: string
  /** A retry a little later may help: a node may still be starting. */
  readonly settles?: true
  /** It begins once the load balancer has checked its servers, and no other check waits for it. It can't use the test pods. */
  readonly needsBalancer?: true
  /** If this throws, the check could not run, which is a failure. */
  run(facts: Facts): Promise<Verdict>
  /** The check starts pods, so the profile `quick` leaves it out. */
  readonly slow?: true
  /** The check pulls images, so the profile `local` leaves it out too. */
  readonly pullsImages?: true
  /** The check only runs if it is named. Otherwise the report does not list it as skipped. */
  readonly onRequest?: true
  /** The profile `full` includes the check too, for clusters with `profile: cis`. */
  readonly ifHardened?: true
  /** The check is skipped in a cluster with another network plugin. */
  readonly needsCilium?: true
  /** What it checks works without the pod network, so a fault of pods never explains its failure. */
  readonly onHosts?: true
  /** The check also runs in an isolated restore, which has only a control plane. */
  readonly worksIsolated?: true
  /** `upgrade` may try to repair its failure: a wrong setting or a stuck node can cause it, and restarts remain safe for etcd. */
  readonly repairable?: true
  /** Whose settings can make it fail, unless the failure itself says so. */
  readonly concerns?: readonly Concern[]
  /** Replaces `run` in a check that applies `known-failures` itself, before it has a verdict. */
  runKnowing?(facts: Facts, known: readonly KnownFailure[]): Promise<Verdict>
}

/** A measured number, for reports. */
export type Figure = Readonly<Finding['figures'][number]>

interface Details
  extends Partial<
    Pick<
      Finding,
      | 'unreached'
      | 'requests'
      | 'events'
      | 'application'
      | 'losses'
      | 'parts'
      | 'paths'
      | 'untested'
      | 'missing'
    >
  > {
  /** What was found, in one sentence. */
  readonly detail: string
  /** Shown below `detail`, one per line. */
  readonly facts?: readonly string[]
  /** The facts behind it, one per line. */
  readonly evidence?: readonly string[]
  readonly figures?: readonly Figure[]
  /** Workloads on one node that a drill's application was not seen to use. The report calls them `notTested`. */
  readonly bystanders?: Finding['notTested']
  /** Every request that a drill has sent. */
  readonly traffic?: Traffic
  /** Other warnings for the log, such as outdated settings of the check. */
  readonly notes?: readonly string[]
}

/**
 * Kinds of faults that break other things, the deepest first: a machine that was not selected, one that does not run or is overloaded, one that is
 * cut off, a closed port, RKE2, etcd, the API server, the kubelet, Cilium, the start or the paths of pods.
 */
export const CAUSES = [
  'selection',
  'machine',
  'network',
  'port',
  'rke2',
  'etcd',
  'api',
  'kubelet',
  'cilium',
  'pod',
] as const

/** These fields link a finding to the deeper one that explains it, so that one cause gives one finding. */
interface FailureOrigin {
  /**
   * The nodes that the finding is about, if a deeper fault of all of them would explain it entirely. An entry with several nodes is explained by any one of
   * them, such as a connection by its two ends.
   */
  readonly on?: readonly (string | readonly string[])[]
  /** The kind of fault. The finding explains shallower findings about the nodes in `breaks`, which defaults to `on`. */
  readonly cause?: (typeof CAUSES)[number]
  readonly breaks?: readonly string[]
  /** Whose settings can have caused it, the likeliest first. */
  readonly concerns?: readonly Concern[]
}

/** What `known-failures` can explain. */
interface ListedFailures {
  /** Every single failure, to compare with known failures. Undefined if the list would not be complete. */
  readonly failures?: readonly string[]
}

interface Settling {
  /** Seconds that it may take to clear by itself. The check is retried for at least that long. */
  readonly settlesWithin?: number
}

export interface FailOptions extends FailureOrigin, ListedFailures, Settling {
  /** The check found no fault, but could not find out whether there is one. */
  readonly undecided?: true
  /** A setting is wrong, so the check is not retried. */
  readonly isFinal?: true
  /** A request got a wrong answer, which a busy machine doesn't cause. The check is retried only briefly. */
  readonly isAnswered?: true
}

interface WarnOptions extends FailureOrigin, ListedFailures, Settling {
  /** The warning usually clears by itself, so it is retried like a failure of a check that settles. */
  readonly temporary?: true
  /** The cluster works, but may not survive a loss that it should. */
  readonly reducesAvailability?: true
}

interface WithRemedy extends Details {
  /** Names the kind of problem in kebab-case, such as `quorum-lost`. It outlasts changes of wording, and is not part of the report. */
  readonly code: Lowercase<string>
  readonly remedy: string
  /** Its parts, if it has several. */
  readonly faults?: readonly Pick<CheckProblem, 'detail' | 'remedy' | 'concerns'>[]
}

/** `skip` needs a reason, which is its detail. */
export type Verdict =
  | (Details & { readonly status: 'pass' })
  | (Details & Pick<Finding, 'skipReason'> & { readonly status: 'skip'; readonly wayOut?: string })
  | CheckProblem

export type CheckProblem =
  | (WithRemedy & FailOptions & { readonly status: 'fail' })
  | (WithRemedy & WarnOptions & { readonly status: 'warn' })

type More = Omit<Details, 'detail'>

export const pass = (detail: string, more: More = {}): Verdict => ({ status: 'pass', detail, ...more })

type Skipped = Extract<Verdict, { status: 'skip' }>

export const skip = (reason: string): Skipped => ({ status: 'skip', detail: reason })

/** The cluster does without what the check tests. That is a caveat, even if the user has named the check. */
export const notApplicable = (reason: string): Skipped => ({ ...skip(reason), untested: [reason] })

/** The test can't run, for a reason that is not a fault. A gate, or a check that the user has named, then fails with `wayOut` as the remedy. */
export const notRun = (reason: string, wayOut: string): Skipped => ({
  status: 'skip',
  detail: reason,
  wayOut,
  untested: [reason],
})

export function fail(
  code: CheckProblem['code'],
  detail: string,
  remedy: string,
  more?: More & FailOptions,
): CheckProblem {
  return { status: 'fail', code, detail, remedy, ...more }
}

export function warn(
  code: CheckProblem['code'],
  detail: string,
  remedy: string,
  more?: More & WarnOptions,
): CheckProblem {
  return { status: 'warn', code, detail, remedy, ...more }
}

/** The failure of a check that starts its tests through a server, in a cluster without any. */
export const noServers = (): Verdict =>
  fail('no-servers', 'could not run: the cluster has no servers', 'Create the cluster first.', {
    undecided: true,
  })

export const BRING_BACK = 'Bring back the nodes that don’t respond. The evidence shows the reason for each.'

/** The failure of a check that needs an answer from each node, and lacks some; undefined if all have answered. */
export function noAnswer(nodes: readonly NodeAnswer<unknown>[]): Verdict | undefined {
  if (!nodes.length) return fail('no-nodes', 'the cluster has no nodes', 'Create the cluster first.')
  const silent = missingAnswers(nodes)
  if (!silent.length) return undefined
  return fail('no-answer', `no answer from ${formatNames(silent.map(({ name }) => name))}`, BRING_BACK, {
    evidence: groupedEvidence(silent),
    undecided: true,
    on: silent.map(({ name }) => name),
  })
}
