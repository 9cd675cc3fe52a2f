import { isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from 'yaml'

export type YamlObject = Record<string, unknown>

/** Parses YAML that must be a mapping. Empty text is an empty mapping. */
export function yamlObject(text: string): { value: YamlObject } | { fault: string } {
  if (!text) return { value: {} }
  const read = yamlValue(text)
  if ('fault' in read) return read
  const value = read.value ?? {}
  return isObject(value)
    ? { value }
    : { fault: `must be a mapping, as in key: value${mappingHint(text, value)}` }
}

const TOO_DEEP = 'not YAML: nested too deeply'

/** Whether so many brackets are open that the parser could use up the stack, which ends the process. */
function isTooDeep(text: string): boolean {
  let open = 0
  for (const [bracket] of text.matchAll(/[[\]{}]/g)) {
    open += '[{'.includes(bracket) ? 1 : -1
    if (open > 500) return true
  }
  return false
}

/** Parses YAML or JSON. */
export function yamlValue(text: string): { value: unknown } | { fault: string } {
  if (isTooDeep(text)) return { fault: TOO_DEEP }
  try {
    const document = parseDocument(text, { prettyErrors: true })
    const [error] = document.errors
    return error ? { fault: syntaxFault(error, text) } : { value: document.toJS() }
  } catch (cause) {
    // Aliases are resolved here: one may be undefined, or there may be too many of them.
    return { fault: syntaxFault(cause as Error, text) }
  }
}

/** The parser's message for an error, in one line. */
export const syntaxFault = ({ message }: Error, text: string): string => {
  if (message.startsWith('Maximum call stack')) return TOO_DEEP
  if (/^\s*(```|~~~)/.test(text))
    return 'not YAML: it begins with a Markdown code fence: remove the lines with ```'
  return `not YAML: ${message
    .split('\n', 1)[0]
    ?.replace(/:$/, '')
    .replace(
      'Implicit map keys need to be followed by map values',
      'A key needs a colon and a space after it',
    )}${pastedCharactersHint(text)}`
}

/** Names characters that come from copying out of a web page or word processor. YAML treats them as letters. */
function pastedCharactersHint(text: string): string {
  if (text.includes('\u00a0')) return ' (it contains no-break spaces: replace them with normal ones)'
  return text.includes('\uff1a') ? ' (it contains full-width colons: replace them with normal ones)' : ''
}

/** `line 3: ` for what is at this path in valid YAML, or for the nearest key above it. */
export function placeOf(text: string, path: readonly PropertyKey[]): string {
  const lineCounter = new LineCounter()
  const document = parseDocument(text, { lineCounter })
  for (let length = path.length; length > 0; length--) {
    const parent = document.getIn(path.slice(0, length - 1), true)
    const key = path[length - 1]
    const at = isMap(parent)
      ? parent.items.find((pair) => isScalar(pair.key) && String(pair.key.value) === String(key))?.key
      : isSeq(parent)
        ? parent.items[Number(key)]
        : undefined
    if (isNode(at) && at.range) return `line ${lineCounter.linePos(at.range[0]).line}: `
  }
  return ''
}

/** Hints for common mistakes. */
function mappingHint(text: string, value: unknown): string {
  if (Array.isArray(value)) return ', not a list'
  if (pastedCharactersHint(text)) return pastedCharactersHint(text)
  if (/^\S+:\S/.test(text)) return ', with a space after the colon'
  if (/^\S+\.(ya?ml|json)$/.test(text)) return ', not the path of a file'
  return ''
}

export const isObject = (value: unknown): value is YamlObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
