import { formatAge } from '../../cluster/values/format-age.ts'
import { step } from '../../kit/next-step.ts'
import type { ServerProbe } from '../probes/server-script.ts'
import { pass, type Verdict, warn } from '../verdict/check.ts'

type Backups = NonNullable<ServerProbe['snapshots']['backup']> & { readonly name: string }

// The last of seven servers steps in after half an hour.
const MOST_LATE_SECONDS = 3600

/** What the servers know of backups. Undefined if none of them was ever asked for one. */
export function evaluateBackups(servers: readonly Backups[]): Verdict | undefined {
  const [newest] = servers
    .filter(({ place }) => place)
    .toSorted((one, other) => one.ageSeconds - other.ageSeconds)
  const every = Math.max(0, ...servers.map(({ everySeconds }) => everySeconds))
  const failed = servers.find(
    ({ error, errorAgeSeconds }) => error && !(newest && newest.ageSeconds < errorAgeSeconds),
  )
  const where = newest?.place.startsWith('s3:') ? '' : `, only on ${newest?.name}`
  const detail = newest
    ? `the newest backup is ${formatAge(newest.ageSeconds)} old: ${newest.place}${where}`
    : 'there is no backup yet'
  const remedy = `Run ${step('backup')}: it takes one now, or says why it can’t.`
  if (failed) return warn(`${detail}; the last attempt failed on ${failed.name}: ${failed.error}`, remedy)
  const age = newest?.ageSeconds ?? Math.max(...servers.map(({ ageSeconds }) => ageSeconds))
  if (every && age > every + Math.min(every, MOST_LATE_SECONDS))
    return warn(`${detail}; the next one is overdue`, remedy)
  return newest || every ? pass(detail) : undefined
}
