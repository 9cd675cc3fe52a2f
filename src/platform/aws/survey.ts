import { type ClusterView, viewOf } from '../../decisions/state/cluster-view.ts'
import { names, roleNames } from '../../decisions/state/names.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { findTaggedBalancers, findTaggedTargetGroups, namedCluster } from '../balancer/tagged-balancers.ts'
import type { AwsClients } from './clients.ts'
import { findActivations, findHybridNodes } from './hybrid-nodes.ts'
import { findInstances, type TaggedInstance } from './instances.ts'
import type { Leftover, Search } from './leftover.ts'
import { findInterfaces, findVolumes } from './leftovers.ts'
import { migrateView } from './migrate-view.ts'
import { findEndpoints, findGateways, findRouteTables, findSubnets, findVpcs } from './network-leftovers.ts'
import { ownInstanceProfile } from './own-instance-profile.ts'
import { below, listOwnParameters, lookUpParameters, parameterTags } from './parameters.ts'
import type { RegionScan } from './region-scan.ts'
import { describeRoleAndProfile, findClusterRoles } from './roles.ts'
import { findSecurityGroups } from './security-groups.ts'

/** A kind of AWS resource whose tags say something about its cluster. */
export interface ResourceSource {
  /** Plural, as the log says it: `load balancers`. */
  readonly name: string
  /** Finds resources by tags. */
  find(aws: AwsClients, search: Search): Promise<readonly Leftover[]>
}

const states = ['pending', 'running', 'stopping', 'stopped', 'shutting-down'] as const

const inEc2 = (
  name: string,
  find: (ec2: AwsClients['ec2'], search: Search) => Promise<readonly Leftover[]>,
): ResourceSource => ({ name, find: ({ ec2 }, search) => find(ec2, search) })

export const sources = {
  machines: inEc2('instances', async (ec2, { cluster }) =>
    (await findInstances(ec2, cluster ? { cluster, states } : { states })).map(leftoverOfInstance),
  ),
  securityGroups: inEc2('security groups', findSecurityGroups),
  volumes: inEc2('volumes', findVolumes),
  interfaces: inEc2('network interfaces', findInterfaces),
  endpoints: inEc2('VPC endpoints', findEndpoints),
  gateways: inEc2('internet gateways', findGateways),
  subnets: inEc2('subnets', findSubnets),
  routeTables: inEc2('route tables', findRouteTables),
  vpcs: inEc2('VPCs', findVpcs),
  balancers: { name: 'load balancers', find: ({ elb }, search) => findTaggedBalancers(elb, search) },
  targetGroups: { name: 'target groups', find: ({ elb }, search) => findTaggedTargetGroups(elb, search) },
  parameters: { name: 'parameters', find: findTaggedParameters },
  roles: { name: 'IAM roles and profiles', find: findRoles },
  activations: { name: 'activations', find: ({ ssm }, search) => findActivations(ssm, search) },
  hybridNodes: { name: 'hybrid nodes', find: ({ ssm }, search) => findHybridNodes(ssm, search) },
} satisfies Record<string, ResourceSource>

// These show whether a cluster exists, whose it is and when it expires. The others only repeat that.
const MAIN_SOURCES: readonly ResourceSource[] = [
  sources.machines,
  sources.hybridNodes,
  sources.securityGroups,
  sources.roles,
  sources.parameters,
]

/**
 * Reads all resources of a cluster. Never throws: every resource has the expiry, so one service that answers may be enough.
 * @param forOthers the clients for all but the main kinds of resources, if the run can do without those
 * @returns also the errors of the searches that have failed
 */
export async function surveyCluster(
  aws: AwsClients,
  cluster: string,
  { forOthers = aws, scan }: { forOthers?: AwsClients; scan?: RegionScan | undefined } = {},
): Promise<{ view: ClusterView; failures: unknown[] }> {
  const settled = await Promise.allSettled(
    Object.values<ResourceSource>(sources).map(async (kind) => ({
      kind,
      resources: await kind.find(MAIN_SOURCES.includes(kind) ? aws : forOthers, { cluster, scan }),
    })),
  )
  const found = settled.flatMap((one) => (one.status === 'fulfilled' ? one.value : []))
  return {
    view: await migrateView(aws, viewOf(cluster, found)),
    failures: settled.flatMap((one): unknown[] => (one.status === 'rejected' ? [one.reason] : [])),
  }
}

export const leftoverOfInstance = ({ id, node, tags }: TaggedInstance): Leftover => ({
  id,
  tags,
  // The nodes of a copy have the names of the original, which may still run.
  name: node ? `${node.prefix ? `${tags[tagKeys.cluster]}’s copy of ` : ''}${node.name} (${id})` : id,
})

async function parametersOf(ssm: AwsClients['ssm'], search: Search) {
  const { cluster, scan } = search
  if (!cluster) return listOwnParameters(ssm, scan)
  const paths = [names.parameters(cluster), names.settings(cluster)]
  return namedCluster(search)
    ? lookUpParameters(ssm, paths)
    : below(paths, await listOwnParameters(ssm, scan))
}

async function findTaggedParameters({ ssm }: AwsClients, search: Search): Promise<Leftover[]> {
  const { cluster, except } = search
  const skipped = new Set(except)
  const found = (await parametersOf(ssm, search)).filter(({ name }) => !skipped.has(name))
  const tagged = found.map(async ({ name, writtenAt }) => ({
    id: name,
    name,
    createdAt: writtenAt,
    tags: await parameterTags(ssm, name),
  }))
  // The path names the cluster; a parameter that a node has just stored may have no tags yet.
  return (await Promise.all(tagged)).filter(({ tags }) => cluster || tags[tagKeys.cluster])
}

/** Each role of a cluster has an instance profile with the same name, unless it is for own machines. */
async function findRoles({ iam, region }: AwsClients, { cluster, except }: Search): Promise<Leftover[]> {
  if (cluster) {
    const found = Object.values(roleNames(cluster, region)).map(async (id) => {
      const own = await ownInstanceProfile(iam, id, cluster)
      const parts = describeRoleAndProfile(id, own)
      return parts.length ? [{ id, name: parts.join(' and '), tags: { ...own.profile, ...own.role } }] : []
    })
    return (await Promise.all(found)).flat()
  }
  const here = (await findClusterRoles(iam, region, except)).filter(({ name, tags }) =>
    Object.values(roleNames(tags[tagKeys.cluster] ?? '', region)).includes(name),
  )
  return here.map(({ name, tags }) => ({ id: name, name: `role ${name}`, tags }))
}
