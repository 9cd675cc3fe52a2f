/** Drops the falsy items, so that a list can have entries of the form `condition && item`. */
export const compact = <T>(items: readonly (T | false | 0 | '' | null | undefined)[]): T[] =>
  items.filter((item): item is T => Boolean(item))
