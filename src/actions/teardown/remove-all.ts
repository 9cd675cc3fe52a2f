import {
  type Deletion,
  secondsLeft as secondsUntil,
  type TeardownContext,
} from '../../context/teardown-context.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import type { Blocker } from '../../platform/aws/dependents.ts'
import { credentialFault, isRetryable } from '../../platform/aws/errors.ts'
import { errorHint } from '../../platform/aws/explain-error.ts'
import { hasOurTag, type Leftover, type Search } from '../../platform/aws/leftover.ts'
import { updatedScan } from '../../platform/aws/region-scan.ts'
import { AttachedError } from '../../platform/aws/role-attachments.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { roles } from './access.ts'
import { allKinds, deletionSteps } from './all-kinds.ts'
import { commandsIn } from './dependents.ts'
import { type Found, findAll } from './find-resources.ts'
import { type Kind, resourceIds } from './kind.ts'
import { machines, terminateLateMachines } from './machines.ts'

/**
 * Deletes a cluster's resources, each kind as soon as it can. A failure does not stop the others: all failures are returned. There is no wait for
 * a resource that one of `blockers` uses, or one of the cluster's that could not be deleted.
 * @throws UserError when AWS rejects the credentials, as nothing else can be deleted then
 */
export async function removeAll(
  context: Deletion,
  search: Search,
  blockers: readonly Blocker[],
  kinds: readonly Kind[] = allKinds,
): Promise<Removed> {
  const blocked = new Set(blockers.flatMap(({ blocks }) => blocks))
  // Kubernetes may have created more since the first scan, but no parameters.
  const later = { ...search, scan: updatedScan(search.scan, ['parameters']) }
  const started: StartedStep[] = []
  const removals: KindRemoval[] = []
  const findExpired = () =>
    removals.flatMap(({ failures }) => failures).find((failure) => credentialFault((failure as Error).cause))
  for (const { kind, heldBy = [], after = [] } of deletionSteps.filter((one) => kinds.includes(one.kind))) {
    const earlier = [...started]
    const endOf = (other: Kind) => earlier.findLast((step) => step.kind === other)?.ended
    const holders = Promise.all(heldBy.map(endOf))
    const found = Promise.all([holders, ...after.map(endOf)]).then(async () => {
      if (kind === roles && (await needsRoles(earlier))) return []
      if (context.signal.aborted || findExpired()) return []
      return kind.find(context.aws, heldBy.length || after.length ? later : search)
    })
    const ended = holders.then(async (ofHolders) => {
      const isHeld = ofHolders.some((holder) => holder && stays(holder))
      const removal = await removeKind(context, kind, found, ({ id }) => isHeld || blocked.has(id))
      removals.push(removal)
      return removal
    })
    started.push({ kind, found: found.catch(() => []), ended })
  }
  const all = await Promise.all(started.map(({ ended }) => ended))
  context.signal.throwIfAborted()
  const expired = findExpired()
  if (expired) throw credentialsExpired(context, (expired as Error).cause)
  const abandoned = all.flatMap(({ stuck }) => resourceIds(stuck))
  const blocking = blockers.filter(({ blocks }) => blocks.some((id) => abandoned.includes(id)))
  const failures = all.flatMap((removal) => removal.failures)
  return {
    found: [...all, ...all.map(({ lateMachines }) => ({ kind: machines, resources: lateMachines }))],
    failures: blocking.length ? [...failures, blockedError(context, blocking)] : failures,
  }
}

type KindRemoval = Found & RemovalProgress

interface StartedStep {
  readonly kind: Kind
  readonly found: Promise<readonly Leftover[]>
  readonly ended: Promise<KindRemoval>
}

/** A kind that an outage has hidden counts as staying: a wait for what it holds would only follow the wait for its service. */
const stays = ({ resources, stuck, failures }: KindRemoval): boolean =>
  stuck.length > 0 || (resources.length > 0 && failures.length > 0) || failures.some(isRetryable)

/**
 * Whether the roles must stay, because something that Kubernetes has created does: a sweep finds that only through a resource with our tag,
 * and the roles also show when the cluster began. It doesn't wait for the deletion of kinds that have only our own resources.
 */
async function needsRoles(earlier: readonly StartedStep[]): Promise<boolean> {
  const latest = new Map(earlier.map((step) => [step.kind, step]))
  for (const { found, ended } of latest.values())
    if (!(await found).every(hasOurTag) && stays(await ended)) return true
  return false
}

const blockedError = ({ aws, cluster }: Deletion, blockers: readonly Blocker[]) =>
  new UserError(
    `resources that do not belong to ${cluster} block its deletion: ${blockers.map(({ what }) => what).join(', ')}`,
    {
      code: 'deletion-blocked',
      hint: `If their owner doesn’t need them, remove them, and try again once they are gone:${commandsIn(aws.region, blockers)}`,
    },
  )

/** The resources that were found, and the errors of their deletion. */
export interface Removed {
  readonly found: readonly Found[]
  readonly failures: readonly unknown[]
}

function credentialsExpired({ cluster }: Deletion, cause: unknown): UserError {
  const message = `AWS rejected the credentials of this run while ${cluster} was being deleted: ${(cause as Error).message}`
  return new UserError(message, {
    code: 'credentials-rejected',
    hint: `Get new credentials, and run ${step('teardown')} again. A role’s credentials expire after an hour by default. The remaining resources cost money until they are deleted.`,
    cause,
  })
}

interface RemovalProgress {
  readonly failures: unknown[]
  /** Machines that EC2 listed only during the deletion. */
  readonly lateMachines: Leftover[]
  /** Resources that are in use, and for which no wait would help. */
  readonly stuck: Leftover[]
}

type IsStuck = (held: Leftover) => boolean

async function removeKind(
  context: Deletion,
  kind: Kind,
  found: Promise<readonly Leftover[]>,
  isStuck: IsStuck,
): Promise<KindRemoval> {
  const progress: RemovalProgress = { failures: [], lateMachines: [], stuck: [] }
  const { failures } = progress
  let resources: readonly Leftover[] = []
  try {
    resources = await found
    if (!resources.length) return { kind, resources, ...progress }
    context.log.info(
      kind.describeDeletion?.(resources) ?? `deleting ${resources.map(({ name }) => name).join(', ')}`,
      kind.event?.(resources, 'deleting'),
    )
    await deleteWithRetries(context, kind, resources, { ...progress, isStuck })
    if (kind.event && !failures.length)
      context.log.info(`the ${kind.name} are terminated`, kind.event(resources, 'deleted'))
  } catch (error) {
    failures.push(error)
  }
  const errors = failures.map((cause) => (context.signal.aborted ? cause : deletionError(kind, cause)))
  return { kind, resources, ...progress, failures: errors }
}

function deletionError({ name }: Kind, cause: unknown): UserError {
  if (cause instanceof AttachedError) return cause
  const hint = cause instanceof UserError ? cause.hint : errorHint(cause)
  return new UserError(`could not delete the ${name}: ${messageOf(cause)}`, {
    code: 'deletion-failed',
    hint: hint ?? `Run ${step('teardown')} again.`,
    cause,
  })
}

/** Retries until all resources are deleted, or the timeout of the whole teardown is over. */
async function deleteWithRetries(
  context: Deletion,
  kind: Kind,
  resources: readonly Leftover[],
  { failures, lateMachines, stuck, isStuck }: RemovalProgress & { isStuck: IsStuck },
): Promise<void> {
  const { timeout } = context
  const hint = `Run ${step('teardown')} again, because AWS may need more time.`
  let remaining = resources
  await waitFor({
    ...context,
    ...currentCloud().slowPolling,
    what: `the deletion of ${kind.name}`,
    withinSeconds: Math.min(secondsUntil(context), kind.giveUp?.afterSeconds ?? timeout),
    next: hint,
    timeoutError: (missing) =>
      kind.giveUp?.error(remaining) ??
      new UserError(`not deleted within ${timeout} s: ${missing}`, { code: 'timeout', hint }),
    probe: async (secondsLeft) => {
      const removal = await kind.remove?.(context.aws, remaining, context.permit)
      failures.push(...(removal?.failures ?? []))
      const held = removal?.held ?? []
      stuck.push(...held.filter(isStuck))
      remaining = held.filter((one) => !isStuck(one))
      if (!remaining.length) return { done: undefined }
      if (kind.heldByMachines) lateMachines.push(...(await terminateLateMachines(context)))
      if (secondsLeft > 0) return { notYet: remaining.map(({ name }) => name).join(', ') }
      return {
        notYet: (await Promise.all(remaining.map((one) => withHolders(context, kind, one)))).join(', '),
      }
    },
  })
}

async function withHolders({ aws }: Deletion, kind: Kind, resource: Leftover): Promise<string> {
  const holders = (await kind.holders?.(aws, resource)) ?? []
  return holders.length ? `${resource.name} (held by ${holders.join(', ')})` : resource.name
}

/**
 * What is left after a deletion. AWS lists some resources for a while after their deletion (IAM for seconds): as long as it
 * lists no others, the search is repeated, until `consistentAt` in milliseconds since the epoch.
 */
export async function findLeftovers(
  context: TeardownContext,
  { search, removed, consistentAt }: { search: Search; removed: Removed; consistentAt: number },
): Promise<Found[]> {
  const { aws, clock } = context
  let kinds = allKinds
  let { scan } = search
  const left = await waitFor<Found[]>({
    ...context,
    what: 'AWS to stop listing deleted resources',
    withinSeconds: removed.failures.length ? 0 : Math.max(0, consistentAt - clock.now()) / 1000,
    next: `Run ${step('teardown')} again.`,
    probe: async (secondsLeft) => {
      const found = await findAll(aws, { ...search, scan }, kinds)
      scan = updatedScan(scan)
      const listed = found.filter(({ resources }) => resources.length)
      if (secondsLeft === 0 || !listed.every((one) => wereDeleted(one, removed))) return { done: listed }
      if (!listed.length) return { done: [] }
      kinds = listed.map(({ kind }) => kind)
      return { notYet: listed.flatMap(({ resources }) => resources.map(({ name }) => name)).join(', ') }
    },
  })
  return allKinds.map((kind) => left.find((one) => one.kind === kind) ?? { kind, resources: [] })
}

/** Whether EC2 lists a machine that it did not list during the deletion. */
export const hasLateMachine = (left: readonly Found[], removed: Removed): boolean =>
  left.some((one) => one.kind === machines && !wereDeleted(one, removed))

const wereDeleted = ({ kind, resources }: Found, { found }: Removed): boolean => {
  const deleted = found.filter((one) => one.kind === kind).flatMap((one) => one.resources.map(({ id }) => id))
  return resources.every(({ id }) => deleted.includes(id))
}
