const DAY_MS = 86_400_000

/** What is wrong with a date like 2027-03-01; undefined if nothing is. */
export function dayFault(text: string): string | undefined {
  const time = /^\d{4}-\d{2}-\d{2}$/.test(text) ? Date.parse(text) : Number.NaN
  // 30 February would be 2 March.
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(text)
    ? undefined
    : `"${text}" is not a date, such as 2027-03-01`
}

/** Whether this day, in UTC, is over. */
export const isOver = (day: string, now: number): boolean => now >= Date.parse(day) + DAY_MS
