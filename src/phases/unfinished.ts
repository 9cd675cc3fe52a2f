import type { Context } from '../context/context.ts'
import type { Requested } from '../context/read-spec.ts'
import { PHASES } from '../decisions/settings/setting.ts'
import type { ClusterNode } from '../decisions/state/nodes.ts'
import { UserError } from '../runtime/errors.ts'
import { formatNames } from '../runtime/name-ranges.ts'
import { type StepName, step } from '../runtime/next-step.ts'

interface State {
  readonly context: Context
  readonly nodes: readonly ClusterNode[]
  readonly requested: Requested
}

/** Work that a run has begun and not finished. Each mark lives with the thing that it describes. */
interface Mark {
  /** What is unfinished; falsy if nothing is. */
  find(state: State): string | false | undefined
  /** The operations that finish it. Messages name the first one. */
  readonly finishedBy: readonly [StepName, ...StepName[]]
  /** Those that can work beside it, with a warning. All others refuse. */
  readonly toleratedBy?: readonly StepName[]
}

const machinesThat =
  (has: (node: ClusterNode) => unknown, what: string) =>
  ({ nodes }: State) =>
    nodes.some(has) && `${what} ${formatNames(nodes.filter(has).map(({ name }) => name))}`

/**
 * Two more marks can only be read on a node, and block nothing. `up`, `scale` and `upgrade` end a cordon that has our label. `recover` continues from its
 * file on a server, and `up` names it when there is no quorum.
 */
const MARKS: readonly Mark[] = [
  {
    find: machinesThat(({ saving }) => saving, 'a save was interrupted after stopping RKE2 on'),
    finishedBy: ['cluster', 'provision-nodes', 'save'],
  },
  {
    find: ({ context: { copy } }) => copy && `copying from ${copy.id} is not finished`,
    finishedBy: ['cluster'],
  },
  {
    find: ({ context: { spec, changes }, requested }) =>
      spec.restoreFrom && changes?.progress !== 'started' && !requested.restore && RESTORE,
    finishedBy: ['cluster'],
    toleratedBy: ['invite-machines'],
  },
  {
    find: ({ context: { changes }, nodes }) =>
      changes?.progress === 'new' && nodes.length > 0 && 'its creation is not finished',
    finishedBy: ['cluster', ...PHASES, 'bake-image'],
    toleratedBy: ['recover'],
  },
  {
    find: machinesThat(({ leaving }) => leaving, 'scale was interrupted before terminating'),
    finishedBy: ['cluster', 'scale', 'recover'],
    toleratedBy: [...PHASES, 'backup', 'load-images'],
  },
  {
    find: machinesThat(({ underDrill }) => underDrill, 'a drill was interrupted after powering off'),
    finishedBy: ['cluster', 'provision-nodes'],
    toleratedBy: [...PHASES, 'backup', 'load-images', 'scale', 'recover'],
  },
  {
    find: ({ context: { changes } }) =>
      changes?.pending.some((name) => !changes.unapplied.includes(name)) &&
      `not all nodes have the new ${changes.pending.join(', ')}`,
    finishedBy: ['upgrade'],
    toleratedBy: ['cluster', ...PHASES, 'backup', 'load-images', 'scale', 'recover', 'save'],
  },
]

/** Only a run that has checked the snapshot can continue. */
const RESTORE = 'the restore is not finished'

/** Warns about unfinished work that an operation does not finish. @throws UserError if it can't work beside it */
export async function checkUnfinished(
  operation: StepName,
  context: Context,
  requested: Requested,
): Promise<void> {
  const { clusterName, restoreFrom = '' } = context.spec
  const { servers, agents } = await context.nodes()
  for (const { find, finishedBy, toleratedBy } of MARKS) {
    const what = find({ context, nodes: [...servers, ...agents], requested })
    if (!what || (finishedBy.includes(operation) && what !== RESTORE)) continue
    const finish = `To finish, run ${step(finishedBy[0], what === RESTORE ? { 'restore-from': restoreFrom } : {})}`
    if (!toleratedBy?.includes(operation))
      throw new UserError(`${clusterName}: ${what}`, { hint: `Nothing was changed. ${finish}.` })
    context.log.warning(`${clusterName}: ${what}. ${finish}`)
  }
}
