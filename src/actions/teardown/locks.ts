import type { Deletion, TeardownContext } from '../../context/teardown-context.ts'
import type { DeletionObstacle } from '../../decisions/failures/remaining-costs.ts'
import { isLockedByUs } from '../../decisions/state/nodes.ts'
import { isRetryable } from '../../platform/aws/errors.ts'
import { findOwnMachines } from '../../platform/aws/hybrid-nodes.ts'
import {
  assertUnprotected,
  findProtections,
  liftOwnLocks,
  MOST_CHECKED,
} from '../../platform/aws/instance-protection.ts'
import { findInstances, type TaggedInstance } from '../../platform/aws/instances.ts'
import { leftoverOfInstance } from '../../platform/aws/survey.ts'
import { findDeletionProtection } from '../../platform/balancer/deletion-protection.ts'
import { UserError } from '../../runtime/errors.ts'
import { type Scope, tryFindScope } from './scope.ts'

type LockContext = Pick<TeardownContext, 'aws' | 'cluster' | 'clock' | 'signal' | 'scan'> &
  Partial<Pick<TeardownContext, 'reason'>>

const isServer = ({ node }: TaggedInstance) => node?.role === 'server'
const idsOf = (instances: readonly TaggedInstance[]) => instances.map(({ id }) => id)

// An error is ignored here, because the deletion repeats this search and reports it.
const findMachines = ({ aws, cluster }: LockContext) => findInstances(aws.ec2, { cluster }).catch(() => [])

/** For each resource that was read, the commands that lift its protections. A deletion by age lifts them itself. Never throws. */
async function findLocks(context: LockContext, { ours }: Pick<Scope, 'ours'>) {
  const { aws, reason } = context
  if (reason?.because === 'too old') return { found: [], unchecked: [] }
  const machines = await findMachines(context)
  const balancers = ours.filter(({ type }) => type === 'balancer')
  const read = machines.toSorted((a, b) => Number(isServer(b)) - Number(isServer(a))).slice(0, MOST_CHECKED)
  const found = await Promise.all([
    ...read.map(async (one) => ({
      ...leftoverOfInstance(one),
      commands: await findProtections(aws.ec2, one.id, { unlocks: isLockedByUs(one.node) }).catch(
        () => undefined,
      ),
    })),
    ...balancers.map(async (one) => ({
      ...one,
      commands: await findDeletionProtection(aws, one.id).catch(() => undefined),
    })),
  ])
  return {
    found,
    unchecked: machines.filter(({ id }) => !found.some((one) => one.id === id && one.commands)),
  }
}

/**
 * Looks for a protection that somebody has set in EC2 or on a load balancer, which would stop the deletion halfway.
 * @returns the machines that were not checked: the role may not, or there are too many
 * @throws UserError with the commands that lift it
 */
export async function assertUnlocked(context: LockContext, scope: Scope): Promise<TaggedInstance[]> {
  const { found, unchecked } = await findLocks(context, scope)
  assertUnprotected(found, `nothing of ${context.cluster} was deleted`)
  return unchecked
}

/** What would keep a deletion from beginning, as far as the role may read it. Changes nothing, and never throws. */
export async function findObstacle(
  context: LockContext,
  scope?: Pick<Scope, 'ours'>,
): Promise<DeletionObstacle | undefined> {
  const { aws, cluster } = context
  const [{ found }, ownMachines] = await Promise.all([
    findLocks(context, scope ?? (await tryFindScope(context))),
    findOwnMachines(aws.ssm, cluster).catch(() => []),
  ])
  const offline = ownMachines.filter(({ online }) => !online).map(({ hostname }) => hostname)
  const locked = found.filter(({ commands }) => commands?.length)
  const causes = [
    ...(locked.length ? [`somebody has protected ${locked.map(({ name }) => name).join(', ')} in AWS`] : []),
    ...(offline.length ? [`${offline.join(', ')} ${offline.length > 1 ? 'are' : 'is'} offline`] : []),
  ]
  if (!causes.length) return undefined
  const commands = locked.flatMap((one) => one.commands ?? [])
  return { why: causes.join(', and '), commands, isProtection: !offline.length }
}

/**
 * Lifts the termination protection of `protect`, and first terminates the machines that may still have one, agents before servers. If EC2
 * refuses, those that stay keep their load balancer, roles and secrets.
 * @throws UserError with the command that lifts the protection, or after `timeout`
 */
export async function terminateUnchecked(context: Deletion, unchecked: readonly TaggedInstance[]) {
  const { aws, permit } = context
  await permit.terminate(await liftOwnLocks(aws.ec2, await findMachines(context)))
  for (const some of [unchecked.filter((one) => !isServer(one)), unchecked.filter(isServer)])
    await permit.terminate(idsOf(some)).catch((error: unknown) => {
      // An outage would hide a refusal. The deletion tries again, and reports anything else.
      if (isRetryable(error) || (error instanceof UserError && error.code === 'machine-protected'))
        throw error
    })
}
