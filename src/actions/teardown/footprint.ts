import { addressIn, type Footprint } from '../../decisions/state/provenance.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { findRolesByName } from '../../platform/aws/cluster-origin.ts'
import { findAdmitted } from '../../platform/aws/dependents.ts'
import { findGroupUse } from '../../platform/aws/group-use.ts'
import { instancesById, isEnding, type TaggedInstance } from '../../platform/aws/instances.ts'
import type { Leftover } from '../../platform/aws/leftover.ts'
import { targetHealth } from '../../platform/balancer/target-groups.ts'
import { distinct } from '../../runtime/distinct.ts'
import { resourceIds } from './kind.ts'

/** What a search has listed under a cluster's name. */
interface Listed {
  readonly cluster: string
  /** Also those that were terminated within the last hour. */
  readonly instances: readonly TaggedInstance[]
  /** The resources with our tag, and those with only the name. */
  readonly own: readonly Leftover[]
  readonly named: readonly Leftover[]
}

/**
 * Reads from AWS what connects resources to a cluster, and who uses them. Never throws: what can't be read proves nothing.
 * @returns also the errors of those reads
 */
export async function findFootprint(aws: AwsClients, { cluster, instances, own, named }: Listed) {
  const errors: unknown[] = []
  const read = <Result>(call: () => Promise<Result>) =>
    named.length ? call().catch((error: unknown) => void errors.push(error)) : undefined
  const groupsIn = (some: readonly Leftover[]) =>
    resourceIds(some.filter(({ type }) => type === 'security group'))
  const [roles = [], admitted, withTargets] = await Promise.all([
    read(() => findRolesByName(aws, cluster)),
    read(() => findAdmitted(aws.ec2, groupsIn(own))),
    Promise.all(named.map(async (one) => (await read(() => addTargets(aws, one))) ?? one)),
  ])
  const groupIds = distinct([...groupsIn(named), ...(admitted?.groups ?? [])])
  const groups = await read(() => findGroupUse(aws, groupIds))
  const used = withTargets.map((one) => ({ ...one, ...groups?.find(({ id }) => id === one.id) }))
  const ownIds = [
    ...resourceIds(own),
    ...instances.flatMap(({ id, machine }) => [id, addressIn(machine.vpcId, machine.privateIp)]),
  ]
  const others = (ids: readonly string[] = []) => ids.filter((id) => !ownIds.includes(id))
  const gone = (await read(() => findTerminated(aws, others(used.flatMap(({ users }) => users ?? []))))) ?? []
  const times = [...instances.map((one) => one.firstLaunchedAt), ...own.map((one) => one.createdAt)]
  times.push(...roles.map(({ CreateDate }) => CreateDate?.getTime()))
  const footprint: Omit<Footprint, 'recorded'> = {
    startedAt: times.flatMap((time) => time || []).toSorted((a, b) => a - b)[0],
    own: ownIds,
    admitted: admitted?.groups ?? [],
    shared:
      groups?.flatMap((one) => (others([...one.users, ...one.admittedBy]).length ? one.id : [])) ?? groupIds,
    ofSeveral: groups?.flatMap(({ id, balancerIds }) => (balancerIds.length > 1 ? id : [])) ?? [],
    listed: admitted?.balancers ?? [],
  }
  const resources = used.map((one) => ({ ...one, users: one.users?.filter((id) => !gone.includes(id)) }))
  return { footprint, resources, errors }
}

/** Adds a target group's targets as its `users`, except unhealthy IP addresses, which another machine may have by now. */
async function addTargets({ elb }: AwsClients, one: Leftover): Promise<Leftover> {
  if (one.type !== 'target group') return one
  const users = (await targetHealth(elb, { arn: one.id, port: 0 })).flatMap(({ instanceId: id, state }) => {
    if (!/^[\d.]+$/.test(id)) return id
    return state === 'healthy' ? addressIn(one.vpcId, id) : []
  })
  return { ...one, users }
}

/** The instances among `users` that are gone or terminating. A load balancer may still list them. */
async function findTerminated({ ec2 }: AwsClients, users: readonly string[]): Promise<string[]> {
  const ids = distinct(users.filter((id) => id.startsWith('i-')))
  const alive = (await instancesById(ec2, ids)).filter((one) => !isEnding(one))
  return ids.filter((id) => !alive.some((one) => one.id === id))
}
