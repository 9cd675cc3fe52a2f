import type { Context } from '../../context/context.ts'
import { snapshotBucket, snapshotRequests } from '../../decisions/permissions/snapshot-policy.ts'
import { names } from '../../decisions/state/names.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { roleInProfile } from '../../platform/aws/roles.ts'
import { findRoleArn, simulatePrincipal } from '../../platform/aws/simulate.ts'
import { deniedActions } from '../provision-nodes/check-node-rights.ts'

/**
 * Warns if the machines may not use the bucket for snapshots, as RKE2 only logs that. A role that this run did not create may lack the right:
 * that of an older cluster, that of the user's own machines, or the user's own role. Logs it if the caller may not query IAM.
 */
export async function checkSnapshotRights({ aws, spec, log }: Context): Promise<void> {
  const destination = snapshotBucket(spec)
  if (!destination) return
  const { bucket } = destination
  try {
    const role = spec.instanceProfile
      ? await roleInProfile(aws.iam, spec.instanceProfile)
      : await findRoleArn(aws.iam, names.role(spec.clusterName, aws.region))
    if (!role) return
    const [, partition = 'aws'] = role.split(':')
    const requests = snapshotRequests(destination, partition)
    const verdicts = await Promise.all(requests.map((one) => simulatePrincipal(aws.iam, role, one)))
    const denied = deniedActions(verdicts)
    if (denied.length)
      log.warning(
        `snapshots of etcd will not reach the bucket ${bucket}: ${role} does not allow ${denied.join(', ')}. Attach policies/node-snapshots.json to it, with the name of the bucket, unless the policy of the bucket allows it`,
      )
  } catch (error) {
    if (!['AccessDenied', 'NoSuchEntity'].includes(awsCode(error))) throw error
    log.info(`could not check whether the machines may use the bucket ${bucket}: ${(error as Error).message}`)
  }
}
