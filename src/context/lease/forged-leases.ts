import { isForged } from '../../decisions/state/lease.ts'
import { names } from '../../decisions/state/names.ts'
import { readLeases } from '../../platform/aws/leases.ts'
import { deleteParameters, findParameters } from '../../platform/aws/parameters.ts'
import { UserError } from '../../runtime/errors.ts'
import type { LeaseContext } from './acquire-lease.ts'

/** Deletes a cluster's leases if one is invalid or too long. A pull request can write any lease, and so could keep the sweep out forever. */
export async function deleteForgedLeases({
  aws,
  cluster,
}: Pick<LeaseContext, 'aws' | 'cluster'>): Promise<void> {
  const isAnyForged = await readLeases(aws.ssm, cluster).then(
    (leases) => leases.some(isForged),
    (error: unknown) => {
      // An error from AWS has a cause, so a UserError without one means an unreadable lease.
      if (error instanceof UserError && !error.cause) return true
      throw error
    },
  )
  if (isAnyForged) await deleteParameters(aws.ssm, await findParameters(aws.ssm, names.leases(cluster)))
}
