import { shortenMessage } from './problem.ts'
import type { StatusCondition } from './snapshot.ts'

// The API doesn't say whether True is good, so the name of a condition has to. Ready, Stalled and
// Reconciling mean what they do in kstatus (kubernetes-sigs/cli-utils).
const TROUBLE =
  /Fail|Error|Degraded|Stalled|Invalid|Conflict|Denied|Rejected|Remaining|Missing|Blocked|Exceeded|Un(available|healthy|reachable|supported)|No[nt][A-Z]/
// UpdateAvailable=False is no trouble.
const HEALTH =
  /(?<!Update|Upgrade|Version)(Ready|Available|Healthy|Synced|Accepted|Admitted|Programmed|Resolved(Refs)?|Established|Succe(eded|ss|ssful)|Reconciled|Valid|Installed|Deployed|Released|Provisioned|Bound|AbleToScale|ScalingActive)$/
const BAD_REASON = /(?<!No)(Fail|Error)|Invalid|Missing|NotFound|Exceeded|Insufficient/
const UNDER_WAY = /Reconciling|Pending|Paused|Suspended|Resizing/
// Someone has turned it off, or it takes a while: an autoscaler has no metrics in a pod's first minute.
const MAY_BE_NORMAL =
  /^\w*(Disabled|Paused|Suspended|Hibernat|Stopped|NotConfigured|NotRequired|ScaledToZero|Progress(ing)?\b|Reconciling)|did not receive metrics|no metrics returned/

/** `wrong` if the object says that it doesn't work, `doubtful` if that may be normal, and otherwise undefined. */
export function judgeCondition(condition: StatusCondition): 'wrong' | 'doubtful' | undefined {
  const { type, status, reason, message } = condition
  const isTrouble = TROUBLE.test(type)
  const wrongStatus = isTrouble && !/^No[A-Z]/.test(type) ? 'True' : 'False'
  if ((isTrouble || HEALTH.test(type)) && status === wrongStatus)
    return MAY_BE_NORMAL.test(`${reason} ${message}`) ? 'doubtful' : 'wrong'
  // Cilium keeps counters in conditions, such as cilium.io/IPsAvailable=Unknown.
  const isDoubtful =
    status === 'True'
      ? UNDER_WAY.test(type) || reason === 'TooManyReplicas'
      : (HEALTH.test(type) && !type.includes('/')) || BAD_REASON.test(reason)
  return isDoubtful && !isTrouble ? 'doubtful' : undefined
}

/** The same for a word such as status.phase. */
export function judgePhase(phase: string): 'wrong' | 'doubtful' | undefined {
  if (/fail|error|degraded|invalid|unhealthy|rejected|^(lost|red)$/i.test(phase)) return 'wrong'
  return /pending|waiting|blocked|not.?ready|missing|unknown|(creat|provision|initializ|progress)ing/i.test(
    phase,
  )
    ? 'doubtful'
    : undefined
}

/** Whether the condition says that the object as a whole works. */
export const isGood = ({ type, status }: StatusCondition): boolean =>
  status === 'True' && /^(Ready|Available|Complete|Succeeded|ScalingActive)$/.test(type)

/** `Ready=False (DependencyMissing): no provider was found` */
export const describeCondition = ({ type, status, reason, message }: StatusCondition): string =>
  `${type}=${status}${reason && ` (${reason})`}${message && `: ${shortenMessage(message)}`}`
