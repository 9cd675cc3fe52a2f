import type { Condition } from '../kubernetes.ts'

/** Sets a condition. lastTransitionTime changes only with the status. */
export function withCondition(conditions: readonly Condition[], next: Condition, now: string): Condition[] {
  const before = conditions.find(({ type }) => type === next.type)
  const lastTransitionTime = before?.status === next.status ? before.lastTransitionTime : now
  const condition = { ...next, lastTransitionTime }
  if (!before) return [...conditions, condition]
  return conditions.map((one) => (one === before ? condition : one))
}

/** Whether the condition of this type has the status True. */
export const holds = (conditions: readonly Condition[] | undefined, type: string) =>
  conditions?.some((condition) => condition.type === type && condition.status === 'True') ?? false
