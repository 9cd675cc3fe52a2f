import type { Permitted } from '../../../context/teardown-context.ts'
import { errorHint } from '../../../platform/aws/explain-error.ts'
import { findActivations, findOwnMachines, type OwnMachine } from '../../../platform/aws/hybrid-nodes.ts'
import { findInstances } from '../../../platform/aws/instances.ts'
import { findSecurityGroups } from '../../../platform/aws/security-groups.ts'
import { messageOf, UserError } from '../../../runtime/errors.ts'
import { step } from '../../../runtime/next-step.ts'

/**
 * The user's own machines in a cluster that is being deleted. If they can't be listed, a cluster in EC2 that has invited none counts as having none.
 * @throws UserError for any other cluster, which must keep the roles and registrations of its machines. Its EC2 instances are terminated first.
 */
export async function findMachinesToRestore(context: Permitted): Promise<OwnMachine[]> {
  const { aws, cluster, log, permit, signal } = context
  try {
    return await findOwnMachines(aws.ssm, cluster)
  } catch (cause) {
    signal.throwIfAborted()
    // Only a cluster in EC2 has security groups, and they outlast its instances and its load balancer.
    const [instances, groups, activations] = await Promise.all([
      findInstances(aws.ec2, { cluster }),
      findSecurityGroups(aws.ec2, { cluster }),
      findActivations(aws.ssm, { cluster }).catch(() => undefined),
    ])
    const failure = `could not list the hybrid nodes of ${cluster}`
    if (groups.length && activations?.length === 0) {
      log.warning(`${failure}, but it runs in EC2, so the deletion continues: ${messageOf(cause)}`)
      return []
    }
    await permit.terminate(instances.map(({ id }) => id))
    const deleted = instances.length ? 'only its EC2 instances were terminated' : 'nothing was deleted'
    throw new UserError(`${failure}, so ${deleted}: ${messageOf(cause)}`, {
      code: 'listing-failed',
      hint: `The rest stays, because your own machines would need it to be restored. ${errorHint(cause) ?? 'Systems Manager may have an outage.'} Run ${step('teardown')} again.`,
      cause,
    })
  }
}
