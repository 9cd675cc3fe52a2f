import type { TeardownContext } from '../../context/teardown-context.ts'
import { extendDeletionRecord } from '../../platform/aws/deletion-record.ts'
import { describeFailedCall, warnOfFallback } from '../../platform/aws/fallback.ts'
import { deleteParameters } from '../../platform/aws/parameters.ts'
import { resourceIds } from './kind.ts'
import type { Scope } from './scope.ts'

/**
 * Records what Kubernetes has created, so that the next sweep finds it if this deletion fails or is killed. A cluster without such
 * resources needs no record. Never throws.
 * @param ours the ids that are proven
 * @returns the names of the record's parameters
 */
export async function recordDeletion(
  context: TeardownContext,
  scope: Scope,
  ours: readonly string[],
): Promise<string[]> {
  const { aws, cluster, clock } = context
  const { failures, record, startedAt } = scope
  const mayHaveMore = failures.length > 0 && startedAt !== undefined
  if (!ours.length && !mayHaveMore) return resourceIds(record.parts)
  try {
    return await extendDeletionRecord(aws, cluster, { record, ids: ours, now: clock.now() })
  } catch (error) {
    const instead = `if this deletion fails, a sweep may not find what Kubernetes has created for ${cluster}`
    if (ours.length) warnOfFallback(context, instead, describeFailedCall(error))
    return resourceIds(record.parts)
  }
}

/** Deletes the record, once nothing of it is left. */
export const deleteRecord = (context: TeardownContext, parameters: readonly string[]): Promise<void> =>
  deleteParameters(context.aws.ssm, parameters)
