import type {
  DeleteSnapshotRequest,
  DescribeSnapshotsRequest,
  Snapshot as SnapshotView,
} from '@aws-sdk/client-ec2'
import { AwsFault } from '../../wire/service.ts'
import { snapshotOf } from '../../world/image.ts'
import type { Snapshot } from '../../world/snapshot.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { paginate } from '../paginate.ts'
import { endDryRun } from './dry-run.ts'
import { applyFilters } from './filters.ts'
import { tagList } from './tags.ts'

function snapshotById(world: World, id: string): Snapshot {
  const snapshot = world.snapshots.get(id)
  if (!snapshot) throw new AwsFault('InvalidSnapshot.NotFound', `The snapshot '${id}' does not exist.`)
  return snapshot
}

/** Lists the account's own snapshots. There are no public ones. */
export function describeSnapshots({ world }: Cloud, input: DescribeSnapshotsRequest) {
  const { OwnerIds: owners = [], SnapshotIds: ids = [] } = input
  const isOurs = !owners.length || owners.some((owner) => owner === 'self' || owner === world.account)
  const selected = ids.length ? ids.map((id) => snapshotById(world, id)) : world.snapshots.values()
  const found = applyFilters(world, isOurs ? selected : [], input.Filters, {
    'snapshot-id': ({ id }) => [id],
    'volume-id': ({ volumeId }) => [volumeId],
    'owner-id': () => [world.account],
    status: ({ state = 'completed' }) => [state],
  })
  const page = paginate(found, input.MaxResults, input.NextToken)
  return { Snapshots: page.items.map((snapshot) => snapshotView(world, snapshot)), NextToken: page.next }
}

/** @throws AwsFault InvalidSnapshot.InUse while an image needs it */
export function deleteSnapshot({ world }: Cloud, input: DeleteSnapshotRequest): void {
  const { id } = snapshotById(world, input.SnapshotId ?? '')
  const user = [...world.images.values()].find((image) =>
    image.disks.some((disk) => snapshotOf(image, disk) === id),
  )
  if (user)
    throw new AwsFault('InvalidSnapshot.InUse', `The snapshot ${id} is currently in use by ${user.id}`)
  endDryRun(input)
  world.snapshots.delete(id)
  world.tags.delete(id)
}

const snapshotView = (
  world: World,
  { id, volumeId, sizeGib, startedAt, description = '', state = 'completed' }: Snapshot,
): SnapshotView => ({
  SnapshotId: id,
  VolumeId: volumeId,
  VolumeSize: sizeGib,
  OwnerId: world.account,
  State: state,
  Progress: state === 'completed' ? '100%' : '0%',
  StartTime: new Date(startedAt),
  Description: description,
  Encrypted: true,
  StorageTier: 'standard',
  Tags: tagList(world, id),
})
