import type { TeardownContext } from '../../context/teardown-context.ts'
import { controllerTag } from '../../decisions/state/tags.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { findAdmitted } from '../../platform/aws/dependents.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import { hasOurTag, type Leftover, matchesSearch, type Search } from '../../platform/aws/leftover.ts'
import { listAllBalancers } from '../../platform/balancer/classic-balancers.ts'
import { listTargetGroups } from '../../platform/balancer/tagged-balancers.ts'
import { targetHealth } from '../../platform/balancer/target-groups.ts'
import { describeError } from '../../runtime/errors.ts'
import { warnUnlisted } from './find-resources.ts'
import { securityGroups } from './network.ts'

/**
 * Load balancers and target groups that send traffic to the cluster, but don't have its tags. An AWS Load Balancer Controller with another
 * `clusterName` creates them. Other clusters may use them, so they are reported and not deleted. Once the machines and their security
 * groups are deleted, nothing shows what they were for.
 */
export async function findForeignBalancers(context: TeardownContext, search: Search): Promise<Leftover[]> {
  const { aws, cluster, log } = context
  const found = await Promise.all([
    findAdmittedBalancers(aws, search).catch(
      warnUnlisted(log, `load balancers without the tags of ${cluster}`),
    ),
    // No warning: not every role for a teardown may read targets, and most such groups are those of other clusters.
    findTargeting(context, search).catch((error: unknown) => {
      log.info(`could not check whether other target groups point to ${cluster}: ${describeError(error)}`)
      return []
    }),
  ])
  return found.flat()
}

const isUntagged = (one: Leftover, cluster: string | undefined) =>
  !hasOurTag(one) && !matchesSearch(one.tags, { cluster, fromKubernetes: true })

async function findAdmittedBalancers(aws: AwsClients, search: Search): Promise<Leftover[]> {
  const groups = (await securityGroups.find(aws, search)).map(({ id }) => id)
  const { groups: admitted } = await findAdmitted(aws.ec2, groups)
  if (!admitted.length) return []
  return (await listAllBalancers(aws, search.scan)).filter(
    (one) => isUntagged(one, search.cluster) && one.groupIds?.some((id) => admitted.includes(id)),
  )
}

async function findTargeting({ aws, cluster }: TeardownContext, { scan }: Search): Promise<Leftover[]> {
  const machines = (await findInstances(aws.ec2, { cluster })).map(({ machine }) => machine)
  const ids = machines.flatMap(({ instanceId, privateIp }) => [instanceId, privateIp])
  const vpcId = machines[0]?.vpcId
  const groups = vpcId ? (await listTargetGroups(aws.elb, scan)).filter((group) => group.vpcId === vpcId) : []
  const found: Leftover[] = []
  for (const group of groups.filter(
    (one) => controllerTag(cluster).key in one.tags && isUntagged(one, cluster),
  ))
    if (
      (await targetHealth(aws.elb, { arn: group.id, port: 0 })).some(({ instanceId }) =>
        ids.includes(instanceId),
      )
    )
      found.push(...(group.balancerIds ?? []).map(balancerOfArn), group)
  return found
}

const balancerOfArn = (id: string): Leftover => ({
  id,
  name: id.split('/').at(-2) ?? id,
  type: 'balancer',
  tags: {},
})
