import { findSuspects, hideSecretValues, withSuspects } from '../../decisions/failures/suspects.ts'
import type { Concern, UserSetting } from '../../decisions/failures/user-settings.ts'
import type { ClusterNodes } from '../../decisions/state/nodes.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import { distinct } from '../../runtime/distinct.ts'
import type { Check, CheckProblem } from './checks/verdict/check.ts'
import type { Finding } from './report/report.ts'

/** Whose settings may have failed a check. None if each affected role also has a passing node, which has the same settings. */
export function usualConcerns(
  { concerns = [] }: Pick<Check, 'concerns'>,
  { on = [] }: CheckProblem,
  nodes: ClusterNodes,
): readonly Concern[] {
  const failing = new Set(on.flat())
  const isFailing = ({ name }: { name: string }) => failing.has(name)
  const affectedRoles = [nodes.servers, nodes.agents].filter((role) => role.some(isFailing))
  const isPartial = affectedRoles.length > 0 && affectedRoles.every((role) => !role.every(isFailing))
  return isPartial ? [] : concerns
}

/**
 * A finding with a line for each of its faults. The remedy of each failure begins with the user's settings that may have caused it.
 * @param usual the check's concerns, which apply to each fault that has none of its own
 */
export function withFaults(
  finding: Finding,
  problem: CheckProblem,
  usual: readonly Concern[],
  settings: readonly UserSetting[],
): Finding {
  const hide = (text: string) => hideSecretValues(redactSecrets(text), settings)
  // Most warnings are advice, and a check without a result knows of no fault.
  const hasSuspects = problem.status === 'fail' ? !problem.undecided : Boolean(problem.missing)
  const faults = (problem.faults ?? [problem]).map(({ detail, remedy, concerns = usual }) => {
    const suspects = hasSuspects ? findSuspects(settings, { concerns, evidence: detail, remedy }) : []
    return {
      detail: hide(detail),
      remedy: withSuspects(remedy, suspects),
      ...(suspects.length && { suspects }),
    }
  })
  const suspects = faults.find((fault) => fault.suspects)?.suspects
  return {
    ...finding,
    detail: hide(finding.detail),
    ...(finding.summary && { summary: hide(finding.summary) }),
    ...(finding.facts && { facts: finding.facts.map(hide) }),
    evidence: finding.evidence.map(hide),
    remedy: distinct(faults.map(({ remedy }) => remedy)).join(' '),
    ...(faults.length > 1 && { faults }),
    ...(suspects && { suspects }),
    ...(problem.missing && { missing: problem.missing }),
  }
}
