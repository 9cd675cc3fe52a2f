// A day, and the seconds by which an expiry is rounded up or two clocks differ: `ttl: 1d` is not over a day.
const LONG_LIVED_MS = 86_400_000 + 60_000

/**
 * Whether a shutdown only stops a cluster's machines, so that they keep their disks. A machine can't tell its expiry from an accident, so
 * a cluster of up to a day accepts the risk, and in return leaves no disks behind without a sweep. Times are in milliseconds since the epoch.
 */
export const stopsOnShutdown = ({ start, end }: { start: number; end: number }): boolean =>
  end - start > LONG_LIVED_MS
