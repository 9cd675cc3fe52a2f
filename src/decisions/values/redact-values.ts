import { attempt } from '../../runtime/attempt.ts'

/** Replaces secrets in a text with `***`. */
export type Redact = (text: string) => string

/** Whether a value is so short that ordinary text contains it, as it does `1` and `false`. */
export const isShortSecret = (secret: string): boolean => secret.length < 6

/**
 * Redacts known values: as they are, escaped, in base64, and cut off. A short value counts only as a whole word.
 * Other changes, such as a hash or a reversal, are not recognized.
 */
export function redactValues(secrets: readonly string[]): Redact {
  const all = secrets.flatMap((secret) => [secret, ...partsOf(secret)])
  const forms = [...new Set(all.flatMap((one) => (isShortSecret(one) ? one : formsOf(one))))].filter(Boolean)
  return (text) =>
    replaceRanges(
      text,
      forms.flatMap((form) => findRanges(text, form)),
    )
}

/** A copy of JSON data in which the strings below `keys` are redacted. Names and states stay, because decisions read them. */
export function redactFields<Data>(data: Data, keys: readonly string[], redact: Redact): Data {
  const visit = (value: unknown, isText: boolean): unknown => {
    if (typeof value === 'string') return isText ? redact(value) : value
    if (Array.isArray(value)) return value.map((item) => visit(item, isText))
    if (typeof value !== 'object' || !value) return value
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key, visit(item, keys.includes(key))]),
    )
  }
  return visit(data, false) as Data
}

// A shorter line of a decoded file, such as `"port": 5432,`, is no secret by itself.
const SHORTEST_LINE = 16

/** What an application takes out of a value: the password of a URL, the text in base64, and the words that a shell splits it into. */
function partsOf(secret: string): string[] {
  const [, password = ''] = /:\/\/[^/:@]*:(.+)@/.exec(secret) ?? []
  const decoded = /^[A-Za-z0-9+/]{8,}={0,2}$/.test(secret) ? Buffer.from(secret, 'base64').toString() : ''
  const text = /[^\P{Cc}\t\r\n]|\ufffd/u.test(decoded) ? '' : decoded.trim()
  const lines = text.split('\n').map((line) => line.trim())
  return [
    password,
    attempt(() => decodeURIComponent(password)) ?? '',
    text,
    // Plain words, such as `Bearer`, are in other text too.
    ...secret.split(/[\s;,=]+/).filter((word) => /\d/.test(word) || word.length >= SHORTEST_LINE),
    ...lines.filter(({ length }) => length >= SHORTEST_LINE),
  ].filter((part) => !isShortSecret(part))
}

const XML_ENTITIES: Readonly<Record<string, string>> = { '<': '&lt;', '>': '&gt;', '&': '&amp;' }

function formsOf(secret: string): string[] {
  const inJson = (text: string) => JSON.stringify(text).slice(1, -1)
  const inUrl = attempt(() => encodeURIComponent(secret)) ?? secret
  const hex = (character: string) => character.charCodeAt(0).toString(16)
  const inStrictUrl = inUrl.replaceAll(/[!'()*]/g, (one) => `%${hex(one).toUpperCase()}`)
  return [
    secret,
    // Nodes put messages on one line.
    secret.replaceAll(/\s+/g, ' '),
    inJson(secret),
    inJson(inJson(secret)),
    // Go's JSON and XML, and YAML in single quotes.
    inJson(secret).replaceAll(/[<>&]/g, (one) => `\\u00${hex(one)}`),
    secret.replaceAll(/[<>&'"]/g, (one) => XML_ENTITIES[one] ?? `&#${one.charCodeAt(0)};`),
    secret.replaceAll("'", "''"),
    ...[inUrl, inStrictUrl, inStrictUrl.replaceAll('%20', '+')],
    ...[0, 1, 2].map((offset) => inBase64(secret, offset)).filter((form) => !isShortSecret(form)),
  ]
}

/** The characters that depend only on the secret, if it begins `offset` bytes into a group of three. */
function inBase64(secret: string, offset: number): string {
  const bytes = Buffer.concat([Buffer.alloc(offset), Buffer.from(secret)])
  return bytes.toString('base64').slice(Math.ceil((offset * 4) / 3), Math.floor((bytes.length * 4) / 3))
}

type TextRange = readonly [start: number, end: number]

// Nodes shorten messages, and mask what follows a word such as `password` up to the next comma or space. Both may split a secret.
const SHORTEST_PIECE = 8
const CUT_AFTER = /^(\r?\n| ?…| ?\.\.\.|\*\*\*|$)/
const CUT_BEFORE = /(\n|… ?|\.\.\. ?|\*\*\*|^)$/
const LONGEST_CUT = 4

function findRanges(text: string, form: string): TextRange[] {
  const isWordAt = (at: number) => /[A-Za-z0-9]/.test(text[at] ?? '')
  if (isShortSecret(form))
    return indicesOf(text, form)
      .map((at): TextRange => [at, at + form.length])
      .filter(([start, end]) => !isWordAt(start - 1) && !isWordAt(end))
  // The scheme of a URL is a common word.
  const [scheme = ''] = /^\w+(:\/\/|%3A%2F%2F)/.exec(form) ?? []
  const [head, tail] = [form.slice(0, scheme.length + SHORTEST_PIECE), form.slice(-SHORTEST_PIECE)]
  const heads = indicesOf(text, head).flatMap((start): TextRange[] => {
    let length = head.length
    while (length < form.length && text[start + length] === form[length]) length++
    const end = start + length
    return length === form.length || CUT_AFTER.test(text.slice(end, end + LONGEST_CUT)) ? [[start, end]] : []
  })
  const tails = indicesOf(text, tail).flatMap((at): TextRange[] => {
    const end = at + tail.length
    let length = tail.length
    while (length < form.length && text[end - length - 1] === form.at(-length - 1)) length++
    const start = end - length
    return CUT_BEFORE.test(text.slice(Math.max(0, start - LONGEST_CUT), start)) ? [[start, end]] : []
  })
  return [...heads, ...tails]
}

function indicesOf(text: string, part: string): number[] {
  const found: number[] = []
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) found.push(at)
  return found
}

/** Ranges that overlap become one mask. */
function replaceRanges(text: string, ranges: readonly TextRange[]): string {
  let [redacted, done] = ['', 0]
  for (const [start, end] of ranges.toSorted(([one], [other]) => one - other)) {
    if (start >= done) redacted += `${text.slice(done, start)}***`
    done = Math.max(done, end)
  }
  return redacted + text.slice(done)
}
