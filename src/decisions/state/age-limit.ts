import * as z from 'zod'
import { PULL_REQUEST_PREFIX, setupTags } from '../permissions/repository.ts'
import { describeUnreadable, type FoundCluster, type SweepDecision } from './expiry.ts'
import { OWN_PATH } from './names.ts'
import { isAfter } from './read-time.ts'
import { type Tags, timeTag } from './tags.ts'

const limitSchema = z.object({
  hours: z.coerce.number().positive(),
  boundary: z.string().min(1),
  path: z.string(),
})

/** A stack's rule to delete the clusters of its pull requests after `hours`. Their roles have `boundary` and `path`. */
export type AgeLimit = z.output<typeof limitSchema>

/** The path of the nodes' roles, by the tags of a stack's role. */
export const rolePathOf = (tags: Tags): string => tags[setupTags.iamPath] ?? OWN_PATH

/** The limit in the tags of a role; undefined unless it is the main role of a stack that has one. */
export const ageLimitOf = (tags: Tags): AgeLimit | undefined =>
  limitSchema.safeParse({
    hours: tags[setupTags.hours],
    boundary: tags[setupTags.pullRequestBoundary],
    path: rolePathOf(tags),
  }).data

/** What AWS itself records of a cluster, so that a pull request can't forge it. */
export interface ClusterOrigin {
  readonly cluster: string
  /** The creation time of its oldest machine, disk, load balancer or role, in milliseconds since the epoch; NaN if it has none. */
  readonly createdAt: number
  /** ARN of the permissions boundary of each of its roles; empty for a role without one. */
  readonly boundaries: readonly string[]
  /** ARNs of its machines' instance profiles. */
  readonly profiles: readonly string[]
}

/** What the names of a pull request's roles and instance profiles begin with, including the path. */
export const pullRequestRoles = (path: string): string => `${path}rke2-${PULL_REQUEST_PREFIX}`

/**
 * Whether a pull request created the cluster.
 * The name is not enough, because somebody may have protected a cluster with such a name on purpose. A pull request can neither create a
 * role without its boundary, nor pass another role to a machine. So such a role proves that somebody else created the cluster.
 */
export function isOfPullRequest(
  { cluster, boundaries, profiles }: ClusterOrigin,
  { boundary, path }: Pick<AgeLimit, 'boundary' | 'path'>,
): boolean {
  if (!cluster.startsWith(PULL_REQUEST_PREFIX)) return false
  if (boundaries.length) return boundaries.includes(boundary)
  return profiles.every((arn) => arn.includes(`:instance-profile${pullRequestRoles(path)}`))
}

/** When the limit is reached for something that begins at `start`. Both are in milliseconds since the epoch. */
export const endOfLimit = (start: number, { hours }: Pick<AgeLimit, 'hours'>): number =>
  start + hours * 3_600_000

/** Whether the limit allows the deletion: it is a pull request's cluster, and either too old or without anything that has an age. */
export const isPastLimit = (origin: ClusterOrigin, limit: AgeLimit, now: number): boolean => {
  // False if `createdAt` is NaN, like any comparison with NaN: a cluster without an age is past the limit.
  const isWithinLimit = endOfLimit(origin.createdAt, limit) > now
  return isOfPullRequest(origin, limit) && !isWithinLimit
}

/** The decision to delete a cluster whatever its tags say; undefined if the tags should decide. */
export function decideByAge(
  cluster: FoundCluster,
  origin: ClusterOrigin,
  { limit, now }: { limit: AgeLimit; now: number },
): SweepDecision | undefined {
  if (!isPastLimit(origin, limit, now)) return undefined
  const limitText = `the stack’s PullRequestHours is ${limit.hours}`
  if (!Number.isNaN(origin.createdAt))
    return {
      decision: 'remove',
      why: `a pull request created it at ${timeTag(origin.createdAt)}, and ${limitText}`,
    }
  // Security groups, for example, have no time of creation. If their tags expire within the limit, that is soon enough.
  const { expiry, hold, mark } = cluster
  const end = endOfLimit(now, limit)
  const isKeptLonger =
    describeUnreadable(cluster) !== undefined ||
    [expiry, hold].some((reading) => isAfter(reading, end)) ||
    (mark.state === 'marked' && mark.at > end)
  return isKeptLonger
    ? { decision: 'remove', why: `it has no machines, disks or roles, and ${limitText}` }
    : undefined
}
