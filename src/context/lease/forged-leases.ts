import { readLeases } from '../../aws/leases.ts'
import { deleteParameters, findParameters } from '../../aws/parameters.ts'
import { isForged } from '../../cluster/state/lease.ts'
import { names } from '../../cluster/state/names.ts'
import { UserError } from '../../kit/errors.ts'
import type { LeaseContext } from './acquire-lease.ts'

/** Deletes a cluster's leases if one is invalid or too long. A pull request can write any, and so could keep the sweep out forever. */
export async function deleteForgedLeases({
  aws,
  cluster,
}: Pick<LeaseContext, 'aws' | 'cluster'>): Promise<void> {
  const isAnyForged = await readLeases(aws.ssm, cluster).then(
    (leases) => leases.some(isForged),
    (error: unknown) => {
      // An error of AWS has a cause.
      if (error instanceof UserError && !error.cause) return true
      throw error
    },
  )
  if (isAnyForged) await deleteParameters(aws.ssm, await findParameters(aws.ssm, names.leases(cluster)))
}
