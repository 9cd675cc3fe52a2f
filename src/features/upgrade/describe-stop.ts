import type { Check } from '../../actions/verify-ha/checks/verdict/check.ts'
import { headlineOf } from '../../actions/verify-ha/report/conclusion.ts'
import type { Report } from '../../actions/verify-ha/report/report.ts'
import { compareVersions } from '../../decisions/values/compare-versions.ts'
import { isAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import { failuresOf, messageOf, UserError } from '../../runtime/errors.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { settingOf, step, thisStep } from '../../runtime/next-step.ts'
import { describeVersions, type RunningNode } from './upgrade-plan.ts'

/** How far an upgrade has come. */
export interface Stop {
  /** The nodes as they were at the start of this run. */
  readonly running: readonly RunningNode[]
  readonly version: string
  /** The names of the nodes that this run has finished. */
  readonly done: readonly string[]
}

/** RKE2 prunes all snapshots that begin with a name. With the version first, none replaces that of another version. */
export const snapshotName = (version: string): string => `${version.replace('+', '-')}-before-upgrade`

/** The newest version that is being replaced; undefined if the nodes only restart. */
const formerVersion = ({ running, version }: Stop): string | undefined =>
  running
    .map((one) => one.version)
    .filter((one) => one !== version)
    .toSorted(compareVersions)
    .at(-1)

function describeState(stop: Stop, without: readonly string[] = []): string {
  const { running, version, done } = stop
  if (!formerVersion(stop))
    return done.length ? `${formatNames(done)} restarted before that` : 'No other node was restarted'
  const others = running.filter(({ node }) => !without.includes(node.name))
  return describeVersions(others.map((one) => (done.includes(one.node.name) ? { ...one, version } : one)))
}

const sentence = (text: string) => (text ? ` ${text}.` : '')

/** The error of a cancelled upgrade. */
export const stoppedBetween = (reason: unknown, stop: Stop): UserError =>
  new UserError(
    `${messageOf(reason)} The upgrade stopped between two nodes: ${formerVersion(stop) || stop.done.length ? describeState(stop) : 'no node was restarted'}.`,
    { code: 'upgrade-cancelled', hint: `Run ${thisStep()} again to resume.` },
  )

/** The error of an upgrade whose step for these nodes has failed with `cause`. */
export function stoppedAt(names: readonly string[], stop: Stop, cause: unknown): UserError {
  const where = `The upgrade stopped at ${formatNames(names)}`
  const state = sentence(describeState(stop, names))
  if (isAwsTrouble(cause))
    return new UserError(`${where}, which could not be verified without AWS.${state}`, {
      code: 'upgrade-stopped',
      hint: `Once AWS can be used again, run ${thisStep()} again to resume.`,
      cause: failuresOf(cause)[0],
    })
  const former = formerVersion(stop)
  const rollback = former
    ? ` RKE2 can’t be downgraded. To roll back, restore the etcd snapshot ${snapshotName(former)} with RKE2 ${former} (actions/upgrade/README.md).`
    : ''
  return new UserError(`${where}.${state}`, {
    code: 'upgrade-stopped',
    hint: `Fix the cause, then run ${thisStep()} again to resume.${rollback}`,
  })
}

/**
 * The error of an upgrade whose settings were rolled back on these nodes.
 * @param isPending whether the settings stay stored, as other nodes may have them
 */
export const rolledBackAt = (names: readonly string[], stop: Stop, isPending: boolean): UserError => {
  const message = `The new settings were rolled back on ${formatNames(names)}, where RKE2 works again.${sentence(describeState({ ...stop, done: formerVersion(stop) ? [...stop.done, ...names] : stop.done }))}`
  return new UserError(message, {
    code: 'settings-rolled-back',
    hint: isPending
      ? `Other nodes may have the new settings, which stay stored. Run ${thisStep()} with corrected values, or with the previous values.`
      : `No node has the new settings, and they are not stored. Correct them, and run ${thisStep()} again.`,
  })
}

/** Whether an upgrade may go on despite these failures. What follows from one counts too: etcd does if a server is cut off. */
export function isRepairable({ findings }: Report, checks: readonly Check[]): boolean {
  const affected = findings.filter(({ status, follows }) => status === 'fail' || follows)
  return (
    affected.length > 0 &&
    affected.every(({ name }) => checks.some((check) => check.name === name && check.repairable))
  )
}

/** The checks before the upgrade have failed. */
export function stoppedBefore(report: Report, checks: readonly Check[]): UserError {
  const notInQuick = checks.flatMap(({ name, slow, onRequest }) => (slow && !onRequest ? name : []))
  const avoidable = report.findings.filter(
    ({ name, undecided, follows }) => undecided && !follows && notInQuick.includes(name),
  )
  const without = avoidable.length
    ? ` To upgrade without the checks that start pods, run ${thisStep()} again with ${settingOf('profile', 'quick')}.`
    : ''
  const repair = isRepairable(report, checks)
    ? ` If the new version is meant to repair this, run ${step('upgrade', { restart: true })} with that version.`
    : ''
  return new UserError(`${headlineOf(report)}. Nothing was upgraded.`, {
    code: 'unhealthy-before-upgrade',
    hint: `The findings above give the cause and what to do.${without || repair}`,
  })
}
