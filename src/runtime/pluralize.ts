/** `1 server`, `3 servers`. */
export const pluralize = (count: number, noun: string, plural = `${noun}s`) =>
  `${count} ${count === 1 ? noun : plural}`

/** `the only server`, `both servers`, `all 3 servers`. */
export const pluralizeAll = (count: number, noun: string) =>
  count === 1 ? `the only ${noun}` : `${count === 2 ? 'both' : `all ${count}`} ${noun}s`

/** `is` for one, else `are`. */
export const isOrAre = (count: number) => (count === 1 ? 'is' : 'are')
