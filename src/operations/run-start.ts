import type { ResolvedContext } from '../context/context.ts'
import { type Phases, runPhase, runPhases } from '../context/phase.ts'
import { runForEach } from '../platform/nodes/run-together.ts'
import { isIsolated } from '../settings/table/spec.ts'
import { START_TABLE, type Start, type StartGroup, type StartKind, type StartRow } from './start-table.ts'

function kindOf({ restore, copy }: Start): StartKind {
  if (restore) return 'restore'
  return copy ? 'copy' : 'plain'
}

/** Runs the rows of `start.action`, or all rows. Each phase looks at what exists, so a second run does only what is missing. */
export async function runStart(context: ResolvedContext, start: Start): Promise<void> {
  // The later actions don't know of a restore or a copy. They find their work done.
  const actionOf = ({ action, isCore }: StartRow) =>
    isCore && kindOf(start) !== 'plain' ? 'provision-nodes' : action
  try {
    await runRows(context, START_TABLE, start, (row) => !start.action || start.action === actionOf(row))
  } finally {
    start.images?.close()
  }
}

/** Creates the machines that are missing, and joins them. It does not load images, connect or verify. */
export const clusterPhases: Phases = [
  (context) => runRows(context, START_TABLE, {}, ({ isCore }) => Boolean(isCore)),
]

/** Starts each row as soon as those that it waits for have ended. The first failure stops all others. */
async function runRows(
  context: ResolvedContext,
  rows: readonly (StartRow | StartGroup)[],
  start: Start,
  isSelected: (row: StartRow) => boolean,
): Promise<void> {
  async function runRow(ofRow: ResolvedContext, row: StartRow | StartGroup): Promise<void> {
    if (row.when && !row.when.includes(kindOf(start))) return
    if ('rows' in row) {
      const runGroup = (inGroup: ResolvedContext) => runRows(inGroup, row.rows, start, isSelected)
      return await (row.rows.every(isSelected) ? runPhase(row.name, ofRow, runGroup) : runGroup(ofRow))
    }
    if (!isSelected(row) || (row.needsPods && isIsolated(ofRow.spec))) return
    const phase = row.phase(start)
    if (phase) await runPhases([phase], ofRow)
  }
  const ends = new Map<string, Promise<void>>()
  await runForEach(context, rows, (ofRow, row) => {
    const end = Promise.all(row.after.map((name) => ends.get(name))).then(() => runRow(ofRow, row))
    ends.set(row.name, end)
    return end
  })
}
