import type { TeardownContext } from '../../context/teardown-context.ts'
import type { AgeLimit } from '../../decisions/state/age-limit.ts'
import { clustersIn, describeUnreadable } from '../../decisions/state/expiry.ts'
import { deleteProfile, deleteRole, removeFromProfile } from '../../platform/aws/delete-roles.ts'
import { AttachedError } from '../../platform/aws/role-attachments.ts'
import { describeError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { findOwnProfiles, findOwnRoles } from './iam-entities.ts'
import { type IamEntity, whyStray } from './stray-roles.ts'

export type StraysContext = Pick<TeardownContext, 'aws' | 'clock' | 'log' | 'signal'> & {
  readonly dryRun: boolean
  readonly limit: AgeLimit | undefined
}

/**
 * Deletes the expired roles and instance profiles below `path` that belong to no cluster. Never throws: errors are added to `failures`.
 * @param clusters those that the sweep has reported already
 * @returns what was deleted, or would be in a dry run
 */
export async function sweepRoles(
  context: StraysContext & { readonly path: string },
  failures: unknown[],
  clusters: readonly string[],
): Promise<string[]> {
  const { aws, clock, limit } = context
  const fail = (error: unknown) => void failures.push(error)
  const swept: string[] = []
  // Roles first, which empties their profiles.
  for (const find of [findOwnRoles, findOwnProfiles]) {
    for (const entity of (await find(aws.iam, context.path).catch(fail)) ?? []) {
      const why = whyStray(entity, { region: aws.region, now: clock.now(), limit })
      if (!why) warnIfUnreadable(context, entity, clusters)
      if (why && !context.signal.aborted && (await sweepOne(context, entity, why).catch(fail)))
        swept.push(`${entity.kind} ${entity.name}`)
    }
  }
  return swept
}

function warnIfUnreadable({ log }: StraysContext, entity: IamEntity, reported: readonly string[]): void {
  const [cluster] = clustersIn([entity]).filter(({ name }) => !reported.includes(name))
  const why = cluster && describeUnreadable(cluster)
  if (why) log.warning(`the ${entity.kind} ${entity.name} stays: ${why}`)
}

async function sweepOne({ aws: { iam }, log, dryRun }: StraysContext, entity: IamEntity, why: string) {
  const { kind, name, role } = entity
  if (!dryRun && role) await removeFromProfile(iam, name, role)
  const deletion = dryRun || (kind === 'role' ? deleteRole(iam, name, true) : deleteProfile(iam, name))
  let isDeleted: boolean
  try {
    isDeleted = await deletion
  } catch (error) {
    if (!(error instanceof AttachedError)) throw error
    log.warning(`the ${kind} ${name} should be deleted (${why}), but ${describeError(error)}`)
    return false
  }
  if (isDeleted)
    log.info(`the ${kind} ${name} is deleted${dryRun ? ' (dry run: not done)' : ''}: ${why}`, OUTCOME)
  else
    log.warning(
      `the ${kind} ${name} should be deleted (${why}), but IAM says that it is in use. If the next sweep says so too, check what is attached to it, and that this role has the current policies/sweep.json`,
    )
  return isDeleted
}
