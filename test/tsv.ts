/** Tab-separated values with a header line. No cell may contain a tab or a line break. */
export const toTsv = (header: readonly string[], rows: readonly (readonly string[])[]): string =>
  [header, ...rows].map((cells) => `${cells.join('\t').trimEnd()}\n`).join('')

/** The rows below the header. Empty cells at the end of a row are missing. */
export const rowsOfTsv = (text: string): string[][] =>
  text
    .trimEnd()
    .split(/\r?\n/)
    .slice(1)
    .map((line) => line.split('\t'))
