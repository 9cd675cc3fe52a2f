import { findSuspects, hideSecretValues, withSuspects } from '../decisions/failures/suspects.ts'
import type { Concern, UserSetting } from '../decisions/failures/user-settings.ts'
import type { ClusterNodes } from '../decisions/state/nodes.ts'
import { redactSecrets } from '../platform/nodes/redact-secrets.ts'
import { distinct } from '../runtime/distinct.ts'
import type { Check, CheckProblem } from './checks/verdict/check.ts'
import type { Finding } from './report/report.ts'

/** What a check concerns. Nothing if it has failed on some nodes only, since others of their role run with the same settings. */
export function usualConcerns(
  { concerns = [] }: Pick<Check, 'concerns'>,
  { on = [] }: CheckProblem,
  nodes: ClusterNodes,
): readonly Concern[] {
  const failing = new Set(on.flat())
  const roles = [nodes.servers, nodes.agents].map((all) => all.map(({ name }) => failing.has(name)))
  const affected = roles.filter((fails) => fails.includes(true))
  return affected.length && affected.every((fails) => fails.includes(false)) ? [] : concerns
}

/**
 * A finding with a line for each of its faults. The remedy of each failure begins with the user's settings that may have caused it.
 * @param usual what the check concerns, for a fault that doesn't say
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
    evidence: finding.evidence.map(hide),
    remedy: distinct(faults.map(({ remedy }) => remedy)).join(' '),
    ...(faults.length > 1 && { faults }),
    ...(suspects && { suspects }),
    ...(problem.missing && { missing: problem.missing }),
  }
}
