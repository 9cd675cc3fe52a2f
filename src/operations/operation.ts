import type { ReportOutput, ReportPaths } from '../actions/verify-ha/publish-report.ts'
import type { Finding, Report } from '../actions/verify-ha/report/report.ts'
import type { Verification } from '../actions/verify-ha/verify-run.ts'
import { assertOwner } from '../context/assert-owner.ts'
import type { OpenedContext, ResolvedContext } from '../context/context.ts'
import type { Phases, Step } from '../context/phase.ts'
import { describeStalePruning } from '../decisions/state/applied.ts'
import { assertClusterExists } from '../phases/known-clusters.ts'
import { reportLifetime } from '../phases/lifetime/report-lifetime.ts'
import { checkUnfinished, type Tolerance } from '../phases/unfinished.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import type { NodeRunner } from '../platform/nodes/node-runner.ts'
import type { DeferredAbort } from '../runtime/defer-abort.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { lostSettings } from '../settings/lost-settings.ts'
import { describeUnapplied } from '../settings/resolve/desired-settings.ts'
import { type Intent, needsCluster } from '../settings/resolve/intent.ts'
import type { Requested } from '../settings/resolve/request.ts'
import { resolveSettings } from '../settings/resolve-settings.ts'
import { parseSettings } from '../settings/stored/kept-settings.ts'
import { settingsError } from '../settings/table/settings.ts'
import { defaults, specOf } from '../settings/table/spec.ts'
import { hostPortFaults } from '../settings/values/exposed-ports.ts'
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
  readonly intent: Intent
  /** Completes the request with what comes from elsewhere than the user, such as a backup or the job's earlier steps. */
  prepare?(context: OpenedContext, requested: Requested): Promise<Requested>
  /** @throws UserError with whatever would refuse the run */
  plan(context: ResolvedContext, options: Options, requested: Requested): Promise<Planned>
}

/** A change of a running cluster. */
export interface Change {
  readonly name: string
  readonly paths: ReportPaths
  /** @returns what the cluster's users have noticed meanwhile; undefined if no node was disturbed */
  run(context: ResolvedContext, io: ActionIo<ReportOutput>): Promise<Report | undefined>
}

/** How a plan is carried out. */
export interface Work {
  /** Runs last, if the phases and the verification have passed. */
  readonly onSuccess?: (context: ResolvedContext) => Promise<void>
  /** Steps that follow all others, also after a failure. */
  readonly onFailure?: (context: ResolvedContext) => readonly Step[]
  /** Whether the post step explains a failed job. Only the step that begins a cluster does, so that it happens once. */
  readonly explainsFailure?: boolean
  /** Whether the cluster is ready for the job's next steps after it, so that servers record from then on. */
  readonly startsRecording?: boolean
  readonly phases: Phases
  /** Follows the phases, while requests measure what the cluster's users notice. */
  readonly change?: Change | undefined
  /** Wraps the change and the verification, to run the user's command at the same time. */
  readonly aroundChange?: (work: () => Promise<void>) => Promise<void>
  readonly verify?: Verification
  /** For a change without `verify`: the failures that it has caused, for its report. */
  readonly checkChange?: (context: ResolvedContext) => Promise<Finding[]>
  /** Whether `teardown` applies at the end of the job. */
  readonly mayDelete?: boolean
}

/** What a command or action does to a cluster: a plan, and a list of phases. `operate` does the rest. */
export interface Operation<Inputs, Planned extends Plan, Output extends string = never>
  extends Planner<Inputs, Planned> {
  /** Called before the plan. Returns the runner for the phases, if they get one of their own. */
  prepareRunner?(context: OpenedContext): NodeRunner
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
  opened: OpenedContext,
  { options, requested: given }: { options: Options; requested: Requested },
): Promise<{ context: ResolvedContext; plan: Planned }> {
  const faults = currentCloud().isOnThisMachine ? [] : hostPortFaults(specOf(given.chosen))
  if (faults.length) throw settingsError(faults)
  await assertOwner(opened)
  const { intent } = planner
  if (needsCluster(intent)) await assertClusterExists(opened)
  const requested = (await planner.prepare?.(opened, given)) ?? given
  const context = await resolveSettings(opened, requested, intent)
  if (context.changes.areLost && intent !== 'recover') throw lostSettings(context.spec.clusterName)
  checkUnfinished(planner, context, requested)
  await assertNothingOmitted(context, intent)
  const log = planner.name ? context.log.scoped(planner.name) : context.log
  const plan = await planner.plan({ ...context, log }, options, requested)
  reportChanges(context)
  warnAboutServers(context)
  for (const line of [...(plan.notes ?? []), ...numbered(plan.steps)]) log.info(line, { type: 'plan' })
  return { context, plan }
}

export const numbered = (steps: readonly string[]): string[] => steps.map((text, i) => `${i + 1}. ${text}`)

/** Logs each setting that the run changes, with who gets it, and the new expiry. */
export function reportChanges(context: ResolvedContext): void {
  const { changes, log, spec } = context
  const { clusterName: cluster } = spec
  if (changes.view.disagreement) log.info(`${cluster}: ${changes.view.disagreement}`)
  for (const line of changes.changed) log.info(`new setting: ${line}`)
  if (changes.unapplied.length) log.warning(describeUnapplied(cluster, changes.unapplied))
  if (spec.backupKeep !== defaults()['backup-keep'] && 'backup-keep' in changes.chosen && !spec.backupTo)
    log.warning('backup-keep has no effect without backup-to')
  reportLifetime(context)
}

/** Warns if what the servers do differs from the stored settings. */
function warnAboutServers({ changes, log, spec }: ResolvedContext): void {
  if (!changes.stored) return
  const { applied, stored } = changes
  const pruning = describeStalePruning(spec.clusterName, parseSettings(stored), applied)
  if (pruning) log.warning(pruning)
}
