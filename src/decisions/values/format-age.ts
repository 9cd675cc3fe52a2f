import { pluralize } from '../../runtime/pluralize.ts'

/** `5 minutes`, `30 hours`, `3 days`. */
export function formatAge(seconds: number): string {
  const hours = Math.floor(seconds / 3600)
  if (hours >= 48) return pluralize(Math.floor(hours / 24), 'day')
  return hours > 0 ? pluralize(hours, 'hour') : pluralize(Math.max(0, Math.floor(seconds / 60)), 'minute')
}
