const SECONDS = { ms: 0.001, s: 1, m: 60, h: 3600 } as const

/** Seconds of a duration as Go writes it, such as 1m30s. NaN for anything else. */
export function secondsOf(text: string): number {
  if (!/^(\d+(\.\d+)?(ms|s|m|h))+$/.test(text)) return Number.NaN
  return [...text.matchAll(/([\d.]+)(ms|s|m|h)/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * SECONDS[unit as keyof typeof SECONDS],
    0,
  )
}
