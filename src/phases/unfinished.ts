import type { ResolvedContext } from '../context/context.ts'
import type { ClusterNode } from '../decisions/state/nodes.ts'
import { UserError } from '../runtime/errors.ts'
import { formatNames } from '../runtime/name-ranges.ts'
import { creatingStep, type StepName, step } from '../runtime/next-step.ts'
import type { Requested } from '../settings/resolve/request.ts'

interface State {
  readonly context: ResolvedContext
  readonly nodes: readonly ClusterNode[]
  readonly requested: Requested
}

/** Work that a run has begun and not finished. Each mark is stored on the resource that it describes. */
interface UnfinishedMark {
  /** What is unfinished; falsy if nothing is. */
  find(state: State): string | false | undefined
  /** The operation that a message recommends. */
  readonly finishWith: StepName
}

const machinesThat =
  (has: (node: ClusterNode) => unknown, what: string) =>
  ({ nodes }: State) =>
    nodes.some(has) && `${what} ${formatNames(nodes.filter(has).map(({ name }) => name))}`

/**
 * Two more marks can only be read on a node, and block nothing. `up`, `scale` and `upgrade` end a cordon that has our label. `recover` continues from its
 * file on a server, and `up` names it when there is no quorum.
 */
const MARKS = {
  save: {
    find: machinesThat(({ saving }) => saving, 'a save was interrupted after stopping RKE2 on'),
    finishWith: 'cluster',
  },
  copy: {
    find: ({ context: { copy } }) => copy && `copying from ${copy.id} is not finished`,
    finishWith: 'cluster',
  },
  // No operation is listed as finishing it: a run with restore-from has checked the snapshot, and then doesn't find this mark.
  restore: {
    find: ({ context: { spec, changes }, requested }) =>
      spec.restoreFrom &&
      changes.progress !== 'started' &&
      !requested.restore &&
      'the restore is not finished',
    finishWith: 'cluster',
  },
  creation: {
    find: ({ context: { changes }, nodes }) =>
      changes.progress === 'new' && nodes.length > 0 && 'its creation is not finished',
    finishWith: 'cluster',
  },
  removal: {
    find: machinesThat(({ leaving }) => leaving, 'scale was interrupted before terminating'),
    finishWith: 'cluster',
  },
  drill: {
    find: machinesThat(({ underDrill }) => underDrill, 'a drill was interrupted after powering off'),
    finishWith: 'cluster',
  },
  settings: {
    find: ({ context: { changes } }) =>
      changes.pending.some((name) => !changes.unapplied.includes(name)) &&
      `not all nodes have the new ${changes.pending.join(', ')}`,
    finishWith: 'cluster',
  },
} satisfies Record<string, UnfinishedMark>

/** How an operation treats each kind of unfinished work. It refuses to run beside any that it doesn't list. */
export interface Tolerance {
  readonly finishes?: readonly (keyof typeof MARKS)[]
  /** It runs anyway, with a warning. */
  readonly tolerates?: readonly (keyof typeof MARKS)[]
}

/** Warns about unfinished work that an operation does not finish. @throws UserError if it can't work beside it */
export function checkUnfinished(
  { finishes = [], tolerates = [] }: Tolerance,
  context: ResolvedContext,
  requested: Requested,
): void {
  const { clusterName, restoreFrom = '' } = context.spec
  const { servers, agents } = context.changes.nodes
  for (const kind of Object.keys(MARKS) as (keyof typeof MARKS)[]) {
    const { find, finishWith } = MARKS[kind]
    const what = find({ context, nodes: [...servers, ...agents], requested })
    if (!what || finishes.includes(kind)) continue
    const command =
      kind === 'restore' ? creatingStep(finishWith, { 'restore-from': restoreFrom }) : step(finishWith)
    const finish = `To finish, run ${command}`
    if (!tolerates.includes(kind))
      throw new UserError(`${clusterName}: ${what}`, {
        code: 'unfinished-work',
        hint: `Nothing was changed. ${finish}.`,
      })
    context.log.warning(`${clusterName}: ${what}. ${finish}`)
  }
}
