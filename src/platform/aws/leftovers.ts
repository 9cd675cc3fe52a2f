import {
  CreateTagsCommand,
  DeleteTagsCommand,
  DeleteVolumeCommand,
  type EC2Client,
  type Filter,
  paginateDescribeNetworkInterfaces,
  paginateDescribeSnapshots,
  paginateDescribeVolumes,
  type Volume,
} from '@aws-sdk/client-ec2'
import { isRetained } from '../../decisions/state/retention.ts'
import { kubernetesTag, type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { batches } from '../../runtime/batches.ts'
import { ignoreErrors, isDeleted } from './errors.ts'
import { MAX_VALUES } from './instances.ts'
import { hasOwnerTag, type Leftover, leftoverOf, type Search, searchEc2, withOurTag } from './leftover.ts'
import { allPages } from './pages.ts'
import { tagList, tagsOf, toFilters } from './tag-list.ts'

const PAGE = 500

/** Volumes of a cluster that are not already being deleted. */
export const findVolumes = (ec2: EC2Client, search: Search): Promise<Leftover[]> =>
  searchEc2(search, async (filter) => (await findExistingVolumes(ec2, [filter])).map(toLeftoverVolume))

const toLeftoverVolume = ({
  VolumeId,
  CreateTime,
  Tags,
  Attachments = [],
  Size = 0,
  VolumeType,
}: Volume) => ({
  ...leftoverOf(VolumeId, Tags),
  type: 'volume' as const,
  createdAt: CreateTime?.getTime(),
  users: Attachments.flatMap(({ InstanceId }) => InstanceId || []),
  gib: Size,
  volumeType: VolumeType,
})

async function findExistingVolumes(client: EC2Client, Filters: Filter[]): Promise<Volume[]> {
  const found = await allPages(paginateDescribeVolumes({ client }, { Filters, MaxResults: PAGE }), 'Volumes')
  return found.filter(({ State }) => State !== 'deleting' && State !== 'deleted')
}

/** Existing volumes, by volume id, by the instance that they are attached to, or by the key of a tag. */
export async function volumesBy(
  ec2: EC2Client,
  filter: 'volume-id' | 'attachment.instance-id' | 'tag-key',
  ids: readonly string[],
): Promise<
  (Leftover & { readonly outlives: boolean; readonly gib: number; readonly attachedTo: string[] })[]
> {
  const found: Volume[] = []
  for (const Values of batches(ids, MAX_VALUES))
    found.push(...(await findExistingVolumes(ec2, [{ Name: filter, Values }])))
  return found.map((one) => {
    const volume = toLeftoverVolume(one)
    const outlives = !one.Attachments?.some(({ DeleteOnTermination }) => DeleteOnTermination)
    return { ...volume, attachedTo: volume.users, outlives }
  })
}

/** Unattached volumes that an EBS CSI driver created, without a tag that says which cluster they belong to. */
export async function findUnownedVolumes(ec2: EC2Client): Promise<Leftover[]> {
  const found = await findExistingVolumes(
    ec2,
    toFilters({ 'tag-key': 'ebs.csi.aws.com/cluster', status: 'available' }),
  )
  return found.map(toLeftoverVolume).filter(({ tags }) => !hasOwnerTag(tags))
}

/** Unattached volumes that have outlived their cluster, or any cluster. */
export async function findRetainedVolumes(ec2: EC2Client, cluster?: string): Promise<Leftover[]> {
  const filters = toFilters({ [`tag:${tagKeys.protection}`]: 'retain', status: 'available' })
  const found = await findExistingVolumes(ec2, [withOurTag({ cluster }), ...filters])
  return found.map(toLeftoverVolume).filter(({ tags }) => isRetained(tags))
}

/** The account's snapshots that have the Kubernetes tag of the cluster, with any value. */
export async function findSnapshots(client: EC2Client, cluster: string): Promise<Leftover[]> {
  const Filters = toFilters({ 'tag-key': kubernetesTag(cluster).key })
  const pages = paginateDescribeSnapshots({ client }, { OwnerIds: ['self'], Filters, MaxResults: PAGE })
  return (await allPages(pages, 'Snapshots'))
    .filter(({ Tags }) => (tagsOf(Tags)[tagKeys.cluster] ?? cluster) === cluster)
    .map(({ SnapshotId, Tags, VolumeSize, FullSnapshotSizeInBytes: bytes }) => ({
      ...leftoverOf(SnapshotId, Tags),
      gib: bytes === undefined ? VolumeSize : bytes / 2 ** 30,
    }))
}

/** Network interfaces with the tag of a cluster. */
export async function findInterfaces(ec2: EC2Client, search: Search): Promise<Leftover[]> {
  const found = await describeInterfaces(ec2, [withOurTag(search)])
  return found.map(({ NetworkInterfaceId, TagSet }) => leftoverOf(NetworkInterfaceId, TagSet))
}

/** Without paging EC2 rejects the call in an account with many interfaces (DescribeNetworkInterfaces). */
export const describeInterfaces = (client: EC2Client, Filters: Filter[]) =>
  allPages(paginateDescribeNetworkInterfaces({ client }, { Filters, MaxResults: PAGE }), 'NetworkInterfaces')

/** Network interfaces that use a security group, or are in a subnet or VPC, with their descriptions. */
export async function interfacesBy(
  client: EC2Client,
  filter: 'group-id' | 'subnet-id' | 'vpc-id',
  id: string,
): Promise<string[]> {
  const found = await describeInterfaces(client, [{ Name: filter, Values: [id] }])
  return found.map(
    ({ NetworkInterfaceId: id, Description }) => `${id}${Description ? ` (${Description})` : ''}`,
  )
}

/** @returns whether the volume is deleted; false while it is still attached */
export const deleteVolume = (ec2: EC2Client, id: string): Promise<boolean> =>
  isDeleted(ec2.send(new DeleteVolumeCommand({ VolumeId: id })), {
    notFound: 'InvalidVolume.NotFound',
    inUse: ['VolumeInUse', 'IncorrectState'],
  })

// EC2 allows 1000 resources per call, and tags either all or none of them.
const MAX_TAGGED = 500
const NOT_FOUND = [
  'InvalidInstanceID.NotFound',
  'InvalidVolume.NotFound',
  'InvalidNetworkInterfaceID.NotFound',
  'InvalidGroup.NotFound',
  'InvalidSecurityGroupRuleId.NotFound',
  'InvalidVpcID.NotFound',
  'InvalidSubnetID.NotFound',
  'InvalidInternetGatewayID.NotFound',
  'InvalidRouteTableID.NotFound',
  'InvalidVpcEndpointId.NotFound',
]

/** Tags EC2 resources. If one of them no longer exists, the others are tagged separately. */
export const tagResources = (ec2: EC2Client, ids: readonly string[], tags: Tags): Promise<void> =>
  forExisting(ids, (Resources) => ec2.send(new CreateTagsCommand({ Resources, Tags: tagList(tags) })))

/** @param keys must not be empty, or EC2 removes all tags */
export const untagResources = (
  ec2: EC2Client,
  ids: readonly string[],
  keys: readonly string[],
): Promise<void> =>
  forExisting(ids, (Resources) =>
    ec2.send(new DeleteTagsCommand({ Resources, Tags: keys.map((Key) => ({ Key })) })),
  )

async function forExisting(ids: readonly string[], call: (ids: string[]) => Promise<object>): Promise<void> {
  const tryCall = (some: string[]) => ignoreErrors(NOT_FOUND, call(some))
  for (const batch of batches(ids, MAX_TAGGED))
    if (!(await tryCall(batch))) for (const id of batch) await tryCall([id])
}
