import type { ExpectedNodes } from '../settings/values/labels-and-taints.ts'

// Up to release ebf14cc4, labels and taints in a YAML mapping lost their spelling: nodes that joined then have `7` for `07`, and `2` for `2.0`.

export const RESPELLED_REMEDY =
  'Earlier releases read such values as numbers. Correct them with kubectl label node --overwrite or kubectl taint node --overwrite, since new nodes get them as written.'

/** A label or taint as those releases wrote it. */
const rounded = (item: string): string =>
  item.replace(/(?<==)[^:]+/, (value) => {
    if (/^(True|TRUE|False|FALSE)$/.test(value)) return value.toLowerCase()
    return /^\d/.test(value) && Number.isSafeInteger(Number(value)) ? String(Number(value)) : value
  })

const otherSpellings = (items: readonly string[]) => items.map(rounded).filter((one, at) => one !== items[at])

/** What to look for on nodes: the expected labels and taints, each list followed by the earlier spellings of its items. */
export const withRoundedLabels = ({ names, labels, taints }: ExpectedNodes): ExpectedNodes => ({
  names,
  labels: [...labels, ...otherSpellings(labels)],
  taints: [...taints, ...otherSpellings(taints)],
})

/**
 * Tells what nodes lack from what they have in the earlier spelling.
 * @param absent indexes into the labels and then the taints of `withRoundedLabels`
 * @returns `lacks` as indexes into those of `expected`, and `respelled` as in `gen=7 instead of gen=07`
 */
export function sortOutRounded(
  expected: ExpectedNodes,
  absent: readonly number[],
): { lacks: number[]; respelled: string[] } {
  const { labels, taints } = withRoundedLabels(expected)
  const sought = [...labels, ...taints]
  const isAbsent = (item: string) => absent.includes(sought.indexOf(item))
  const items = [...expected.labels, ...expected.taints]
  return {
    lacks: items.flatMap((item, at) => (isAbsent(item) && isAbsent(rounded(item)) ? at : [])),
    respelled: items.flatMap((item) =>
      isAbsent(item) && !isAbsent(rounded(item)) ? `${rounded(item)} instead of ${item}` : [],
    ),
  }
}
