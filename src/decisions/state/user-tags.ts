import type { Tags } from './tags.ts'

// Characters that EC2, ELB, IAM and Systems Manager all allow in tags. A comma separates tags in the input.
const REFUSED = /[^\p{L}\p{N} _.:/=+@-]/u
// The API of EC2 allows one character less than the others.
const LONGEST_KEY = 127
const LONGEST_VALUE = 256
/** AWS allows 50 per resource. The rest is for our own tags. */
export const MAX_TAGS = 35

const RESERVED = /^(aws:|rke2-action:|kubernetes\.io\/cluster\/|Name$)/i

/** The user's own tags among those of a resource. */
export const userTagsIn = (tags: Tags): Tags =>
  Object.fromEntries(Object.entries(tags).filter(([key]) => !RESERVED.test(key)))

/** What is wrong with `key=value` as a user's tag, or undefined. */
export function tagFault(item: string): string | undefined {
  const at = item.indexOf('=')
  if (at < 1) return `"${item}" is not a tag: use key=value`
  const key = item.slice(0, at)
  if (/^aws:/i.test(key)) return `"${key}": keys that begin with aws: are reserved by AWS`
  if (RESERVED.test(key)) return `"${key}" is set by rke2-action itself`
  const [refused] = REFUSED.exec(item) ?? []
  if (refused)
    return `"${item}" has ${nameCharacter(refused)}, but tags can only have letters, digits, spaces and _ . : / = + - @`
  if (key.length > LONGEST_KEY)
    return `"${key}" is too long: a key can have at most ${LONGEST_KEY} characters`
  if (item.length - at - 1 > LONGEST_VALUE)
    return `the value of "${key}" is longer than ${LONGEST_VALUE} characters`
  return undefined
}

/** A character outside ASCII may be invisible, or look like one that is allowed. */
function nameCharacter(character: string): string {
  if (/[!-~]/.test(character)) return `the character ${character}`
  const code = `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`
  if (character === '\u00a0') return `a no-break space (${code})`
  return /[\p{Z}\p{C}\p{M}]/u.test(character)
    ? `the invisible character ${code}`
    : `the character ${character} (${code})`
}

/** `team=web` → `{ team: 'web' }`. */
export const userTags = (items: readonly string[]): Tags =>
  Object.fromEntries(items.map((item) => [keyOf(item), item.slice(item.indexOf('=') + 1)]))

const keyOf = (item: string) => item.slice(0, item.indexOf('='))

/** IAM refuses keys that differ only in case. */
export function sameKeyFaults(items: readonly string[]): string[] {
  const spellings = new Map<string, string>()
  return items.map(keyOf).flatMap((key) => {
    const first = spellings.get(key.toLowerCase()) ?? key
    spellings.set(key.toLowerCase(), first)
    return first === key ? [] : `"${first}" and "${key}" are the same key for IAM, which ignores case`
  })
}

/**
 * The user's tags for a new resource: those given, and those of an existing resource that every service accepts. Anybody may have tagged
 * that resource, and EC2 allows more than the other services.
 */
export function inheritTags(existing: Tags, given: Tags = {}): Tags {
  const keys = new Set(Object.keys(given).map((key) => key.toLowerCase()))
  const inherited = Object.entries(existing).filter(([key, value]) => {
    const isUsable = !key.includes('=') && !tagFault(`${key}=${value}`)
    if (!isUsable || keys.has(key.toLowerCase()) || keys.size >= MAX_TAGS) return false
    keys.add(key.toLowerCase())
    return true
  })
  return { ...Object.fromEntries(inherited), ...given }
}
