import type { ReportOutput, ReportPaths } from '../actions/verify-ha/publish-report.ts'
import type { Finding, Report } from '../actions/verify-ha/report/report.ts'
import type { Verification } from '../actions/verify-ha/verify-run.ts'
import { assertOwner } from '../context/assert-owner.ts'
import type { Context } from '../context/context.ts'
import { lostSettings } from '../context/lost-settings.ts'
import type { Phases, Step } from '../context/phase.ts'
import type { Requested } from '../context/read-spec.ts'
import { resolveSettings } from '../context/resolve-settings.ts'
import { describeUnapplied } from '../decisions/settings/desired-settings.ts'
import { hostPortFaults } from '../decisions/settings/exposed-ports.ts'
import { parseSettings } from '../decisions/settings/kept-settings.ts'
import { settingsError } from '../decisions/settings/settings.ts'
import { defaults } from '../decisions/settings/spec.ts'
import { describeStalePruning } from '../decisions/state/applied.ts'
import { assertClusterExists } from '../phases/known-clusters.ts'
import { reportLifetime } from '../phases/lifetime/report-lifetime.ts'
import { checkUnfinished, type Tolerance } from '../phases/unfinished.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import type { DeferredAbort } from '../runtime/defer-abort.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { assertNothingOmitted } from './assert-nothing-omitted.ts'
import type { Note } from './with-cluster-lease.ts'

/** What an operation would do. */
export interface Plan {
  /** The steps in order, as text for the user. Empty if there is nothing to do. */
  readonly steps: readonly string[]
  /** What the user has to know before the steps run. */
  readonly notes?: readonly string[]
}

/** The half of an operation that changes nothing. `plan`, a dry run and the run itself all use it. */
export interface Planner<Options, Planned extends Plan> extends Tolerance {
  /** The scope of its lines in the log. Undefined if its phases are the scopes. */
  readonly name?: string
  /** Whether it works on a cluster without machines. */
  readonly mayBeMissing?: boolean
  /** Whether it restarts RKE2, and so applies pending settings. */
  readonly restarts?: boolean
  /** Whether it works on a cluster whose stored settings were deleted. */
  readonly mayLackSettings?: boolean
  /** Whether it works on a cluster without a quorum, whose API is not worth waiting for. */
  readonly mayLackQuorum?: boolean
  /** Whether it creates no IAM roles, and so works while IAM is down. */
  readonly keepsRoles?: boolean
  /** Whether it removes a group of agents that `node-groups` leaves out, after a confirmation. */
  readonly confirmsRemovals?: boolean
  /** Adds settings that come from elsewhere than the user. */
  prepare?(context: Context, requested: Requested): Promise<Requested>
  /** @throws UserError with whatever would refuse the run */
  plan(context: Context, options: Options, requested: Requested): Promise<Planned>
}

/** Phases that change a running cluster. */
export interface Change {
  readonly name: string
  readonly phases: Phases
  readonly paths: ReportPaths
  /** Runs `work`, and reports what the cluster's users have noticed meanwhile. */
  measure(
    context: Context,
    io: ActionIo<ReportOutput>,
    work: (context: Context) => Promise<void>,
  ): Promise<Report>
}

/** How a plan is carried out. */
export interface Work {
  /** Runs last, if the phases and the verification have passed. */
  readonly onSuccess?: (context: Context) => Promise<void>
  /** Steps that follow all others, also after a failure. */
  readonly onFailure?: (context: Context) => readonly Step[]
  /** Whether the post step explains a failed job. Only the step that begins a cluster does, so that it happens once. */
  readonly explainsFailure?: boolean
  /** Whether the cluster is ready for the job's next steps after it, so that servers record from then on. */
  readonly startsRecording?: boolean
  readonly phases: Phases
  /** Phases that follow, while requests measure what the cluster's users notice. */
  readonly change?: Change | undefined
  /** Wraps the change and the verification, to run the user's command at the same time. */
  readonly aroundChange?: (work: () => Promise<void>) => Promise<void>
  readonly verify?: Verification
  /** For a change without `verify`: the failures that it has caused, for its report. */
  readonly checkChange?: (context: Context) => Promise<Finding[]>
  /** Whether `teardown` applies at the end of the job. */
  readonly mayDelete?: boolean
}

/** What a command or action does to a cluster: a plan, and a list of phases. `operate` does the rest. */
export interface Operation<Inputs, Planned extends Plan, Output extends string = never>
  extends Planner<Inputs, Planned> {
  /** Whether it has the outputs `cluster`, `rke2-version` and `expires-at` of the cluster. Default true. */
  readonly reportsCluster?: boolean
  /** Whether it has the output `steps`. */
  readonly reportsSteps?: boolean
  /** Whether its phases share the answers of scripts that only read, which are also requested early. */
  readonly cachesProbes?: boolean
  /** Whether it creates the roles again that machines have lost. Otherwise it refuses to run without them. */
  readonly repairsRoles?: boolean
  /** Whether jobs of one run may all do this to one cluster, each between the steps of the others. */
  readonly sharesCluster?: boolean
  /** Whether it ends before the job's credentials do. */
  isShort?(inputs: Inputs, io: ActionIo): boolean
  work(
    plan: Planned,
    inputs: Inputs,
    io: ActionIo<Output> & { readonly deferred: DeferredAbort; readonly note: Note },
  ): Work
}

/**
 * Reads what the cluster should be, plans an operation, and logs both. Changes nothing.
 * @throws UserError with whatever would refuse the run
 */
export async function planOperation<Options, Planned extends Plan>(
  planner: Planner<Options, Planned>,
  opened: Context,
  { options, requested: given }: { options: Options; requested: Requested },
): Promise<{ context: Context; plan: Planned }> {
  const faults = currentCloud().isOnThisMachine ? [] : hostPortFaults(opened.spec)
  if (faults.length) throw settingsError(faults)
  await assertOwner(opened)
  if (!planner.mayBeMissing) await assertClusterExists(opened)
  const requested = (await planner.prepare?.(opened, given)) ?? given
  const creates = Boolean(planner.finishes?.includes('creation'))
  const { restarts, mayLackQuorum, keepsRoles } = planner
  const context = await resolveSettings(opened, requested, { restarts, creates, mayLackQuorum, keepsRoles })
  if (context.changes?.areLost && !planner.mayLackSettings) throw lostSettings(context.spec.clusterName)
  await checkUnfinished(planner, context, requested)
  await assertNothingOmitted(context, planner.confirmsRemovals)
  const log = planner.name ? context.log.scoped(planner.name) : context.log
  const plan = await planner.plan({ ...context, log }, options, requested)
  reportChanges(context)
  warnAboutServers(context)
  for (const line of [...(plan.notes ?? []), ...numbered(plan.steps)]) log.info(line, { type: 'plan' })
  return { context, plan }
}

export const numbered = (steps: readonly string[]): string[] => steps.map((text, i) => `${i + 1}. ${text}`)

/** Logs each setting that the run changes, with who gets it, and the new expiry. */
export function reportChanges(context: Context): void {
  const { changes, log, spec } = context
  if (!changes) return
  const { clusterName: cluster } = spec
  if (changes.view.disagreement) log.info(`${cluster}: ${changes.view.disagreement}`)
  for (const line of changes.changed) log.info(`new setting: ${line}`)
  if (changes.unapplied.length) log.warning(describeUnapplied(cluster, changes.unapplied))
  if (spec.backupKeep !== defaults()['backup-keep'] && 'backup-keep' in changes.chosen && !spec.backupTo)
    log.warning('backup-keep has no effect without backup-to')
  reportLifetime(context)
}

/** Warns if what the servers do differs from the stored settings. */
function warnAboutServers({ changes, log, spec }: Context): void {
  if (!changes?.stored) return
  const { applied, stored } = changes
  const pruning = describeStalePruning(spec.clusterName, parseSettings(stored), applied)
  if (pruning) log.warning(pruning)
}
