import { allNodes, type ClusterNodes } from '../../decisions/state/nodes.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import type { CheckContext } from './checks/probes/check-context.ts'
import { weighWarning } from './checks/verdict/advice.ts'
import { type Check, skip, type Verdict } from './checks/verdict/check.ts'
import type { CheckResult } from './checks/verdict/run-checks.ts'
import type { SkippedCheck } from './checks/verdict/select-checks.ts'
import { withStandIns } from './mark-stand-ins.ts'
import { usualConcerns, withFaults } from './point-to-settings.ts'
import { type Finding, type Report, verdictOf } from './report/report.ts'

export function toCheckFinding(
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

export const lostQuorumFirst = (one: CheckResult, other: CheckResult) =>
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

/** The finding of a check that did not run. @param skipped its entry in `skip-checks`; without one, it was not chosen */
export const toSkipped = (check: Check, skipped: SkippedCheck | undefined): Finding =>
  skipped
    ? {
        ...toFinding('check', check, skip(`until ${skipped.until}: ${skipped.reason}`), 0),
        skippedUntil: skipped.until,
      }
    : toFinding('check', check, { ...skip('not chosen'), skipReason: 'not-chosen' }, 0)

/**
 * A verdict as a finding of the report, with secrets redacted. If the verdict has facts, the finding's `detail` is
 * the verdict's detail followed by the facts, and `summary` keeps the original detail.
 */
export function toFinding(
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
    ...('remedy' in verdict && { remedy: verdict.remedy }),
    ...('undecided' in verdict && verdict.undecided && { undecided: true }),
    ...weighWarning(verdict),
    evidence: [...notes, ...evidence].map(redactSecrets),
    figures: [...figures],
    seconds,
    ...(unreached && { unreached: unreached.map((link) => ({ ...link, why: redactSecrets(link.why) })) }),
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
