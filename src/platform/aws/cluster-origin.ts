import type { ClusterOrigin } from '../../decisions/state/age-limit.ts'
import { roleNames } from '../../decisions/state/names.ts'
import { clusterName } from '../../settings/values/cluster-name.ts'
import { findTaggedBalancers } from '../balancer/tagged-balancers.ts'
import type { AwsClients } from './clients.ts'
import { findInstances } from './instances.ts'
import { findVolumes } from './leftovers.ts'
import { findRole } from './roles.ts'

/** When a cluster was created, and with which roles. */
export async function findOrigin(
  { ec2, elb, iam, region }: AwsClients,
  cluster: string,
): Promise<ClusterOrigin> {
  const [instances, volumes, balancers, roles] = await Promise.all([
    findInstances(ec2, { cluster }),
    findVolumes(ec2, { cluster }),
    findTaggedBalancers(elb, { cluster }),
    findRolesByName({ iam, region }, cluster),
  ])
  const times = [
    ...instances.map(({ firstLaunchedAt }) => firstLaunchedAt),
    ...[...volumes, ...balancers].map(({ createdAt }) => createdAt),
    ...roles.map(({ CreateDate }) => CreateDate?.getTime()),
  ].flatMap((time) => time || [])
  return {
    cluster,
    createdAt: times.length ? Math.min(...times) : Number.NaN,
    boundaries: roles.map(({ PermissionsBoundary }) => PermissionsBoundary?.PermissionsBoundaryArn ?? ''),
    profiles: instances.flatMap(({ profile }) => profile ?? []),
  }
}

/** The roles that have the names of a cluster's, whatever their tags. */
export async function findRolesByName({ iam, region }: Pick<AwsClients, 'iam' | 'region'>, cluster: string) {
  // IAM would reject the name of such a role.
  const own = clusterName.safeParse(cluster).success ? Object.values(roleNames(cluster, region)) : []
  const answers = await Promise.all(own.map((name) => findRole(iam, name)))
  return answers.flatMap((answer) => answer?.Role ?? [])
}
