import { needingOnlyEc2 } from '../../context/needing-only-ec2.ts'
import { type Permitted, withDeadline } from '../../context/teardown-context.ts'
import { isPersistentVolume } from '../../decisions/state/retention.ts'
import { LIFECYCLES } from '../../phases/machine-lifecycle.ts'
import type { Blocker } from '../../platform/aws/dependents.ts'
import { hasOurTag, type Leftover } from '../../platform/aws/leftover.ts'
import { isSkipped } from '../../platform/aws/outages.ts'
import { newScan } from '../../platform/aws/region-scan.ts'
import { chargedKinds } from './all-kinds.ts'
import { findDependents } from './dependents.ts'
import type { Clues } from './doubtful.ts'
import type { Found } from './find-resources.ts'
import { findForeignBalancers } from './foreign-balancers.ts'
import { resourceIds } from './kind.ts'
import { assertUnlocked, terminateUnchecked } from './locks.ts'
import { recordDeletion } from './record-deletion.ts'
import { removeAll } from './remove-all.ts'
import { withoutRetained } from './retained-volumes.ts'
import { findScope, type Scope } from './scope.ts'
import { untaggedVolumes } from './untagged-volumes.ts'

/** A deletion that nothing can refuse any more, with what can't be found out once the machines are gone. */
export interface BegunDeletion extends Clues {
  readonly dependents: readonly Blocker[]
  readonly foreign: readonly Leftover[]
  /** The names of the parameters of its record. */
  readonly record: readonly string[]
  /** Set if a service was down: what costs money, and was deleted without waiting for it. */
  readonly early?: readonly Found[]
}

/** What a deletion records, because without its machines the cluster can no longer say which volumes may be deleted. */
export const provenIds = ({ ours, search }: Scope): string[] =>
  resourceIds(
    ours.filter((one) => (!hasOurTag(one) || isPersistentVolume(one)) && !search.except?.includes(one.id)),
  )

/**
 * Does what needs the cluster's machines, and restores the user's own. It waits only for EC2. If another service is down, it also deletes
 * what costs money, and `catchUp` must follow.
 * @param onStart called once nothing can refuse the deletion any more
 * @throws UserError before anything is deleted, if a protection or a machine that is offline would stop the deletion
 */
export async function beginDeletion(
  permitted: Permitted,
  scope: Scope,
  onStart?: () => void,
): Promise<BegunDeletion> {
  const context = { ...permitted, aws: needingOnlyEc2(permitted) }
  const unchecked = await assertUnlocked(context, scope)
  await handBack(context).catch((error: unknown) => {
    if (!isSkipped(error)) throw error
  })
  const untagged = await untaggedVolumes(context, scope.search)
  const deletion = withDeadline(context)
  await terminateUnchecked(deletion, unchecked)
  onStart?.()
  const begun = { scope, untagged, ...(await inspectAndRecord(context, scope)) }
  if (!context.aws.policy.outages.hasSkipped()) return begun
  // Failures are not reported here, because the rest of the deletion finds these resources again.
  const { found } = await removeAll(deletion, scope.search, begun.dependents, chargedKinds)
  return { ...begun, early: found }
}

/** Waits for the service that `beginDeletion` went without, and does what needed it. */
export async function catchUp(context: Permitted, begun: BegunDeletion): Promise<BegunDeletion> {
  await handBack(context)
  const { retained: earlier = [], startedAt, unanswered } = begun.scope
  const found = await findScope({ ...context, scan: newScan() }, undefined, provenIds(begun.scope))
  // Most volumes were decided while the cluster could still be asked. Others may be proven only now.
  const decided = resourceIds(begun.scope.ours)
  const ours = found.ours.filter(({ id }) => !decided.includes(id))
  const retained = [...earlier, ...((await withoutRetained(context, { ...found, ours })).retained ?? [])]
  const except = resourceIds(retained)
  const scope = {
    ...found,
    ...{ retained, startedAt: startedAt ?? found.startedAt, unanswered: unanswered ?? found.unanswered },
    search: { ...found.search, except },
    spared: found.spared.filter(({ id }) => !except.includes(id)),
  }
  const { foreign, ...rest } = await inspectAndRecord(context, scope)
  const more = foreign.filter(({ id }) => !resourceIds(begun.foreign).includes(id))
  return { ...begun, ...rest, scope, foreign: [...begun.foreign, ...more] }
}

async function handBack(context: Permitted): Promise<void> {
  for (const lifecycle of LIFECYCLES) await lifecycle.handBack?.(context)
}

async function inspectAndRecord(context: Permitted, scope: Scope) {
  const [dependents, foreign, record] = await Promise.all([
    findDependents(context, scope.search),
    findForeignBalancers(context, scope.search),
    recordDeletion(context, scope, provenIds(scope)),
  ])
  return { dependents, foreign, record }
}
