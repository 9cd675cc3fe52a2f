import type { TeardownContext } from '../../context/teardown-context.ts'
import {
  balancerOf,
  type Dependent,
  type DependentInterface,
  dependentOf,
} from '../../decisions/state/dependents.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import {
  classicBalancerExists,
  findReferencingRules,
  groupsIn,
  interfacesIn,
} from '../../platform/aws/dependents.ts'
import { matchesSearch, type Search } from '../../platform/aws/leftover.ts'
import { findBalancerByName } from '../../platform/balancer/network-balancer.ts'
import { describeError } from '../../runtime/errors.ts'
import { balancers, classicBalancers } from '../balancer/balancer-leftovers.ts'
import { machines } from './machines.ts'
import { endpoints, securityGroups, vpcs } from './network.ts'

/**
 * Other people's resources in the cluster's own VPC, and their rules that reference its security groups. They block the deletion
 * until their owner deletes them, so they are reported before any wait. Never throws: the deletion itself shows what is missed.
 */
export async function findDependents({ aws, log }: TeardownContext, search: Search): Promise<Dependent[]> {
  try {
    const [groups, own] = await Promise.all([securityGroups.find(aws, search), vpcs.find(aws, search)])
    const ids = groups.map(({ id }) => id)
    const found = await Promise.all([
      findReferencingRules(aws.ec2, ids),
      ...own.map(({ id }) => dependentsIn(aws, search, id)),
    ])
    return [...new Map(found.flat().map((one) => [one.command, one])).values()]
  } catch (error) {
    log.info(`could not check whether others use the cluster’s network: ${describeError(error)}`)
    return []
  }
}

async function dependentsIn(aws: AwsClients, search: Search, vpcId: string): Promise<Dependent[]> {
  const [interfaces, groups, ...ours] = await Promise.all([
    interfacesIn(aws.ec2, 'vpc-id', vpcId),
    groupsIn(aws.ec2, vpcId),
    ...[machines, balancers, classicBalancers, endpoints].map((kind) => kind.find(aws, search)),
  ])
  const own = new Set(ours.flat().flatMap(({ id, name }) => [id, name]))
  const theirs = interfaces.filter((one) => !matchesSearch(one.tags, search) && !own.has(one.instanceId))
  const dependents = await Promise.all(theirs.map((one) => toDependent(aws, one, own)))
  const foreign = groups.filter(({ tags }) => !matchesSearch(tags, search))
  return [
    ...dependents.flatMap((one) => one ?? []),
    ...foreign.map(({ id, name }) => ({
      what: `security group ${id} (${name})`,
      command: `ec2 delete-security-group --group-id ${id}`,
    })),
  ]
}

/** Undefined when the interface belongs to the cluster, or to a deleted load balancer: AWS deletes such an interface by itself. */
export async function toDependent(
  { elb, classicElb }: AwsClients,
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
  if (isClassic)
    return (await classicBalancerExists(classicElb, name))
      ? { what: `load balancer ${name}`, command: `elb delete-load-balancer --load-balancer-name ${name}` }
      : undefined
  const arn = (await findBalancerByName(elb, name))?.LoadBalancerArn
  return arn
    ? { what: `load balancer ${name}`, command: `elbv2 delete-load-balancer --load-balancer-arn ${arn}` }
    : undefined
}

export const commandsIn = (region: string, dependents: readonly Dependent[]): string =>
  dependents.map(({ command }) => `\n  aws ${command} --region ${region}`).join('')
