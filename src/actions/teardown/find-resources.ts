import type { Context } from '../../context/context.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import type { Leftover, Search } from '../../platform/aws/leftover.ts'
import { describeError, hintOf, messageOf, UserError } from '../../runtime/errors.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { chargedKinds, kindsWithoutBuckets } from './all-kinds.ts'
import type { Kind } from './kind.ts'
import { machines } from './machines.ts'

export interface Found {
  readonly kind: Kind
  readonly resources: readonly Leftover[]
}

/** @throws when one of the services fails */
export const findAll = (
  aws: AwsClients,
  search: Search,
  kinds: readonly Kind[] = kindsWithoutBuckets,
): Promise<Found[]> =>
  Promise.all(kinds.map(async (kind) => ({ kind, resources: await kind.find(aws, search) })))

/** A kind that could not be listed, and why. */
export interface FailedSearch {
  readonly kind: Kind
  readonly failure: UserError
}

/** Finds resources without throwing: also returns what could not be listed. To prove that nothing is left, use `findAll`. */
export async function tryFindAll(
  aws: AwsClients,
  search: Search,
  kinds: readonly Kind[] = kindsWithoutBuckets,
): Promise<{ found: Found[]; failedSearches: FailedSearch[] }> {
  const of = search.cluster ? ` of ${search.cluster}` : ''
  const results = await Promise.all(
    kinds.map(async (kind): Promise<Found | FailedSearch> => {
      try {
        return { kind, resources: await kind.find(aws, search) }
      } catch (cause) {
        const message = `could not list the ${kind.name}${of}: ${messageOf(cause)}`
        return {
          kind,
          failure: new UserError(message, { code: 'listing-failed', hint: hintOf(cause), cause }),
        }
      }
    }),
  )
  return {
    found: results.filter((one) => 'resources' in one),
    failedSearches: results.filter((one) => 'failure' in one),
  }
}

/** Handles the error of a search that only serves a warning. */
export const warnUnlisted = (log: Context['log'], what: string) => (error: unknown) => {
  log.warning(`${what} may remain, because they could not be listed: ${describeError(error)}`)
  return []
}

/** Names or ids of resources, by kind. */
export type NamesByKind = Readonly<Record<string, readonly string[]>>

export function namesByKind(found: readonly Found[]): NamesByKind {
  const residue: Record<string, string[]> = {}
  for (const { kind, resources } of found)
    residue[kind.name] = [...new Set([...(residue[kind.name] ?? []), ...resources.map(({ name }) => name)])]
  return residue
}

/** `instances: pr-42-server-1 (i-…)`, a line for each resource. */
export const listResidue = (residue: NamesByKind): string[] =>
  Object.entries(residue).flatMap(([kind, items]) => items.map((item) => `${kind}: ${item}`))

/** `6 instances, 1 load balancer`, without the kinds that have none. */
export const formatCounts = (residue: NamesByKind): string =>
  Object.entries(residue)
    .filter(([, items]) => items.length)
    .map(([kind, items]) => pluralize(items.length, singular(kind), kind))
    .join(', ')

/** `IAM role or profile` for `IAM roles and profiles`. */
const singular = (kind: string) => kind.replace('s and ', ' or ').replace(/s$/, '')

/**
 * Adds tags to all resources that accept them, and ignores those that were deleted meanwhile.
 * @throws AggregateError when a kind could not be tagged; the others are tagged all the same
 */
export async function tagFound(aws: AwsClients, found: readonly Found[], tags: Tags): Promise<void> {
  const settled = await Promise.allSettled(
    found.map(({ kind, resources }) => (resources.length ? kind.tag?.(aws, resources, tags) : undefined)),
  )
  const failures = settled.flatMap((one) => (one.status === 'rejected' ? [one.reason as unknown] : []))
  if (failures.length) throw new AggregateError(failures)
}

/** Whether any of a cluster's resources costs money. Machines that are shutting down don't, and neither do the user's own. */
export const isCharged = async (
  aws: Context['aws'],
  cluster: string,
  found: readonly Found[],
): Promise<boolean> =>
  found.some(({ kind, resources }) => kind !== machines && chargedKinds.includes(kind) && resources.length) ||
  (await findInstances(aws.ec2, { cluster })).length > 0
