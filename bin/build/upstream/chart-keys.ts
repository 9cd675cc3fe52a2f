import type { ChartMinors, readChartKeys } from '../../../src/decisions/cilium/cilium-chart.ts'
import type { ChartTree } from './chart-tree.ts'

/** By minor of Cilium. */
type Trees = Readonly<Record<number, ChartTree>>
type ChartKeys = ReturnType<typeof readChartKeys>

/** The keys that one minor has. */
export const treeOfMinor = (keys: ChartKeys, minor: number): ChartTree =>
  Object.fromEntries(
    [...keys].flatMap(([key, { minors, below }]) =>
      includes(minors, minor) ? [[key, treeOfMinor(below, minor)]] : [],
    ),
  )

const includes = ([first, last]: ChartMinors, minor: number) => first <= minor && minor <= last

interface Written {
  readonly text: string
  readonly below: readonly Written[]
}

/** Merges the trees of several minors. A key that some of its parent's minors lack lists those that have it. */
function merge(parts: readonly { minor: number; tree: ChartTree }[]): Written[] {
  const keys = [...new Set(parts.flatMap(({ tree }) => Object.keys(tree)))].sort((a, b) => (a < b ? -1 : 1))
  return keys.map((key) => {
    const having = parts.flatMap(({ minor, tree }) => (tree[key] ? { minor, tree: tree[key] } : []))
    const minors = having.map(({ minor }) => minor)
    const [first = 0, last = 0] = [minors[0], minors.at(-1)]
    const since = first > (parts[0]?.minor ?? 0) ? `>${first}` : ''
    const until = last < (parts.at(-1)?.minor ?? 0) ? `<${last}` : ''
    return { text: `${key}${since}${until}`, below: merge(having) }
  })
}

/**
 * `key(keys below it)`, with `>19` where only minors from 19 on know the key, and `<18` where those up to 18 do. Most groups stand there
 * many times: `key=5` has below it what the sixth group had that was closed.
 */
export function writeChartKeys(trees: Trees): string {
  const minors = Object.keys(trees)
    .map(Number)
    .sort((a, b) => a - b)
  const groups = new Map<string, number>()
  const write = ({ text, below }: Written): string => {
    if (!below.length) return text
    const group = JSON.stringify(below)
    const known = groups.get(group)
    if (known !== undefined) return `${text}=${known}`
    const keys = below.map(write).join(' ')
    groups.set(group, groups.size)
    return `${text}(${keys})`
  }
  return merge(minors.map((minor) => ({ minor, tree: trees[minor] ?? {} })))
    .map(write)
    .join('\n')
}
