import type { TeardownContext } from '../../context/teardown-context.ts'
import {
  balancerOf,
  type Dependent,
  type DependentInterface,
  dependentOf,
} from '../../decisions/state/dependents.ts'
import { classicBalancerName } from '../../decisions/state/doubt.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import {
  type Blocker,
  findClassicDnsName,
  findReferencingRules,
  groupsIn,
  interfacesIn,
} from '../../platform/aws/dependents.ts'
import { instancesById, isEnding } from '../../platform/aws/instances.ts'
import { belongsTo, matchesSearch, type Search } from '../../platform/aws/leftover.ts'
import { volumesBy } from '../../platform/aws/leftovers.ts'
import { findBalancerByName } from '../../platform/balancer/network-balancer.ts'
import { distinct } from '../../runtime/distinct.ts'
import { describeError } from '../../runtime/errors.ts'
import { balancers, classicBalancers, targetGroups } from './balancer-leftovers.ts'
import { findAll } from './find-resources.ts'
import { type Kind, resourceIds } from './kind.ts'
import { machines, volumes } from './machines.ts'
import { endpoints, gateways, securityGroups, subnets, vpcs } from './network.ts'

/** The ids and names of the cluster's resources that use others of its resources. */
type Own = ReadonlySet<string>

/**
 * Other people's resources that use the cluster's VPC, security groups, volumes or target groups. They block the deletion of those
 * until their owner acts, so no wait helps. Never throws: the deletion itself shows what is missed.
 */
export async function findDependents({ aws, log }: TeardownContext, search: Search): Promise<Blocker[]> {
  const skip = (error: unknown) => {
    log.info(`could not check whether others use the cluster’s resources: ${describeError(error)}`)
    return []
  }
  const own = findAll(aws, search, [machines, balancers, classicBalancers, endpoints]).then(
    (found) => new Set(found.flatMap(({ resources }) => resources.flatMap(({ id, name }) => [id, name]))),
  )
  const found = await Promise.all([
    findIds(aws, search, securityGroups)
      .then((groups) => findReferencingRules(aws.ec2, groups))
      .catch(skip),
    ...[usersOfNetwork, usersOfVolumes, usersOfTargetGroups].map((find) =>
      own.then((ids) => find(aws, search, ids)).catch(skip),
    ),
  ])
  return [...new Map(found.flat().map((one) => [one.command, one])).values()]
}

const findIds = async (aws: AwsClients, search: Search, ...kinds: Kind[]): Promise<string[]> =>
  (await findAll(aws, search, kinds)).flatMap(({ resources }) => resourceIds(resources))

async function usersOfNetwork(aws: AwsClients, search: Search, own: Own): Promise<Blocker[]> {
  const [groups, ownVpcs] = await Promise.all([
    findIds(aws, search, securityGroups),
    findIds(aws, search, vpcs),
  ])
  const inGroups = await Promise.all(groups.map((id) => interfacesIn(aws.ec2, 'group-id', id)))
  const groupsOf = ({ id }: DependentInterface) =>
    groups.filter((_, index) => inGroups[index]?.some((one) => one.id === id))
  if (!ownVpcs.length)
    return (await foreignInterfaces(aws, search, own, inGroups.flat())).map(({ one, dependent }) => ({
      what: `${dependent.what} with the security group ${groupsOf(one).join(', ')}`,
      command: leaveGroupCommand(one),
      blocks: groupsOf(one),
    }))
  const [network, interfaces, allGroups] = await Promise.all([
    findIds(aws, search, subnets, gateways),
    Promise.all(ownVpcs.map((id) => interfacesIn(aws.ec2, 'vpc-id', id))),
    Promise.all(ownVpcs.map((id) => groupsIn(aws.ec2, id))),
  ])
  return [
    ...(await foreignInterfaces(aws, search, own, interfaces.flat())).map(({ one, dependent }) => ({
      ...dependent,
      blocks: [...groupsOf(one), ...network, ...ownVpcs],
    })),
    ...allGroups
      .flat()
      .filter((group) => !belongsTo(group, search))
      .map(({ id, name }) => ({
        what: `security group ${id} (${name})`,
        command: `ec2 delete-security-group --group-id ${id}`,
        blocks: ownVpcs,
      })),
  ]
}

/** In a VPC that stays, the resource only needs another security group. The service that made an interface has its own call for that. */
const leaveGroupCommand = ({ id, instanceId, isAttached }: DependentInterface): string =>
  instanceId || !isAttached
    ? `ec2 modify-network-interface-attribute --network-interface-id ${id} --groups OTHER_GROUP_IDS`
    : `ec2 describe-network-interfaces --network-interface-ids ${id}`

/** The interfaces of other people's resources, except those of terminating instances, for which a deletion can wait. */
async function foreignInterfaces(
  aws: AwsClients,
  search: Search,
  own: Own,
  interfaces: readonly DependentInterface[],
) {
  const theirs = interfaces.filter(
    (one) => !matchesSearch(one.tags, { cluster: search.cluster }) && !own.has(one.instanceId),
  )
  const instances = await instancesById(aws.ec2, [...new Set(theirs.flatMap((one) => one.instanceId || []))])
  const ending = instances.filter(isEnding).map(({ id }) => id)
  const found = await Promise.all(
    theirs
      .filter(({ instanceId }) => !ending.includes(instanceId))
      .map(async (one) => ({ one, dependent: await toDependent(aws, one, own) })),
  )
  return found.flatMap(({ one, dependent }) => (dependent ? [{ one, dependent }] : []))
}

async function usersOfVolumes(aws: AwsClients, search: Search, own: Own): Promise<Blocker[]> {
  const found = await volumesBy(aws.ec2, 'volume-id', await findIds(aws, search, volumes))
  const others = found.flatMap(({ attachedTo }) => attachedTo).filter((id) => !own.has(id))
  const instances = await instancesById(aws.ec2, [...new Set(others)])
  return instances
    .filter((one) => !isEnding(one) && one.tags[tagKeys.cluster] !== search.cluster)
    .flatMap(({ id: instanceId }) =>
      found
        .filter(({ attachedTo }) => attachedTo.includes(instanceId))
        .map(({ id }) => ({
          what: `instance ${instanceId} with the volume ${id}`,
          command: `ec2 detach-volume --volume-id ${id} --instance-id ${instanceId}`,
          blocks: [id],
        })),
    )
}

async function usersOfTargetGroups(aws: AwsClients, search: Search, own: Own): Promise<Blocker[]> {
  const blockers: Blocker[] = []
  const groups = await targetGroups.find(aws, search)
  for (const arn of distinct(groups.flatMap(({ balancerIds = [] }) => balancerIds))) {
    const blocks = resourceIds(groups.filter(({ balancerIds }) => balancerIds?.includes(arn)))
    const name = arn.split('/').at(-2) ?? ''
    // A target group may still name a load balancer that was just deleted.
    if (!own.has(arn) && (await findBalancerByName(aws.elb, name)))
      blockers.push({
        what: `a listener of load balancer ${name} that forwards to the cluster`,
        command: `elbv2 describe-listeners --load-balancer-arn ${arn}`,
        blocks,
      })
  }
  return blockers
}

/**
 * The resource that has this interface. Undefined if that is the cluster's, or a deleted load balancer: AWS deletes
 * such an interface by itself.
 */
async function toDependent(
  { elb, classicElb, region }: AwsClients,
  one: DependentInterface,
  own: ReadonlySet<string>,
): Promise<Dependent | undefined> {
  const balancer = balancerOf(one)
  if (!balancer) {
    const dependent = dependentOf(one)
    return own.has(dependent.command.split(' ').at(-1) ?? '') ? undefined : dependent
  }
  const { name, isClassic } = balancer
  if (own.has(name)) return undefined
  if (isClassic) {
    const dnsName = await findClassicDnsName(classicElb, name)
    if (!dnsName) return undefined
    const command = `elb delete-load-balancer --load-balancer-name ${classicBalancerName(dnsName, region)}`
    return { what: `load balancer ${name}`, command }
  }
  const arn = (await findBalancerByName(elb, name))?.LoadBalancerArn
  return arn
    ? { what: `load balancer ${name}`, command: `elbv2 delete-load-balancer --load-balancer-arn ${arn}` }
    : undefined
}

export const commandsIn = (region: string, dependents: readonly Dependent[]): string =>
  dependents.map(({ command }) => `\n  aws ${command} --region ${region}`).join('')
