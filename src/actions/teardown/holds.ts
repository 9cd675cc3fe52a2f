import type { TeardownContext } from '../../context/teardown-context.ts'
import { readHold } from '../../decisions/state/hold.ts'
import { ABSENT, type TimeReading } from '../../decisions/state/read-time.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import { volumesBy } from '../../platform/aws/leftovers.ts'
import { findListeners } from '../../platform/balancer/tagged-balancers.ts'
import { silentLog } from '../../runtime/log.ts'
import { resourceIds } from './kind.ts'
import { findScope, type Scope, type ScopeContext } from './scope.ts'

type HoldContext = ScopeContext & Pick<TeardownContext, 'log'>

/**
 * Reads the hold from resources that a deletion destroys but a search for our tag misses: what Kubernetes has created,
 * the listeners of load balancers, and disks that are deleted with their machine.
 * @throws if one of them can't be listed. Listeners are skipped with a warning if the role may not list them
 */
export async function findHold(context: HoldContext, { ours }: Scope): Promise<TimeReading> {
  const { aws, cluster } = context
  const [disks, listeners] = await Promise.all([
    findInstances(aws.ec2, { cluster }).then((found) =>
      volumesBy(
        aws.ec2,
        'attachment.instance-id',
        found.map(({ id }) => id),
      ),
    ),
    findListeners(aws.elb, resourceIds(ours.filter(({ type }) => type === 'balancer'))),
  ])
  const all = [...ours, ...listeners, ...disks.filter(({ outlives }) => !outlives)]
  return readHold(...all.map(({ tags }) => tags))
}

/** The same for a command that deletes nothing. It asks a server only about resources that have a hold, and never throws. */
export const tryFindHold = (context: ScopeContext): Promise<TimeReading> =>
  findScope(context, ({ tags }) => readHold(tags).state !== 'absent')
    .then((scope) => findHold({ ...context, log: silentLog }, scope))
    .catch(() => ABSENT)
