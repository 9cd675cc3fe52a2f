import { type AgeLimit, endOfLimit, pullRequestRoles } from '../../decisions/state/age-limit.ts'
import { clustersIn, decideSweep, GRACE_MS } from '../../decisions/state/expiry.ts'
import { roleNames } from '../../decisions/state/names.ts'
import { type Tags, tagKeys, timeTag } from '../../decisions/state/tags.ts'

/** A role or an instance profile below our path. */
export interface IamEntity {
  readonly kind: 'role' | 'instance profile'
  readonly name: string
  readonly path: string
  readonly tags: Tags
  /** Milliseconds since the epoch. */
  readonly createdAt: number
  /** The ARN of a role's permissions boundary. */
  readonly boundary?: string | undefined
  /** The name of the role in an instance profile. */
  readonly role?: string | undefined
}

/** Whether the name is that of a role of the cluster in its tag, in any region. */
function isNamedForCluster({ name, tags }: IamEntity): boolean {
  const begin = `rke2-${tags[tagKeys.cluster]}-`
  return name.startsWith(begin) && /^([a-z]{2,}(-[a-z]+)+-\d|[a-z]+\d-a)$/.test(name.slice(begin.length))
}

const isOfPullRequest = ({ kind, path, name, boundary, role }: IamEntity, limit: AgeLimit) =>
  `${path}${name}`.startsWith(pullRequestRoles(limit.path)) &&
  (kind === 'role' ? boundary === limit.boundary : !role)

/** Why a sweep deletes a role or an instance profile that no cluster's deletion would; undefined if it stays. */
export function whyStray(
  entity: IamEntity,
  { region, now, limit }: { region: string; now: number; limit: AgeLimit | undefined },
): string | undefined {
  const { kind, name, tags, createdAt, role } = entity
  const cluster = tags[tagKeys.cluster]
  if (kind === 'role' && cluster && Object.values(roleNames(cluster, region)).includes(name)) return undefined
  // A run may be about to put a role into its new profile.
  if (now - createdAt < GRACE_MS) return undefined
  if (limit && isOfPullRequest(entity, limit) && endOfLimit(createdAt, limit) <= now)
    return `a pull request created it at ${timeTag(createdAt)}, and the stack’s PullRequestHours is ${limit.hours}`
  // IAM is global, and only the sweep of a cluster's own region sees whether somebody holds it.
  if (isNamedForCluster(entity) && (kind === 'role' || role === name)) return undefined
  const [decided] = clustersIn([entity]).map((found) => decideSweep(found, now))
  return decided?.decision === 'remove' ? decided.why : undefined
}
