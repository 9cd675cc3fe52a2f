import {
  CreateImageCommand,
  DeleteSnapshotCommand,
  DeregisterImageCommand,
  DescribeSnapshotsCommand,
  type EC2Client,
  type Filter,
  type Image,
  paginateDescribeImages,
  paginateDescribeSnapshots,
} from '@aws-sdk/client-ec2'
import { readHold } from '../../decisions/state/hold.ts'
import type { TimeReading } from '../../decisions/state/read-time.ts'
import { type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { ignoreErrors, isDeleted } from '../../platform/aws/errors.ts'
import { allPages } from '../../platform/aws/pages.ts'
import { tagList, tagsOf, toFilters } from '../../platform/aws/tag-list.ts'
import { architectureOf } from '../../settings/values/machine-image.ts'
import { type BakedImage, bakedImageOf } from './baked-image.ts'

const withTag = (key: string): Filter[] => toFilters({ 'tag-key': key })

/** A new image names its snapshots only after a while. */
const hasSnapshots = ({ BlockDeviceMappings: disks = [] }: Image) =>
  disks.some(({ Ebs }) => Ebs) && disks.every(({ Ebs }) => !Ebs || Ebs.SnapshotId)

/** The images of this account that have a tag, in any state. */
export async function findTaggedImages(client: EC2Client, key: string) {
  // Another account could share an image with the same tags.
  const pages = paginateDescribeImages({ client }, { Owners: ['self'], Filters: withTag(key) })
  const found = await allPages(pages, 'Images')
  return found.map(({ ImageId: id = '', Name: name = '', State: state = '', ...image }) => ({
    id,
    name,
    state,
    architecture: architectureOf(image.Architecture),
    createdAt: Date.parse(image.CreationDate ?? ''),
    snapshotIds: (image.BlockDeviceMappings ?? []).flatMap(({ Ebs }) => Ebs?.SnapshotId ?? []),
    hasSnapshots: hasSnapshots(image),
    instanceId: image.SourceInstanceId,
    isProtected: (image.DeregistrationProtection ?? 'disabled') !== 'disabled',
    tags: tagsOf(image.Tags),
    hold: readHold(tagsOf(image.Tags)),
  }))
}

/** The images of this account that bake-image made, in any state. */
export const findBakedImages = async (ec2: EC2Client): Promise<BakedImage[]> =>
  (await findTaggedImages(ec2, tagKeys.baseImage)).flatMap(
    ({ architecture, tags, ...image }) =>
      (architecture && bakedImageOf({ ...image, architecture }, tags)) ?? [],
  )

/** Creates an image of a stopped machine. The name makes it idempotent: if it is taken, an earlier call has succeeded. */
export async function createImage(
  ec2: EC2Client,
  image: { instanceId: string; name: string; description: string; tags: Tags },
): Promise<void> {
  const Tags = tagList({ Name: image.name, ...image.tags })
  await ignoreErrors(
    ['InvalidAMIName.Duplicate'],
    ec2.send(
      new CreateImageCommand({
        InstanceId: image.instanceId,
        Name: image.name,
        Description: image.description,
        TagSpecifications: (['image', 'snapshot'] as const).map((ResourceType) => ({ ResourceType, Tags })),
      }),
    ),
  )
}

/**
 * Deletes an image and its snapshots. Machines that were launched from it are not affected. EC2 deletes the snapshots itself, because a
 * separate call often finds them still in use for a while (boto issue 3019). Snapshots that EC2 could not delete are tried once more, to get the error.
 * @returns whether all snapshots are deleted; false if an image that was created in another way needs one
 */
export async function deleteImage(
  ec2: EC2Client,
  { id, snapshotIds }: Pick<BakedImage, 'id' | 'snapshotIds'>,
): Promise<boolean> {
  const answer = await ignoreErrors(
    ['InvalidAMIID.Unavailable', 'InvalidAMIID.NotFound'],
    ec2.send(new DeregisterImageCommand({ ImageId: id, DeleteAssociatedSnapshots: true })),
  )
  const deleted = (answer?.DeleteSnapshotResults ?? [])
    .filter(({ ReturnCode }) => ReturnCode === 'success')
    .map(({ SnapshotId }) => SnapshotId)
  const results: boolean[] = []
  for (const snapshotId of snapshotIds)
    if (!deleted.includes(snapshotId)) results.push(await deleteSnapshot(ec2, snapshotId))
  return results.every(Boolean)
}

/** @returns whether the snapshot is deleted; false if an image needs it */
export const deleteSnapshot = (ec2: EC2Client, SnapshotId: string): Promise<boolean> =>
  isDeleted(ec2.send(new DeleteSnapshotCommand({ SnapshotId })), {
    notFound: 'InvalidSnapshot.NotFound',
    inUse: ['InvalidSnapshot.InUse'],
  })

export interface ImageSnapshot {
  readonly id: string
  readonly gib: number
  /** In milliseconds since the epoch. */
  readonly createdAt: number
  readonly hold: TimeReading
}

/** How far EC2 has copied these snapshots, on average, from 0 to 100. */
export async function fetchSnapshotProgress(ec2: EC2Client, ids: readonly string[]): Promise<number> {
  // Without ids, EC2 would list all public snapshots.
  if (!ids.length) return 0
  const { Snapshots = [] } = await ec2.send(new DescribeSnapshotsCommand({ SnapshotIds: [...ids] }))
  const percents = Snapshots.map(({ Progress = '' }) => Number.parseFloat(Progress) || 0)
  return Math.floor(percents.reduce((sum, one) => sum + one, 0) / ids.length)
}

/** The snapshots of all images with a tag, also of those that no longer exist. */
export async function findImageSnapshots(client: EC2Client, key: string): Promise<ImageSnapshot[]> {
  const pages = paginateDescribeSnapshots({ client }, { OwnerIds: ['self'], Filters: withTag(key) })
  return (await allPages(pages, 'Snapshots')).map(({ SnapshotId: id = '', StartTime, Tags, ...size }) => {
    // The volume may be almost empty, and only written blocks cost money.
    const bytes = size.FullSnapshotSizeInBytes
    const gib = bytes === undefined ? (size.VolumeSize ?? 0) : bytes / 2 ** 30
    return { id, gib, createdAt: StartTime?.getTime() ?? 0, hold: readHold(tagsOf(Tags)) }
  })
}
