import type { Permitted } from '../../context/teardown-context.ts'
import { isLockedByUs } from '../../decisions/state/nodes.ts'
import {
  assertUnprotected,
  findProtections,
  liftOwnLocks,
  MOST_CHECKED,
} from '../../platform/aws/instance-protection.ts'
import { findInstances, type TaggedInstance } from '../../platform/aws/instances.ts'
import type { Search } from '../../platform/aws/leftover.ts'
import { leftoverOfInstance, sources } from '../../platform/aws/survey.ts'
import { findDeletionProtection } from '../../platform/balancer/deletion-protection.ts'
import { UserError } from '../../runtime/errors.ts'

const isServer = ({ node }: TaggedInstance) => node?.role === 'server'
const idsOf = (instances: readonly TaggedInstance[]) => instances.map(({ id }) => id)

// An error is ignored here, because the deletion repeats this search and reports it.
const findMachines = ({ aws, cluster }: Permitted) => findInstances(aws.ec2, { cluster }).catch(() => [])

/**
 * Looks for a protection that somebody has set in EC2 or on a load balancer, which would stop the deletion halfway.
 * @returns the machines that were not checked: the role may not, or there are too many
 * @throws UserError with the commands that lift it
 */
export async function assertUnlocked(context: Permitted, search: Search): Promise<TaggedInstance[]> {
  const { aws, cluster, permit } = context
  if (permit.reason.because === 'too old') return []
  const [machines, balancers] = await Promise.all([
    findMachines(context),
    sources.balancers.find(aws, search).catch(() => []),
  ])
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
  assertUnprotected(found, `nothing of ${cluster} was deleted`)
  return machines.filter(({ id }) => !found.some((one) => one.id === id && one.commands))
}

/**
 * Lifts the termination protection of `protect`, and first terminates the machines that may still have one, agents before servers. If EC2
 * refuses, those that stay keep their load balancer, roles and secrets.
 * @throws UserError with the command that lifts it
 */
export async function terminateUnchecked(context: Permitted, unchecked: readonly TaggedInstance[]) {
  const { aws, permit } = context
  await permit.terminate(await liftOwnLocks(aws.ec2, await findMachines(context)))
  for (const some of [unchecked.filter((one) => !isServer(one)), unchecked.filter(isServer)])
    await permit.terminate(idsOf(some)).catch((error: unknown) => {
      // The deletion tries again, and reports anything else.
      if (error instanceof UserError && error.code === 'machine-protected') throw error
    })
}
