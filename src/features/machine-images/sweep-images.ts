import { deleteOrphan, deleteUnneededImage, deleteUnneededSave } from '../../context/destroy.ts'
import type { TeardownContext } from '../../context/teardown-context.ts'
import { type ImageDecision, keepIfHeld } from '../../decisions/state/expiry.ts'
import { ABSENT, mergeReadings, type TimeReading } from '../../decisions/state/read-time.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { findInstances, instancesOfImages } from '../../platform/aws/instances.ts'
import { UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { type Spent, spentText } from '../plan/cost-so-far.ts'
import { snapshotCosts } from '../plan/estimate-cost.ts'
import { decideSave } from '../saves/saved-cluster.ts'
import { findSaves } from '../saves/saves.ts'
import { type BakedImage, decideImage, orphans, protectionFault, snapshotsOf } from './baked-image.ts'
import { findBakedImages, findImageSnapshots, type ImageSnapshot } from './baked-images.ts'

export interface ImageContext extends Omit<TeardownContext, 'cluster' | 'reason'> {
  readonly dryRun: boolean
  /** Names of saved clusters to delete before they expire. Nothing else is deleted then. */
  readonly unwanted?: readonly string[]
}

/** What a sweep decided and did about an image, a saved cluster, or a snapshot whose image is gone. */
export interface SweptImage extends ImageDecision {
  readonly id: string
  /** Such as `RKE2 v1.35.4+rke2r1 on ubuntu-24.04, amd64`. */
  readonly content: string
  /** Size of the snapshots. */
  readonly gib: number
  readonly spent: Spent
  /** False in a dry run, and when AWS refused the deletion. */
  readonly removed: boolean
}

/** An image, a saved cluster or a snapshot, with what a sweep has decided. */
interface Decided extends Omit<SweptImage, 'gib' | 'spent' | 'removed'> {
  readonly own: readonly ImageSnapshot[]
  /** The holds of its images and snapshots that count. */
  readonly held: readonly { readonly hold: TimeReading }[]
  /** Why AWS would refuse the deletion. */
  readonly fault?: string | undefined
  readonly remove: () => Promise<boolean>
}

/**
 * Deletes images of bake-image and saved clusters that nothing needs, with their snapshots. Never throws, as clusters are more important.
 * @param failures gets the errors of deletions
 */
export async function sweepImages(context: ImageContext, failures: unknown[]): Promise<SweptImage[]> {
  const found = await Promise.allSettled([
    context.unwanted?.length ? [] : decideBaked(context),
    decideSaved(context),
  ])
  const decided = found.flatMap((one) => (one.status === 'fulfilled' ? one.value : []))
  const error: unknown = found.find((one) => one.status === 'rejected')?.reason
  if (error) failures.push(error)
  if (!decided.length) return []
  const priced = { ...context, spentOn: await snapshotCosts(context) }
  const swept: SweptImage[] = []
  for (const one of decided)
    swept.push(await sweepOne(priced, unlessHeld(one, context.clock.now()), failures))
  return swept
}

function unlessHeld({ held, ...decided }: Decided, now: number): Omit<Decided, 'held'> {
  const hold = held.map((one) => one.hold).reduce(mergeReadings, ABSENT)
  return { ...decided, ...(decided.decision === 'remove' && keepIfHeld(hold, now)) }
}

async function decideBaked(context: ImageContext): Promise<Decided[]> {
  const { ec2 } = context.aws
  const now = context.clock.now()
  const [images, snapshots] = await Promise.all([
    findBakedImages(ec2),
    findImageSnapshots(ec2, tagKeys.baseImage),
  ])
  const ids = images.map(({ id }) => id)
  const inUse = ids.length ? (await instancesOfImages(ec2, ids)).map(({ imageId }) => imageId) : []
  return [
    ...images.map((image) => ({
      id: image.id,
      content: contentOf(image),
      ...decideImage(image, { images, inUse, now }),
      own: snapshotsOf([image], snapshots),
      held: [image, ...snapshotsOf([image], snapshots)],
      fault: protectionFault([image]),
      remove: () => deleteUnneededImage(context.aws, image, { images, inUse, now }),
    })),
    ...decideOrphans(context, snapshots, { images, now }),
  ]
}

async function decideSaved(context: ImageContext): Promise<Decided[]> {
  const { aws, clock, log, unwanted = [] } = context
  const now = clock.now()
  // Read before the saves are listed: a save that ends in between must not look abandoned.
  const running = (await findInstances(aws.ec2, {})).flatMap(({ node }) => node?.saving ?? [])
  const [saves, snapshots] = await Promise.all([findSaves(aws), findImageSnapshots(aws.ec2, tagKeys.saved)])
  for (const name of unwanted)
    if (!saves.some((save) => save.name === name))
      log.warning(`delete-saved: ${aws.region} has no saved cluster ${name}`)
  const chosen = unwanted.length ? saves.filter(({ name }) => unwanted.includes(name)) : saves
  const images = saves.flatMap((save) => save.images)
  return [
    ...chosen.map((save) => ({
      id: save.id,
      content: `saved cluster, ${pluralize(save.images.length, 'image')}`,
      ...decideSave(save, { saves, running, unwanted, now }),
      own: snapshotsOf(save.images, snapshots),
      held: unwanted.includes(save.name) ? [] : [...save.images, ...snapshotsOf(save.images, snapshots)],
      fault: protectionFault(save.images),
      remove: () => deleteUnneededSave(aws, save, { saves, running, unwanted, now }),
    })),
    ...(unwanted.length ? [] : decideOrphans(context, snapshots, { images, now })),
  ]
}

const decideOrphans = (
  { aws }: ImageContext,
  snapshots: readonly ImageSnapshot[],
  { images, now }: Parameters<typeof deleteOrphan>[2],
): Decided[] =>
  orphans(snapshots, images, now).map((snapshot) => ({
    id: snapshot.id,
    content: 'snapshot',
    decision: 'remove',
    why: 'its image no longer exists',
    own: [snapshot],
    held: [snapshot],
    remove: () => deleteOrphan(aws, snapshot, { images, now }),
  }))

const contentOf = ({ rke2Version, base, architecture }: BakedImage) =>
  `RKE2 ${rke2Version} on ${base}, ${architecture}`

async function sweepOne(
  context: ImageContext & { readonly spentOn: (snapshots: readonly ImageSnapshot[]) => Spent },
  { own, remove, fault, isUnreadable, ...found }: Omit<Decided, 'held'>,
  failures: unknown[],
): Promise<SweptImage> {
  const { log, dryRun, spentOn } = context
  const { id, content, decision, why } = found
  const spent = spentOn(own)
  const result = { ...found, gib: own.reduce((sum, { gib }) => sum + gib, 0), spent, removed: false }
  if (decision === 'keep') {
    if (isUnreadable)
      log.warning(`${id} (${content}) stays: ${why}. It costs money until you correct the tag.`)
    else log.info(`${id} (${content}) stays: ${why}`, OUTCOME)
    return result
  }
  if (fault) {
    // Somebody has protected the image, which must not fail every scheduled sweep.
    if (context.unwanted?.some((name) => id.startsWith(`${name}/`)))
      failures.push(
        new UserError(`delete-saved: no part of ${id} was deleted: ${fault}`, { code: 'image-protected' }),
      )
    else log.warning(`${id} (${content}) stays: ${fault}`)
    return { ...result, decision: 'keep', why: fault }
  }
  try {
    const removed = !dryRun && (await remove())
    const outcome = removed || dryRun ? 'is deleted' : 'leaves a snapshot that another image needs'
    const cost = `cost so far, in USD: ${spentText(spent)}`
    log.info(`${id} (${content}) ${outcome}${dryRun ? ' (dry run: not done)' : ''}: ${why}; ${cost}`, OUTCOME)
    return { ...result, removed }
  } catch (error) {
    log.warning(`${id} (${content}) could not be deleted`)
    failures.push(error)
    return result
  }
}
