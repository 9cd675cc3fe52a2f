import { egressTargets, limitEgress } from '../../aws/closed-network.ts'
import { findSecurityGroups } from '../../aws/security-groups.ts'
import { names } from '../../cluster/state/names.ts'
import { thisStep } from '../../kit/next-step.ts'
import { waitFor } from '../../kit/wait-for.ts'
import type { Context } from '../context/context.ts'
import { waitUntilVisible } from '../provision/wait-until-visible.ts'

/** Lets the nodes connect to nothing but their own VPC, which has endpoints for Systems Manager. Their downloads must be over. */
export async function isolateCluster(context: Context): Promise<void> {
  const { aws, spec, log } = context
  const name = names.nodesSecurityGroup(spec.clusterName)
  const { id } = await waitUntilVisible(context, name, async () =>
    (await findSecurityGroups(aws.ec2, { cluster: spec.clusterName })).find((group) => group.name === name),
  )
  await limitEgress(aws.ec2, id, spec.vpcCidr)
  await waitFor({
    ...context,
    what: 'the isolation',
    withinSeconds: 120,
    next: `Delete the other outbound rules of ${id}, and run ${thisStep()} again.`,
    probe: async () => {
      const targets = (await egressTargets(aws.ec2, id)).join(', ')
      return targets === spec.vpcCidr
        ? { done: undefined }
        : { notYet: `${id} allows connections to ${targets}` }
    },
  })
  log.info(`isolated: the servers can only connect to their own VPC, ${spec.vpcCidr}`)
}
