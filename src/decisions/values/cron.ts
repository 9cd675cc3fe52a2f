import { secondsOf } from './go-duration.ts'

// Follows ParseStandard of robfig/cron v3, which RKE2 uses. croner and cron-parser don't know @every, accept schedules that RKE2 ignores,
// and combine the day of the month with the weekday differently.

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']
const WEEKDAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat']

const SHORTHANDS: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
}

// Nine years, so that a run on 29 February has a successor.
const MOST_DAYS = 9 * 366
const DAY_SECONDS = 86_400

/**
 * The longest time between two runs of a schedule as RKE2 reads it (robfig/cron), such as `30 2 * * *`, `@daily` or `@every 6h`.
 * @returns seconds, whatever the server's time zone; undefined if the schedule can't be read, or never runs
 */
export function longestGapSeconds(schedule: string): number | undefined {
  const read = readSchedule(schedule)
  if (!read || 'everySeconds' in read) return read?.everySeconds
  const dates = Array.from({ length: MOST_DAYS }, (_, at) => at).filter((at) =>
    read.runsOn(new Date(Date.UTC(2026, 0, 1 + at))),
  )
  const [first = 0, last = 0] = [read.times[0], read.times.at(-1)]
  if (dates.length < 2) return undefined
  return Math.max(...gapsOf(read.times), Math.max(...gapsOf(dates)) * DAY_SECONDS - (last - first))
}

/** The next run after a time, both in milliseconds since the epoch, on a server whose time zone is UTC. Undefined if there is none. */
export function nextRun(schedule: string, after: number): number | undefined {
  const read = readSchedule(schedule)
  if (!read) return undefined
  if ('everySeconds' in read) return after + read.everySeconds * 1000
  const today = Math.floor(after / 1000 / DAY_SECONDS) * DAY_SECONDS
  for (let day = today; day < today + MOST_DAYS * DAY_SECONDS; day += DAY_SECONDS) {
    const time = read.times.find((seconds) => (day + seconds) * 1000 > after)
    if (time !== undefined && read.runsOn(new Date(day * 1000))) return (day + time) * 1000
  }
  return undefined
}

/** `times` are seconds since midnight, in ascending order. */
type Schedule =
  | { readonly everySeconds: number }
  | { readonly times: readonly number[]; readonly runsOn: (date: Date) => boolean }

const UNRESTRICTED = /(^|,)[*?](\/1)?(,|$)/

function readSchedule(schedule: string): Schedule | undefined {
  const text = schedule
    .trim()
    .toLowerCase()
    .replace(/^(cron_)?tz=\S+\s+/, '')
  const every = secondsOf(/^@every (.*)/.exec(text)?.[1] ?? '')
  if (every >= 0) return { everySeconds: Math.max(1, Math.floor(every)) }
  const fields = (SHORTHANDS[text] ?? text).split(/\s+/)
  const [minute = '', hour = '', day = '', month = '', weekday = ''] = fields
  const [minutes, hours, days, months, weekdays] = [
    valuesOf(minute, 0, 59),
    valuesOf(hour, 0, 23),
    valuesOf(day, 1, 31),
    valuesOf(month, 1, 12, MONTHS),
    valuesOf(weekday, 0, 6, WEEKDAYS),
  ]
  if (fields.length !== 5 || !minutes || !hours || !days || !months || !weekdays) return undefined
  // If both the day of the month and the weekday are restricted, a match of either is enough.
  const either = !UNRESTRICTED.test(day) && !UNRESTRICTED.test(weekday)
  return {
    times: hours.flatMap((one) => minutes.map((other) => one * 3600 + other * 60)),
    runsOn: (date) => {
      const [byDay, byWeekday] = [days.includes(date.getUTCDate()), weekdays.includes(date.getUTCDay())]
      return months.includes(date.getUTCMonth() + 1) && (either ? byDay || byWeekday : byDay && byWeekday)
    },
  }
}

const gapsOf = (ascending: readonly number[]) =>
  ascending.slice(1).map((one, at) => one - (ascending[at] ?? one))

// "*", "5", "*/12", "mon" or "3,9-17/2" as numbers in ascending order; undefined if it is none of these.
function valuesOf(
  field: string,
  least: number,
  most: number,
  names: readonly string[] = [],
): number[] | undefined {
  const numberOf = (text: string) => (names.includes(text) ? names.indexOf(text) + least : Number(text))
  const values = (field.match(/[^,]+/g) ?? []).map((part) => {
    const [, range = '', step] = /^([^/]+)(?:\/(\d+))?$/.exec(part) ?? []
    const [from = Number.NaN, to] = /^[*?]$/.test(range) ? [least, most] : range.split('-').map(numberOf)
    const last = to ?? (step ? most : from)
    const isValid = from >= least && last <= most && from <= last && step !== '0'
    return isValid
      ? Array.from({ length: most - least + 1 }, (_, at) => least + at).filter(
          (value) => value >= from && value <= last && (value - from) % Number(step ?? 1) === 0,
        )
      : undefined
  })
  return values.includes(undefined)
    ? undefined
    : [...new Set(values.flatMap((some) => some ?? []))].toSorted((a, b) => a - b)
}
