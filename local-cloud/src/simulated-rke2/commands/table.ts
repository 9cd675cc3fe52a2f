/** Formats a table like Go's tabwriter: columns are as wide as their longest cell plus `padding`, but at least `least`; the last column is not padded. */
export function table(rows: readonly (readonly string[])[], padding: number, least = 0): string {
  const columns = Math.max(0, ...rows.map((row) => row.length))
  const widths = Array.from({ length: columns }, (_, at) =>
    Math.max(least, padding + Math.max(...rows.map((row) => row[at]?.length ?? 0))),
  )
  const line = (row: readonly string[]) =>
    row.map((cell, at) => (at === row.length - 1 ? cell : cell.padEnd(widths[at] ?? 0))).join('')
  return rows.map((row) => `${line(row)}\n`).join('')
}
