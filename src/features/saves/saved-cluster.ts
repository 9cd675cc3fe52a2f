import * as z from 'zod'
import type { SavedMachine } from '../../decisions/machines/launch-plan.ts'
import { describeExpiry, type ImageDecision, keepIfUnreadable } from '../../decisions/state/expiry.ts'
import type { Creator } from '../../decisions/state/owner.ts'
import type { TimeReading } from '../../decisions/state/read-time.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { cidr } from '../../decisions/values/values.ts'
import { loadedImage } from '../container-images/loaded-images.ts'

const ID = /^([a-z0-9-]+)\/(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)-([a-z0-9-]+)$/

/** One save of a cluster. A name may have several, and copies start from the newest. */
export interface SaveRef {
  /** `shop/20261121T190000Z-demo` */
  readonly id: string
  /** What `from` names. */
  readonly name: string
  /** The original. */
  readonly cluster: string
  /** In milliseconds since the epoch. */
  readonly savedAt: number
}

export const newSave = (name: string, cluster: string, savedAt: number): SaveRef => ({
  id: `${name}/${timeTag(savedAt).replaceAll(/[-:]/g, '')}-${cluster}`,
  name,
  cluster,
  savedAt,
})

/** Undefined for text that is no id of a save. */
export function parseSaveId(id = ''): SaveRef | undefined {
  const [, name, year, month, dayAndHour, minute, second, cluster] = ID.exec(id) ?? []
  const savedAt = Date.parse(`${year}-${month}-${dayAndHour}:${minute}:${second}`)
  return name && cluster && savedAt ? { id, name, cluster, savedAt } : undefined
}

/** Whether a machine started after the save began. Allows a second, because the id of a save has only whole seconds. */
export const hasStartedSince = ({ savedAt }: SaveRef, machine: { launchedAt: number }): boolean =>
  machine.launchedAt >= savedAt + 1000

/** The name is unique in an account and region, so each image is made only once. */
export const savedImageName = (id: string, { role, index }: Pick<SavedMachine, 'role' | 'index'>): string =>
  `rke2-action ${id} ${role}-${index}`

/** What a copy has to know of its original, besides the disks and the token. */
export const savedLayout = z.object({
  format: z.literal(1),
  rke2Version: z.string(),
  /** What the names of its nodes begin with. */
  nodePrefix: z.string(),
  /** The shutdown timers of the original wait after a boot. */
  timerWaits: z.boolean().optional(),
  /** The settings of a copy, in the form in which a cluster stores them. */
  settings: z.string(),
  /** The images that were loaded into the original's nodes. Their archives belong to the original. */
  containerImages: z.array(loadedImage.omit({ archive: true })).optional(),
  subnets: z.array(z.object({ zone: z.string(), cidr })),
  machines: z.array(
    z.object({
      role: z.enum(['server', 'agent']),
      index: z.int(),
      group: z.string().optional(),
      privateIp: z.ipv4(),
      zone: z.string(),
    }),
  ),
})
export type SavedLayout = z.output<typeof savedLayout>
/** What a copy is made of. */
export interface CopySource extends SavedLayout, SaveRef {
  readonly machines: (SavedMachine & { readonly imageId: string })[]
}

interface SavedImage {
  readonly id: string
  readonly name: string
  readonly state: string
  readonly snapshotIds: readonly string[]
  readonly isProtected: boolean
  readonly hold: TimeReading
  /** Once an image has snapshots its content is fixed, even while it is still pending. */
  readonly hasSnapshots: boolean
  readonly instanceId: string | undefined
}

export const isPending = ({ state }: SavedImage): boolean => state === 'pending'
export const hasFailed = ({ state }: SavedImage): boolean => state !== 'pending' && state !== 'available'

/** What AWS has of a save, also of one that is half made or half deleted. */
export interface Save extends SaveRef {
  readonly images: readonly SavedImage[]
  readonly parameters: readonly string[]
  /** Whether each machine has an image that is available. */
  readonly available: boolean
  /** Whether it also has its token, which is stored last and deleted first. */
  readonly complete: boolean
  /** These come from the tags of its images: empty, 0 or NaN without them. */
  readonly rke2Version: string
  readonly servers: number
  readonly agents: number
  readonly expiresAt: number
  /** What the expiry tags of its images say. A sweep decides by this. */
  readonly expiry: TimeReading
  /** Says which repository it belongs to. */
  readonly creator?: Creator | undefined
}

/** The save that new copies start from. */
export const newestSave = (saves: readonly Save[], name: string): Save | undefined =>
  saves.filter((save) => save.name === name && save.complete).toSorted((a, b) => b.savedAt - a.savedAt)[0]

/**
 * The lifetime of a save for which the user gives none: that of the save it replaces, unless the default is longer. All are in seconds.
 * @param earlier the saves of its name, the oldest first
 */
export function lifetimeAfter(earlier: readonly Save[], byDefault: number): number {
  const last = earlier.findLast(({ expiresAt }) => expiresAt)
  // The id of a save drops the fraction of a second, and its expiry is rounded up.
  return Math.max(byDefault, last ? Math.round((last.expiresAt - last.savedAt) / 60_000) * 60 : 0)
}

// Enough for AWS to list all of a save, and for a copy to launch its machines.
const SETTLE_MS = 60 * 60_000

interface SaveEnvironment {
  readonly saves: readonly Save[]
  /** Ids of the saves whose originals wait for them. */
  readonly running: readonly string[]
  /** Names that the user wants deleted. */
  readonly unwanted: readonly string[]
  readonly now: number
}

/** What a sweep does with a save. Running copies don't need their save. */
export function decideSave(save: Save, { saves, running, unwanted, now }: SaveEnvironment): ImageDecision {
  const { id, name, complete, savedAt, expiry } = save
  if (running.includes(id)) return { decision: 'keep', why: `${save.cluster} is being saved` }
  if (unwanted.includes(name)) return { decision: 'remove', why: 'it is named in delete-saved' }
  if (save.images.some(isPending)) return { decision: 'keep', why: 'EC2 is still copying its disks' }
  const unreadable = keepIfUnreadable(expiry)
  if (unreadable) return unreadable
  if (expiry.state === 'time' && expiry.at <= now) return { decision: 'remove', why: describeExpiry(expiry) }
  if (!complete)
    return now - savedAt > SETTLE_MS
      ? { decision: 'remove', why: 'it is incomplete' }
      : { decision: 'keep', why: 'it looks incomplete, but is less than an hour old' }
  const newer = newestSave(
    saves.filter((one) => one.savedAt > savedAt && now - one.savedAt > SETTLE_MS),
    name,
  )
  if (newer) return { decision: 'remove', why: `${newer.id} is newer` }
  const newest = newestSave(saves, name)
  if (newest && newest.savedAt > savedAt)
    return { decision: 'keep', why: `${newest.id} replaces it at ${timeTag(newest.savedAt + SETTLE_MS)}` }
  return { decision: 'keep', why: describeExpiry(expiry) }
}
