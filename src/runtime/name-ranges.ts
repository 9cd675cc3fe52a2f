import * as z from 'zod'

// Without leading zeros: x-agent-07 is x-agent-0 and 7.
const NUMBER = /[1-9]\d*$/

/**
 * Names as ranges, so that a thousand of them fit into one command. By prefix, the first and last number of each range:
 * `{ "x-agent-": [1, 3, 7, 7] }` is x-agent-1 to x-agent-3 and x-agent-7. 0 is a name without a number.
 */
export function rangesOfNames(names: readonly string[]): Record<string, number[]> {
  // A node may be named `constructor`.
  const ranges: Record<string, number[]> = Object.create(null)
  for (const name of names) {
    const [digits = ''] = NUMBER.exec(name) ?? []
    const prefix = name.slice(0, name.length - digits.length)
    const number = Number(digits)
    const bounds = ranges[prefix] ?? []
    ranges[prefix] = bounds
    if (bounds.at(-1) === number - 1) bounds[bounds.length - 1] = number
    else bounds.push(number, number)
  }
  return ranges
}

/** The reverse of `rangesOfNames`, in the order in which names.py lists them. */
export const namesInRanges = (ranges: Readonly<Record<string, readonly number[]>>): string[] =>
  runsOf(ranges).flatMap(({ prefix, from, to }) =>
    Array.from({ length: to - from + 1 }, (_, at) => `${prefix}${from + at || ''}`),
  )

const runsOf = (ranges: Readonly<Record<string, readonly number[]>>) =>
  Object.entries(ranges).flatMap(([prefix, bounds]) =>
    bounds.flatMap((from, at) => (at % 2 ? [] : [{ prefix, from, to: bounds[at + 1] ?? from }])),
  )

// Kubernetes supports 5,000 nodes. The numbers come from a node, and must not fill the memory.
const MAX_NAMES = 10_000

/** Names in an answer: `["x-agent-", 1, 3]` is x-agent-1 to x-agent-3, `["x"]` is x. */
export const nameRanges = z
  .array(z.union([z.tuple([z.string()]), z.tuple([z.string(), z.number(), z.number()])]))
  .refine((runs) => runs.reduce((sum, [, from = 0, to = 0]) => sum + Math.abs(to - from) + 1, 0) <= MAX_NAMES)
  .transform((runs) =>
    runs.flatMap(([prefix, from, to]) =>
      from === undefined || to === undefined
        ? [prefix]
        : Array.from({ length: to - from + 1 }, (_, at) => `${prefix}${from + at}`),
    ),
  )

const SHOWN = 6

/**
 * Names as text, shortened if there are many: `x-agent-1 to x-agent-997, x-server-2 and 14 more`.
 * @param count the total, if `names` are examples only
 */
export function formatNames(names: readonly string[], count = names.length): string {
  const shown = runsOf(rangesOfNames(names)).flatMap(formatRange).slice(0, SHOWN)
  const more = count - shown.reduce((sum, { names: some }) => sum + some, 0)
  return shown.map(({ text }) => text).join(', ') + (more > 0 ? ` and ${more} more` : '')
}

function formatRange({ prefix, from, to }: { prefix: string; from: number; to: number }) {
  const name = (number: number) => `${prefix}${number || ''}`
  if (to - from > 1) return [{ text: `${name(from)} to ${name(to)}`, names: to - from + 1 }]
  return [...new Set([from, to])].map((number) => ({ text: name(number), names: 1 }))
}

/** Something to report about one node. */
export interface Remark {
  readonly name: string
  readonly what: string
}

/** Groups nodes with the same remark, the largest group first: a thousand nodes fail in only a few ways. */
export function groupRemarks(remarks: readonly Remark[]): { names: string; what: string }[] {
  const groups = new Map<string, Set<string>>()
  for (const { name, what } of remarks) groups.set(what, (groups.get(what) ?? new Set()).add(name))
  return [...groups]
    .toSorted(([, one], [, other]) => other.size - one.size)
    .map(([what, names]) => ({ names: formatNames([...names]), what }))
}

/** One line per group. */
export const groupLines = (remarks: readonly Remark[]): string[] =>
  groupRemarks(remarks).map(({ names, what }) => `${names}: ${what}`)

export const groupedEvidence = (remarks: readonly Remark[]): string[] => firstLines(groupLines(remarks))

// Keeps reports readable. GitHub also limits a job summary to 1 MiB.
const LINES = 20

/** The first lines, and how many more there are. */
export const firstLines = (lines: readonly string[]): string[] =>
  lines.length > LINES ? [...lines.slice(0, LINES), `and ${lines.length - LINES} more lines`] : [...lines]

/** The first items, and how many more there are. */
export const shorten = (items: readonly (string | number)[], most = 4, separator = '; '): string =>
  items.slice(0, most).join(separator) +
  (items.length > most ? `${separator.replace(',', '')}and ${items.length - most} more` : '')

/** The same for names, each once. */
export const listNames = (names: readonly (string | number)[], most = 8): string =>
  shorten([...new Set(names)], most, ', ')

/** A few of these nodes, for a line of the log. */
export function listNodes(nodes: readonly { name: string }[]): string {
  const names = nodes.map(({ name }) => name)
  return listNames(names, 4)
}
