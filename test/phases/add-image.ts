import { type OwnImage, snapshotOf } from '../../local-cloud/src/simulated-aws/world/image.ts'
import { imageById, type World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { bakedImageTags } from '../../src/features/machine-images/baked-image.ts'

const UBUNTU = 'ami-0a1b2c3d4e5f60001'

interface Made {
  /** Hours since its creation. */
  readonly age?: number
  /** Hours until its expiry; negative after it. */
  readonly left?: number
  readonly version?: string
  readonly gib?: number
}

/** Adds an image as bake-image makes it, and returns its id. */
export function addImage(
  world: World,
  { age = 0, left = 100, version = 'v1.35.4+rke2r1', gib = 20 }: Made,
): string {
  const source = imageById(world, UBUNTU)
  const [root] = source?.disks ?? []
  if (!source || !root) throw new Error('no Ubuntu')
  const id = `ami-0${String(world.snapshots.size + 1).padStart(16, 'b')}`
  const now = world.clock.now()
  const image: OwnImage = {
    ...source,
    id,
    name: `${id} of a test`,
    ownerId: world.account,
    isPublic: false,
    parameter: undefined,
    state: 'available',
    sourceInstanceId: 'i-0',
    sourceImageId: UBUNTU,
    createdAt: new Date(now - age * 3_600_000).toISOString(),
    disks: [{ ...root, gib }],
  }
  const recipe = {
    rke2Version: version,
    architecture: 'amd64',
    base: 'ubuntu-24.04',
    baseId: UBUNTU,
    imported: false,
  } as const
  const owner = { expiresAt: now + left * 3_600_000, run: '42-1', repository: 'acme/shop', customTags: {} }
  world.images.set(id, image)
  for (const disk of image.disks) {
    const snapshot = snapshotOf(image, disk)
    const startedAt = Date.parse(image.createdAt)
    world.snapshots.set(snapshot, { id: snapshot, volumeId: 'vol-0', sizeGib: gib, startedAt })
    world.tags.set(snapshot, bakedImageTags(recipe, owner))
  }
  world.tags.set(id, bakedImageTags(recipe, owner))
  return id
}
