import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rowsOfTsv } from '../../tsv.ts'
import type { Difference } from './compare.ts'

const table = join(import.meta.dirname, 'differences.tsv')
const COLUMNS = ['operation', 'where', 'ours', 'theirs'] as const

/** The rows of differences.tsv. */
export function knownDifferences(): Difference[] {
  const rows = rowsOfTsv(readFileSync(table, 'utf8'))
  return rows.map(([operation = '', where = '', ours = '', theirs = '']) => ({
    operation,
    where,
    ours,
    theirs,
  }))
}

/** Whether a row matches a difference. `*` matches any text. */
export function isOf(row: Difference, found: Difference): boolean {
  return COLUMNS.every((column) => {
    const parts = row[column].split('*').map((part) => part.replace(/[.[\]]/g, '\\$&'))
    return new RegExp(`^${parts.join('.*')}$`).test(found[column])
  })
}
