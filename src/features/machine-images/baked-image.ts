import { createHash } from 'node:crypto'
import { describeExpiry, type ImageDecision, keepIfUnreadable } from '../../decisions/state/expiry.ts'
import { isAfter, readTime, type TimeReading } from '../../decisions/state/read-time.ts'
import { type Tags, tagKeys, timeOfTag, timeTag } from '../../decisions/state/tags.ts'
import type { Architecture } from '../../settings/values/machine-image.ts'

/** What a baked image is made of: an RKE2 version on an operating system. */
export interface Recipe {
  readonly rke2Version: string
  readonly architecture: Architecture
  /** The setting `image`: ubuntu-24.04, or the id of an image. */
  readonly base: string
  /** The id of the image that `base` stood for. */
  readonly baseId: string
  /** Whether containerd has the container images already. Otherwise RKE2 imports them from archives at its first start. */
  readonly imported: boolean
}

/** An image that bake-image made, as its tags describe it. Times are in milliseconds since the epoch. */
export interface BakedImage extends Recipe {
  readonly id: string
  readonly name: string
  readonly state: string
  readonly createdAt: number
  readonly expiry: TimeReading
  readonly hold: TimeReading
  /** For launches and messages; NaN if its tag is missing or not a time. */
  readonly expiresAt: number
  readonly snapshotIds: readonly string[]
  /** Whether EC2 refuses to deregister it. */
  readonly isProtected: boolean
}

/** Tags of the image and its snapshots. They name no cluster, because the image outlives the cluster that it is made in. */
export const bakedImageTags = (
  { rke2Version, base, baseId, imported }: Recipe,
  owner: { expiresAt: number; run: string; repository: string; customTags: Tags },
): Tags => ({
  ...owner.customTags,
  [tagKeys.baseImage]: base,
  [tagKeys.baseImageId]: baseId,
  [tagKeys.rke2Version]: rke2Version,
  ...(imported ? { [tagKeys.imported]: 'true' } : {}),
  [tagKeys.expiresAt]: timeTag(owner.expiresAt),
  [tagKeys.run]: owner.run,
  [tagKeys.repository]: owner.repository,
})

/** Reads the tags of an image; undefined if bake-image did not make it. */
export function bakedImageOf(
  image: Omit<BakedImage, 'base' | 'baseId' | 'imported' | 'rke2Version' | 'expiry' | 'expiresAt'>,
  tags: Tags,
): BakedImage | undefined {
  const { [tagKeys.baseImage]: base, [tagKeys.baseImageId]: baseId = '' } = tags
  const { [tagKeys.rke2Version]: rke2Version } = tags
  if (!base || !rke2Version) return undefined
  const imported = tags[tagKeys.imported] === 'true'
  const tag = tags[tagKeys.expiresAt]
  return { ...image, base, baseId, imported, rke2Version, expiry: readTime(tag), expiresAt: timeOfTag(tag) }
}

/**
 * Name of the temporary cluster that consists of the machine whose disk becomes the image. The same recipe has the same name, so that
 * a run continues what a killed one has left.
 */
export function bakingCluster(recipe: Recipe): string {
  const version = recipe.rke2Version.replace(/^v|\+.*$/g, '').replaceAll('.', '-')
  const { rke2Version, architecture, baseId, imported } = recipe
  const parts = [rke2Version, architecture, baseId, ...(imported ? ['imported'] : [])]
  const hash = createHash('sha256').update(parts.join(' ')).digest('hex')
  return `bake-${version}-${hash.slice(0, 8)}`
}

/** The name is unique in an account and region. EC2 allows no `+` in it. */
export const bakedImageName = ({ rke2Version, architecture, base }: Recipe, instanceId: string): string =>
  `rke2-action ${rke2Version} ${base} ${architecture} ${instanceId}`.replaceAll('+', '-')

/** How the container images are stored makes no difference for new machines. */
const isSameRecipe = (one: BakedImage, other: Omit<Recipe, 'baseId' | 'imported'>) =>
  one.rke2Version === other.rke2Version && one.architecture === other.architecture && one.base === other.base

// A launch that has chosen an image may use it for this long: it can wait for capacity, and replaces machines that never register.
const LAUNCH_MS = 60 * 60_000

const newestFirst = (images: readonly BakedImage[]) =>
  images.toSorted((a, b) => b.createdAt - a.createdAt || a.id.localeCompare(b.id))

/** The newest image for new machines, unless it expires soon. `now` is in milliseconds since the epoch. */
export const usableImage = (
  images: readonly BakedImage[],
  recipe: Omit<Recipe, 'baseId' | 'imported'>,
  now: number,
): BakedImage | undefined =>
  newestFirst(images).find(
    (image) =>
      isSameRecipe(image, recipe) && image.state === 'available' && image.expiresAt - now > LAUNCH_MS,
  )

/**
 * An image that makes another one unnecessary: made, or being made, from the same base image, with at least half of its lifetime left.
 * @param lifetime of a new image, in seconds
 */
export const currentImage = (
  images: readonly BakedImage[],
  recipe: Recipe,
  { now, lifetime }: { now: number; lifetime: number },
): BakedImage | undefined =>
  newestFirst(images).find(
    (image) =>
      isSameRecipe(image, recipe) &&
      image.baseId === recipe.baseId &&
      image.imported === recipe.imported &&
      ['available', 'pending'].includes(image.state) &&
      image.expiresAt - now >= lifetime * 500,
  )

interface ImageEnvironment {
  /** All baked images of the region. */
  readonly images: readonly BakedImage[]
  /** The image of each existing machine. */
  readonly inUse: readonly string[]
  /** In milliseconds since the epoch. */
  readonly now: number
}

/** An image is deleted once nothing needs it: no machine, and no run that may be launching one. */
export function decideImage(image: BakedImage, { images, inUse, now }: ImageEnvironment): ImageDecision {
  const { id, state, expiry } = image
  const machines = inUse.filter((one) => one === id).length
  if (state === 'pending') return { decision: 'keep', why: 'it is being created' }
  if (state !== 'available') return { decision: 'remove', why: `its state is ${state}` }
  const unreadable = keepIfUnreadable(expiry)
  if (unreadable) return unreadable
  if (machines) return { decision: 'keep', why: `machines using it: ${machines}` }
  if (expiry.state === 'time' && expiry.at <= now) return { decision: 'remove', why: describeExpiry(expiry) }
  const newest = usableImage(images, image, now)
  // One with a shorter image-ttl, which may be only the default, doesn't end this one early.
  const isReplaced =
    newest && newest.id !== id && newest.createdAt >= image.createdAt && !isAfter(expiry, newest.expiresAt)
  if (isReplaced)
    return now - newest.createdAt > LAUNCH_MS
      ? { decision: 'remove', why: `${newest.id} is newer` }
      : { decision: 'keep', why: `${newest.id} replaces it at ${timeTag(newest.createdAt + LAUNCH_MS)}` }
  return { decision: 'keep', why: describeExpiry(expiry) }
}

/** Why these images can't be deleted, with the next step; undefined if they can. */
export function protectionFault(
  images: readonly Pick<BakedImage, 'id' | 'isProtected'>[],
): string | undefined {
  const ids = images.filter(({ isProtected }) => isProtected).map(({ id }) => id)
  if (!ids.length) return undefined
  return `deregistration protection is on for ${ids.join(', ')}. Turn it off with aws ec2 disable-image-deregistration-protection --image-id ${ids[0]}, and wait 24 hours if it has a cooldown`
}

export const snapshotsOf = <Snapshot extends { readonly id: string }>(
  images: readonly Pick<BakedImage, 'snapshotIds'>[],
  snapshots: readonly Snapshot[],
): Snapshot[] => snapshots.filter(({ id }) => images.some(({ snapshotIds }) => snapshotIds.includes(id)))

/** Snapshots whose image was deregistered without them. They still cost money. */
export function orphans<Snapshot extends { readonly id: string; readonly createdAt: number }>(
  snapshots: readonly Snapshot[],
  images: readonly Pick<BakedImage, 'snapshotIds'>[],
  now: number,
): Snapshot[] {
  const used = new Set(images.flatMap(({ snapshotIds }) => snapshotIds))
  // EC2 shows the snapshots of a new image late.
  return snapshots.filter(({ id, createdAt }) => !used.has(id) && now - createdAt > LAUNCH_MS)
}
