/** The name of a column; `right` for a column of numbers, aligned to the right. */
export type Column = string | { readonly right: string }

/** A table in GitHub's Markdown. Text can't break out of its cell, but its markup is rendered: escape untrusted text with `plain`. */
export function table(columns: readonly Column[], rows: readonly (readonly string[])[]): string {
  const names = columns.map((column) => cell(typeof column === 'string' ? column : column.right))
  return [
    `|${names.map((name) => (name ? ` ${name} ` : ' ')).join('|')}|`,
    `|${columns.map((column) => (typeof column === 'string' ? '---' : '--:')).join('|')}|`,
    ...rows.map((row) => `| ${row.map(cell).join(' | ')} |`),
  ].join('\n')
}

// Pipes are escaped even within backticks: GitHub splits cells before it parses code.
const cell = (text: string) => text.replaceAll('|', '\\|').replaceAll(/\s+/g, ' ')

/** Escapes untrusted text: one line without tags, code or links. */
export const plain = (text: string) =>
  text
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[[\]\\]/g, '\\$&')
    .replaceAll('<', '&lt;')
    .replaceAll('`', "'")
