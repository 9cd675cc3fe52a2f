import { join } from 'node:path'
import type { Context } from '../context/context.ts'
import { readPendingSettings } from '../context/resolve-settings.ts'
import { isIsolated } from '../decisions/settings/backups.ts'
import { allNodes, type ClusterNodes, type MachineCounts } from '../decisions/state/nodes.ts'
import { ifWithoutPods, restoreCheck } from '../features/backups/verify/restore.ts'
import { awaitFirstChecks } from '../phases/balancer/health-checks.ts'
import { redactSecrets } from '../platform/nodes/redact-secrets.ts'
import { firstLineOf } from '../runtime/errors.ts'
import { DETAIL } from '../runtime/events.ts'
import { loadChecks } from './checks/all-checks.ts'
import type { CheckContext } from './checks/probes/check-context.ts'
import { checkContextOf } from './checks/probes/check-context-of.ts'
import { weighWarning } from './checks/verdict/advice.ts'
import { type Check, fail, skip, type Verdict } from './checks/verdict/check.ts'
import { followCauses } from './checks/verdict/follow-causes.ts'
import { type KnownFailure, withKnownFailures } from './checks/verdict/known-failures.ts'
import { type CheckResult, runChecks } from './checks/verdict/run-checks.ts'
import {
  ifApplicable,
  type Selection,
  type SkippedCheck,
  selectChecks,
} from './checks/verdict/select-checks.ts'
import { drillsOf, selectDrills } from './drills/all-drills.ts'
import type { Drill } from './drills/drill.ts'
import { findVictim } from './drills/find-victim.ts'
import { awaitOtherDrill, healKilledDrill } from './drills/other-drill.ts'
import { runDrill } from './drills/run-drill.ts'
import { withStandIns } from './mark-stand-ins.ts'
import { usualConcerns, withFaults } from './point-to-settings.ts'
import { type Finding, type Report, verdictOf } from './report/report.ts'
import { trafficCsv } from './report/traffic.ts'
import { writeText } from './report/write-views.ts'
import type { TrafficOptions } from './traffic-inputs.ts'

export interface VerifyOptions
  extends Selection,
    Pick<
      CheckContext,
      'conformance' | 'connectivityTest' | 'cisImage' | 'expectsEncryption' | 'testNamespace'
    > {
  readonly knownFailures: readonly KnownFailure[]
  /** Names of drills; empty is none. */
  readonly drills: readonly string[]
  /** The node or pod that drills power off. */
  readonly victim?: string | undefined
  /** Whether the cluster has just been restored. Later on, only an isolated cluster still matches its backup. */
  readonly restored?: boolean | undefined
  /** Seconds. */
  readonly settleTime: number
  /** Seconds. */
  readonly longestWriteGap: number
  readonly traffic?: TrafficOptions
}

/** What a start still does while its cluster is checked. */
export type EndOfStart = Required<Pick<CheckContext, 'awaitBalancer' | 'awaitStart'>>

/**
 * Runs the selected checks, then, only if none failed, the drills. An unhealthy cluster is a result, never an exception.
 * @param wanted how many machines there should be, if this run knows: the machines' own tags may be from a larger cluster
 */
export async function verifyCluster(
  context: Context,
  options: VerifyOptions,
  wanted?: MachineCounts,
  start?: EndOfStart,
): Promise<Report> {
  const [report, pending] = await Promise.all([
    runVerification(context, options, wanted, start),
    readPending(context),
  ])
  return { ...report, ...pending }
}

/** The part of a report about settings. The checks report what is wrong with AWS, so a failure here only says that nothing is known. */
export async function readPending(context: Context): Promise<Pick<Report, 'pendingSettings'>> {
  const pendingSettings = await readPendingSettings(context).catch((error: unknown) => {
    if (!context.signal.aborted)
      context.log.warning(`it is not known whether settings are pending: ${firstLineOf(error)}`)
    return ['unknown']
  })
  return pendingSettings.length ? { pendingSettings } : {}
}

async function runVerification(
  context: Context,
  options: VerifyOptions,
  wanted?: MachineCounts,
  start?: EndOfStart,
): Promise<Report> {
  const { conformance, connectivityTest, cisImage } = options
  // Only the two counts are copied, because advice prints this object and callers pass the whole spec.
  const counts = wanted && { servers: wanted.servers, agents: wanted.agents }
  const awaitBalancer = async () => (options.settleTime ? awaitFirstChecks(context) : undefined)
  const checkContext = {
    ...checkContextOf(context, counts),
    conformance,
    connectivityTest,
    cisImage,
    awaitBalancer,
    ...start,
  }
  if (!options.restored && !isIsolated(context.spec)) return verifyWith(checkContext, options)
  const usual = await loadChecks()
  const restore = restoreCheck(isIsolated(context.spec))
  const checks = [restore, ...(isIsolated(context.spec) ? usual.map(ifWithoutPods) : usual)]
  const hasNames = options.checks.some((item) => !item.startsWith('!'))
  const withRestore = hasNames ? { ...options, checks: [restore.name, ...options.checks] } : options
  return verifyWith(checkContext, withRestore, checks)
}

/** Verifies any cluster, also outside of AWS. */
export async function verifyWith(
  context: CheckContext,
  options: VerifyOptions,
  given?: readonly Check[],
): Promise<Report> {
  const checks = (given ?? (await loadChecks()))
    .map(context.isForeign ? ifApplicable : (check) => check)
    .map((check) => withKnownFailures(check, options.knownFailures))
  const startedAt = context.clock.now()
  await healKilledDrill(context)
  const nodes = await context.nodes()
  const { selected, left, startsPods } = selectChecks(options, checks, startedAt)
  const { expectsEncryption, testNamespace } = options
  context.log.info(`running checks: ${selected.map(({ name }) => name).join(', ') || 'none'}`, DETAIL)
  const results = followCauses(
    await runUndisturbed(
      { ...context, startsPods, expectsEncryption, testNamespace },
      selected,
      options.settleTime,
    ),
  ).toSorted(lostQuorumFirst)
  await context.awaitStart?.()
  for (const note of results.flatMap(({ verdict }) => verdict.notes ?? [])) context.log.warning(note)
  const findings = [
    ...results.map(({ check, verdict, seconds, ...result }) => ({
      ...toCheckFinding(context, { ...result, check, verdict, seconds }, nodes),
      ...(result.follows ? { follows: [...result.follows] } : {}),
      startedAfter: (result.startedAt - startedAt) / 1000,
    })),
    ...left.map(({ check, skipped }) => toSkipped(check, skipped)),
  ]
  const drilled = await runDrills(context, { checked: findings, nodes, startedAt }, options)
  return reportOf(context, nodes, [...findings, ...drilled], startedAt)
}

function toCheckFinding(
  context: CheckContext,
  { check, verdict, seconds }: CheckResult,
  nodes: ClusterNodes,
): Finding {
  const finding = toFinding('check', check, verdict, seconds)
  return verdict.status === 'fail' || verdict.status === 'warn'
    ? withFaults(finding, verdict, usualConcerns(check, verdict, nodes), context.userSettings?.() ?? [])
    : finding
}

const isQuorumLost = ({ verdict }: CheckResult) => verdict.status === 'fail' && verdict.code === 'quorum-lost'

const lostQuorumFirst = (one: CheckResult, other: CheckResult) =>
  Number(isQuorumLost(other)) - Number(isQuorumLost(one))

/** @param startedAt in ms since the epoch */
export function reportOf(
  context: CheckContext,
  nodes: ClusterNodes,
  findings: Finding[],
  startedAt: number,
): Report {
  const report: Report = {
    version: 1,
    cluster: context.cluster,
    region: context.region,
    rke2Version: nodes.servers[0]?.rke2Version ?? 'unknown',
    verdict: verdictOf(findings),
    startedAt: new Date(startedAt).toISOString(),
    seconds: (context.clock.now() - startedAt) / 1000,
    findings,
    topology: allNodes(nodes).map(({ name, role, zone, instanceId, instanceType, privateIp }) => ({
      name,
      role,
      zone,
      instanceId,
      instanceType,
      address: privateIp,
    })),
  }
  return withStandIns(report, context.standIns?.() ?? [])
}

/** Runs the selected drills one at a time, until one fails. */
async function runDrills(
  context: CheckContext,
  {
    checked,
    nodes,
    startedAt: since,
  }: { checked: readonly Finding[]; nodes: ClusterNodes; startedAt: number },
  options: VerifyOptions,
): Promise<Finding[]> {
  const drills = await selectDrills(drillsOf(options, nodes.servers.length))
  const findings: Finding[] = []
  let victim: string | undefined
  // Looked up once, because the first drill may move the pod.
  const findOnce = async () =>
    (victim ??= options.victim && (await findVictim(context, options.victim, drills)))
  for (const drill of drills) {
    const startedAt = context.clock.now()
    const survived = findings.flatMap(({ application, losses = [] }) =>
      application === 'survived' ? losses.flatMap((loss) => loss.nodes) : [],
    )
    const verdict =
      notStarted([...checked, ...findings], nodes) ??
      (await runDrill(context, drill, { ...options, findVictim: findOnce, survived }))
    const finding = await measuredFinding(context, { ...drill, verdict, startedAt }, options.traffic)
    findings.push({ startedAfter: (startedAt - since) / 1000, ...finding })
  }
  return findings
}

/** The finding of a drill or a change, with what users have noticed meanwhile. Writes the raw log of its requests. */
export async function measuredFinding(
  { clock, log }: CheckContext,
  { verdict, startedAt, ...drill }: Pick<Drill, 'name' | 'claim'> & { verdict: Verdict; startedAt: number },
  options: TrafficOptions | undefined,
): Promise<Finding> {
  const { traffic } = verdict
  const finding = toFinding('drill', drill, verdict, (clock.now() - startedAt) / 1000)
  if (!traffic || !options) return finding
  const requestLog = join(options.directory, `${drill.name}.csv`)
  const fault = await writeText(requestLog, trafficCsv(traffic))
  if (fault) log.warning(fault)
  return fault ? finding : { ...finding, requestLog }
}

/** Why a drill must not start on a cluster with these findings; undefined if it may. */
function notStarted(findings: readonly Finding[], { servers }: ClusterNodes): Verdict | undefined {
  const failed = findings.filter(({ status }) => status === 'fail').map(({ name }) => name)
  if (failed.length) return skip(`not started, because these failed: ${failed.join(', ')}`)
  if (servers.some(({ lacks }) => lacks))
    return fail(
      'split-roles',
      'not started: drills need etcd and the API server on every server',
      'Leave the drills out for this cluster.',
      { undecided: true },
    )
  if (findings.find(({ name }) => name === 'etcd')?.status !== 'skip') return undefined
  return fail(
    'etcd-unchecked',
    'not started: the etcd check was left out',
    'Select the etcd check too, because a drill only starts on a healthy cluster.',
  )
}

const toSkipped = (check: Check, skipped: SkippedCheck | undefined): Finding =>
  skipped
    ? {
        ...toFinding('check', check, skip(`until ${skipped.until}: ${skipped.reason}`), 0),
        skippedUntil: skipped.until,
      }
    : toFinding('check', check, { ...skip('not chosen'), skipReason: 'not-chosen' }, 0)

function toFinding(
  kind: Finding['kind'],
  { name, claim }: Pick<Check, 'name' | 'claim'>,
  verdict: Verdict,
  seconds: number,
): Finding {
  const { status, detail, evidence = [], figures = [], notes = [], unreached, requests, events } = verdict
  return {
    kind,
    name,
    claim,
    status,
    detail: redactSecrets([detail, ...(verdict.facts ?? [])].join('. ')),
    ...(verdict.facts?.length && { summary: redactSecrets(detail), facts: verdict.facts.map(redactSecrets) }),
    ...('skipReason' in verdict && { skipReason: verdict.skipReason }),
    ...('remedy' in verdict ? { remedy: verdict.remedy } : {}),
    ...('undecided' in verdict && verdict.undecided ? { undecided: true } : {}),
    ...weighWarning(verdict),
    evidence: [...notes, ...evidence].map(redactSecrets),
    figures: [...figures],
    seconds,
    ...(unreached && { unreached: unreached.map((one) => ({ ...one, why: redactSecrets(one.why) })) }),
    ...(verdict.paths && { paths: verdict.paths }),
    ...(verdict.untested?.length && { untested: verdict.untested.map(redactSecrets) }),
    ...applicationFields(verdict),
    ...(requests && { requests }),
    ...(events && { events: events.map((event) => ({ ...event, what: redactSecrets(event.what) })) }),
  }
}

const applicationFields = ({ application, losses, parts, bystanders }: Verdict) => ({
  ...(application && { application }),
  ...(losses && { losses }),
  ...(parts && { parts, notTested: bystanders }),
})

/**
 * Runs checks like `runChecks`. The drill of another run makes some of them fail: with `on-busy: wait` these run again after it, and otherwise
 * a warning names that run.
 */
async function runUndisturbed(
  context: CheckContext,
  checks: readonly Check[],
  settleSeconds: number,
): Promise<CheckResult[]> {
  const results = await runChecks(context, checks, settleSeconds)
  const failed = results.filter(({ verdict }) => verdict.status === 'fail').map(({ check }) => check.name)
  if (!failed.length || !(await waitedForDrill(context))) return results
  context.log.info(`running ${failed.join(', ')} again because another run’s drill was in progress`)
  const retried = checks.filter(({ name }) => failed.includes(name))
  const again = await runChecks({ ...context, testNamespace: undefined }, retried, settleSeconds)
  return results.map((result) => again.find(({ check }) => check.name === result.check.name) ?? result)
}

/** The results so far must not get lost, so a drill that goes on is no error here. */
async function waitedForDrill(context: CheckContext): Promise<boolean> {
  try {
    return await awaitOtherDrill(context)
  } catch (error) {
    context.signal.throwIfAborted()
    context.log.warning(`checks may have failed because of a drill: ${firstLineOf(error)}`)
    return false
  }
}
