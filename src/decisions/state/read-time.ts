import { dayFault } from '../values/last-day.ts'

/** `at` is in milliseconds since the epoch. */
type TimeReading =
  | { readonly state: 'absent' }
  | { readonly state: 'time'; readonly at: number }
  | { readonly state: 'unreadable'; readonly text: string }

const TIME = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|UTC|[+-]\d\d:?\d\d))?$/

/**
 * Reads a time that somebody may have typed: RFC 3339 with a zone, or a date, which means the end of that day in UTC.
 * `Date.parse` alone takes `Jan 10` and `7` for days in 2001.
 */
export function readTime(text: string | undefined): TimeReading {
  if (text === undefined) return { state: 'absent' }
  const [, day = '', time = '23:59:59', zone = 'Z'] = TIME.exec(text.trim().toUpperCase()) ?? []
  const at = Date.parse(`${day}T${time}${zone.replace('UTC', 'Z')}`)
  return dayFault(day) || Number.isNaN(at) ? { state: 'unreadable', text } : { state: 'time', at }
}
