/**
 * `: did you mean "servers"?` if `word` differs from a known one only in case, hyphens or at most `most` letters, and no more than half of its
 * own, or if it is the end of one, as region is of aws-region; else empty.
 */
export function didYouMean(word: string, known: readonly string[], most = 2): string {
  const letters = plain(word)
  // The lengths rule out most words, which matters for a file with thousands of unknown keys.
  const isNear = (one: string) =>
    Math.abs(one.length - word.length) <= most &&
    (isSwapped(one, word) || distance(one, word) <= Math.min(most, letters.length / 2))
  const alike =
    known.find((one) => plain(one) === letters) ??
    known.find(isNear) ??
    known.find((one) => letters.length > 3 && plain(one).endsWith(letters))
  return alike ? `: did you mean "${alike}"?` : ''
}

const plain = (text: string) => text.toLowerCase().replaceAll(/[-_]/g, '')

/**
 * Whether an unknown word can only be a slip, and not a name that was added since. This is stricter than `didYouMean`, because real names
 * are often two letters or a digit apart: ipamMinAllocate and ipamMaxAllocate, requireIPv4PodCIDR and requireIPv6PodCIDR.
 */
export function isMisspelling(word: string, known: readonly string[]): boolean {
  const isOneLetterOff = (one: string) =>
    word.length > 4 &&
    Math.abs(one.length - word.length) <= 1 &&
    withoutDigits(one) !== withoutDigits(word) &&
    (isSwapped(one, word) || distance(one, word) === 1)
  return known.some((one) => plain(one) === plain(word) || isOneLetterOff(one))
}

/**
 * Whether a cluster's name is probably a typo of another: one letter is missing, extra, wrong or swapped within a word. Names of
 * siblings differ in digits, in a short word (site-a, prod-eu), in the last letter (sitea), or by a whole word (prod, pre-prod).
 */
export function isTypoOf(name: string, other: string): boolean {
  const [mine = [], theirs = []] = [name, other].map((text) => text.split('-'))
  const differing = mine.flatMap((word, at) => (word === theirs[at] ? [] : [[word, theirs[at] ?? '']]))
  const [[a = '', b = ''] = []] = differing
  if (mine.length !== theirs.length || differing.length !== 1) return false
  if (withoutDigits(a).length < 4 || withoutDigits(a) === withoutDigits(b)) return false
  if (isSwapped(b, a)) return true
  const isVariant = a.length === b.length && (a.length === 4 || a.slice(0, -1) === b.slice(0, -1))
  return distance(a, b) === 1 && !isVariant
}

const withoutDigits = (word: string) => word.replace(/\d/g, '')

const isSwapped = (a: string, b: string): boolean =>
  [...a].some((letter, at) => at && `${a.slice(0, at - 1)}${letter}${a[at - 1]}${a.slice(at + 1)}` === b)

/** Levenshtein distance. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++)
      next[j] = Math.min(
        (row[j] ?? 0) + 1,
        (next[j - 1] ?? 0) + 1,
        (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1),
      )
    row = next
  }
  return row[b.length] ?? 0
}
