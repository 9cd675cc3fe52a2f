import { START_TABLE, type StartGroup, type StartRow } from '../../src/operations/start-table.ts'
import { table } from '../../src/runtime/markdown-table.ts'

function toCells(row: StartRow, group?: StartGroup): string[] {
  const after = row.after.length ? row.after : (group?.after ?? [])
  const kinds = (row.when ?? group?.when)?.join(' or ')
  return [
    `${group ? `${group.name}: ` : ''}${row.name}${row.isCore ? '\\*' : ''}`,
    row.description,
    [kinds, row.needsPods && 'not isolated'].filter(Boolean).join(', ') || 'always',
    after.join(', '),
    row.action,
  ]
}

/** The start's table as Markdown, for docs/architecture.md. */
export const startRows = (): string =>
  table(
    ['phase', 'what it does', 'when', 'waits for', 'action'],
    START_TABLE.flatMap((row) => ('rows' in row ? row.rows.map((one) => toCells(one, row)) : [toCells(row)])),
  )
