import {
  type EC2Client,
  type Filter,
  GetConsoleOutputCommand,
  type Instance,
  paginateDescribeInstances,
  TerminateInstancesCommand,
} from '@aws-sdk/client-ec2'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { nodeOfTags, type Tags } from '../../decisions/state/tags.ts'
import { userTagsIn } from '../../decisions/state/user-tags.ts'
import { batches } from '../../runtime/batches.ts'
import { systemClock } from '../../runtime/clock.ts'
import { awsCode, ignoreErrors } from './errors.ts'
import { explainProtection, findOwnLocks, liftOwnLocks, liftProtections } from './instance-protection.ts'
import { withOurTag } from './leftover.ts'
import { tagsOf } from './tag-list.ts'

export type InstanceState = 'pending' | 'running' | 'stopping' | 'stopped' | 'shutting-down' | 'terminated'

export interface TaggedInstance {
  readonly id: string
  readonly state: InstanceState
  readonly tags: Tags
  readonly instanceType: string
  readonly imageId: string
  /** ARN of its instance profile. */
  readonly profile?: string | undefined
  /** It stays when that profile is deleted, and a new one of the same name has another. */
  readonly profileId?: string | undefined
  readonly spot: boolean
  /** Time of its last start, in milliseconds since the epoch. */
  readonly launchedAt: number
  /** Time of its first start, in milliseconds since the epoch. For a terminated instance, EC2 reports only the last start. */
  readonly firstLaunchedAt: number
  /** When it stopped running, in milliseconds since the epoch; undefined while it is running, NaN if EC2 doesn't say. */
  readonly endedAt: number | undefined
  /** What EC2 knows of the instance, even if it is not one of ours. */
  readonly machine: Pick<
    ClusterNode,
    'instanceId' | 'privateIp' | 'vpcId' | 'subnetId' | 'zone' | 'instanceType' | 'state'
  >
  readonly node: ClusterNode | undefined
  /** Why it is in this state, if EC2 says so. */
  readonly reason: { readonly code: string; readonly message: string } | undefined
}

const ALIVE: readonly InstanceState[] = ['pending', 'running', 'stopping', 'stopped']

/** EC2 lists a terminated instance for about another hour. */
export const ANY_STATE: readonly InstanceState[] = [...ALIVE, 'shutting-down', 'terminated']

/** Whether an instance is terminated, or about to be. */
export const isEnding = ({ state }: TaggedInstance): boolean => !ALIVE.includes(state)

/** Instances of a cluster, or of all clusters if none is given. */
export const findInstances = (
  ec2: EC2Client,
  { cluster, states = ALIVE }: { cluster?: string; states?: readonly InstanceState[] },
): Promise<TaggedInstance[]> => allInstances(ec2, [withOurTag({ cluster }), inState(states)])

const inState = (states: readonly InstanceState[]) => ({ Name: 'instance-state-name', Values: [...states] })

/** Instances that have all of these tags, key=value. */
export const instancesWithTags = (ec2: EC2Client, tags: readonly string[]): Promise<TaggedInstance[]> =>
  allInstances(ec2, [
    ...tags.map((tag) => {
      const [key = ''] = tag.split('=')
      return { Name: `tag:${key}`, Values: [tag.slice(key.length + 1)] }
    }),
    inState(ALIVE),
  ])

// EC2 allows 200 values in all filters of a call together (FilterLimitExceeded). The rest is for the other filters.
export const MAX_VALUES = 190

/** Existing instances that were launched from one of these images, whoever launched them. */
export const instancesOfImages = (ec2: EC2Client, images: readonly string[]): Promise<TaggedInstance[]> =>
  instancesBy(ec2, 'image-id', images, [inState(ALIVE)])

/** Existing instances with one of these private addresses, whoever launched them. A terminated one has none. */
export const instancesWithAddress = (ec2: EC2Client, vpcId: string, addresses: readonly string[]) =>
  instancesBy(ec2, 'private-ip-address', addresses, [{ Name: 'vpc-id', Values: [vpcId] }, inState(ALIVE)])

/** Instances by id, in any state. Instances that EC2 does not show (yet) are left out. */
export const instancesById = (ec2: EC2Client, ids: readonly string[]) => instancesBy(ec2, 'instance-id', ids)

async function instancesBy(ec2: EC2Client, Name: string, values: readonly string[], others: Filter[] = []) {
  const found: TaggedInstance[] = []
  for (const Values of batches(values, MAX_VALUES))
    found.push(...(await allInstances(ec2, [{ Name, Values }, ...others])))
  return found
}

// With the maximum of 1000, a response of 6 MB of XML would take most of an action's memory.
const PAGE = 100

async function allInstances(ec2: EC2Client, Filters: Filter[]): Promise<TaggedInstance[]> {
  const found: TaggedInstance[] = []
  for await (const page of paginateDescribeInstances({ client: ec2 }, { Filters, MaxResults: PAGE }))
    for (const reservation of page.Reservations ?? [])
      found.push(...(reservation.Instances ?? []).map(toInstance))
  return found
}

export function toInstance(instance: Instance): TaggedInstance {
  const tags = tagsOf(instance.Tags)
  const state = (instance.State?.Name ?? 'pending') as InstanceState
  const { InstanceId: id = '', InstanceType: instanceType = '', LaunchTime } = instance
  const fromTags = nodeOfTags(tags, instance.AmiLaunchIndex ?? 0)
  const machine = {
    instanceId: id,
    privateIp: instance.PrivateIpAddress ?? '',
    ...(instance.VpcId ? { vpcId: instance.VpcId } : {}),
    ...(instance.SubnetId ? { subnetId: instance.SubnetId } : {}),
    zone: instance.Placement?.AvailabilityZone ?? '',
    instanceType,
    state: state as ClusterNode['state'],
  }
  const spot = instance.InstanceLifecycle === 'spot'
  const firstLaunchedAt = firstLaunchOf(instance)
  const access = {
    securityGroups: (instance.SecurityGroups ?? []).flatMap(({ GroupId }) => GroupId ?? []),
    hopLimit: instance.MetadataOptions?.HttpPutResponseHopLimit,
  }
  const node = fromTags && {
    ...fromTags,
    ...machine,
    ...access,
    imageId: instance.ImageId ?? '',
    userTags: userTagsIn(tags),
    launchedAt: firstLaunchedAt,
    ...(spot && { spot }),
  }
  const { Code: code = '', Message: message = '' } = instance.StateReason ?? {}
  const reason = code ? { code, message } : undefined
  const endedAt = endOf(state, instance.StateTransitionReason)
  return {
    id,
    state,
    tags,
    instanceType,
    imageId: instance.ImageId ?? '',
    profile: instance.IamInstanceProfile?.Arn,
    profileId: instance.IamInstanceProfile?.Id,
    spot,
    launchedAt: LaunchTime?.getTime() ?? 0,
    firstLaunchedAt,
    endedAt,
    machine,
    node,
    reason,
  }
}

/** EC2's API reference, `LaunchTime`: the first launch is "the attachment time for the primary network interface". */
function firstLaunchOf({ NetworkInterfaces: interfaces, LaunchTime }: Instance): number {
  const primary = interfaces?.find(({ Attachment }) => Attachment?.DeviceIndex === 0)
  return (primary?.Attachment?.AttachTime ?? LaunchTime)?.getTime() ?? 0
}

/** Reads the time from EC2's transition reason: `User initiated (2026-11-29 01:02:03 GMT)`. */
function endOf(state: InstanceState, reason = ''): number | undefined {
  if (state === 'pending' || state === 'running') return undefined
  return Date.parse(/\((\d{4}-\d\d-\d\d \d\d:\d\d:\d\d GMT)\)/.exec(reason)?.[1] ?? '')
}

/**
 * The end of what a machine has written to its serial console, which shows why it does not boot. Only newer instance types return their current
 * output; others return what they wrote after their last start.
 */
export async function consoleOutput(ec2: EC2Client, InstanceId: string): Promise<string> {
  const { Output = '' } =
    (await ignoreErrors(
      ['UnsupportedOperation'],
      ec2.send(new GetConsoleOutputCommand({ InstanceId, Latest: true })),
    )) ?? (await ec2.send(new GetConsoleOutputCommand({ InstanceId })))
  return Buffer.from(Output, 'base64').toString('utf8')
}

// The limit of TerminateInstances.
const MAX_TERMINATED = 1000

// A change of protection is eventually consistent (EC2 User Guide, "Enable stop protection"). AWS gives no time.
const LIFTING_MS = 30_000
const LIFTING_PAUSE_MS = 2000

// Each protected instance takes further calls to find, and an account may protect all of them.
const MOST_REFUSALS = 20

/**
 * Terminates instances, and ignores those that don't exist. The termination protection that `protect` has set is lifted, but not a user's own.
 * @param force lift any protection
 * @throws UserError with the command that lifts a protection, even if EC2 has also throttled a call
 */
export async function terminateInstances(
  ec2: EC2Client,
  ids: readonly string[],
  force = false,
): Promise<void> {
  for (const batch of batches(ids, MAX_TERMINATED)) {
    if (!(await tryTerminate(ec2, batch))) continue
    // EC2 has terminated those in zones without a protected instance.
    const shown = await instancesById(ec2, batch)
    const ended = new Set(shown.filter(isEnding).map(({ id }) => id))
    const left = batch.filter((id) => !ended.has(id))
    const stillLocked = force ? [] : await liftOwnLocks(ec2, shown)
    const lifted = force
      ? await liftProtections(ec2, left)
      : findOwnLocks(shown).filter((id) => !stillLocked.includes(id))
    const refusals = await terminateInHalves(ec2, left, lifted)
    const mayBeMore = refusals.length === MOST_REFUSALS
    if (refusals.length) throw await explainProtection(ec2, refusals, { stillLocked, mayBeMore })
  }
}

/** @returns the error if an instance is unknown or protected, for which EC2 refuses the call */
const tryTerminate = (ec2: EC2Client, InstanceIds: string[]): Promise<unknown> =>
  ec2.send(new TerminateInstancesCommand({ InstanceIds })).then(
    () => undefined,
    (error: unknown) => {
      if (['InvalidInstanceID.NotFound', 'OperationNotPermitted'].includes(awsCode(error))) return error
      throw error
    },
  )

/**
 * Halves a refused call until it has one instance. A call for each would be throttled: EC2 allows a burst of 100, and then 5 a second
 * ("Request throttling for the Amazon EC2 API").
 * @param lifted instances whose protection was just lifted
 * @returns the refusals of protected instances
 */
async function terminateInHalves(
  ec2: EC2Client,
  ids: string[],
  lifted: readonly string[],
): Promise<unknown[]> {
  const liftedAt = systemClock.now()
  const refusals: unknown[] = []
  const isLifting = ([id = '']: string[]) => lifted.includes(id) && systemClock.now() < liftedAt + LIFTING_MS
  const terminate = async (part: string[]): Promise<void> => {
    if (!part.length || refusals.length === MOST_REFUSALS) return
    const refusal = await tryTerminate(ec2, part)
    if (refusal && part.length > 1) {
      const half = Math.ceil(part.length / 2)
      await terminate(part.slice(0, half))
      return terminate(part.slice(half))
    }
    if (awsCode(refusal) !== 'OperationNotPermitted') return
    if (isLifting(part)) return systemClock.sleep(LIFTING_PAUSE_MS).then(() => terminate(part))
    refusals.push(refusal)
  }
  await terminate(ids).catch((error: unknown) => {
    if (!refusals.length) throw error
  })
  return refusals
}
