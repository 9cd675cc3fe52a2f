import * as z from 'zod'
import { compact } from '../../runtime/compact.ts'
import { withLineNumbers } from '../../runtime/inputs.ts'

/** A line of `run-env`. */
export interface SecretVariable {
  /** Counted from 1. */
  readonly line: number
  readonly name: string
  /** What the command gets. */
  readonly value: string
  /** What the author may have meant instead, which is just as secret. */
  readonly meant?: readonly string[] | undefined
  /** Why the value may not be what was meant, to follow "line 3". It never quotes the line. */
  readonly doubt?: string | undefined
}

const ASSIGNMENT = /^\s*(?<exported>export\s+)?(?<name>[A-Za-z_]\w*)(?<gap>\s*)=(?<rest>.*)$/s
const QUOTED = /^\s*(?:"((?:[^"\\]|\\.)*)"|'([^']*)'|`([^`]*)`|[“„‘](.*)[”“’])\s*(?:#.*)?$/s
const OPEN_QUOTE = /^\s*(["'`])(?:(?!\1)[^\\]|\\.)*$/s
const COMMENT = /\s#.*$/s

const ONE_LINE = 'A value must fit on one line: encode it with base64 -w0, and decode it in your command'

/**
 * Lines of a .env file. After `NAME=`, the value is the rest of the line, as in Docker's env files, and as existing secrets expect. Lines that
 * both refuse, with `export` or a space before `=`, lose their quotes and comments. A fault never quotes a line.
 */
const secretVariables = z.string().transform((text, context): SecretVariable[] => {
  const variables: SecretVariable[] = []
  for (const entry of splitEntries(text)) {
    const read = readEntry(entry, variables.at(-1))
    if (typeof read === 'string') context.addIssue(`line ${entry.line} ${read}`)
    else variables.push(read)
  }
  return variables
})

/** The schema of the input `run-env`. */
export const runEnv = secretVariables
  .prefault('')
  .describe('Secret variables for the command, one NAME=value per line.')
  .register(withLineNumbers)

interface Entry {
  readonly line: number
  readonly text: string
  /** Whether its value goes on in lines that are no assignments. */
  readonly isContinued: boolean
}

/** The lines that are neither empty nor comments. A value of several lines is one entry, so that a key gives one fault, and not thirty. */
function splitEntries(all: string): Entry[] {
  const entries: Entry[] = []
  for (const [at, text] of all.split('\n').entries()) {
    if (/^\s*(#|$)/.test(text)) continue
    const last = entries.at(-1)
    if (last && !ASSIGNMENT.test(text) && continues(last.text, text))
      entries[entries.length - 1] = { ...last, isContinued: true }
    else entries.push({ line: at + 1, text, isContinued: false })
  }
  return entries
}

function continues(first: string, next: string): boolean {
  const rest = ASSIGNMENT.exec(first)?.groups?.['rest'] ?? ''
  if (OPEN_QUOTE.test(rest) || /^\s*(-----BEGIN |[{[]\s*$)|\\$/.test(rest)) return true
  return isWrappedBase64(rest) && /^[A-Za-z0-9+/]+={0,2}\s*$/.test(next)
}

/** GNU's base64 wraps after 76 characters, and OpenSSL's after 64. Hexadecimal keys are as long, but have letters of one case. */
const isWrappedBase64 = (text: string) =>
  /^[A-Za-z0-9+/]{64}(?:[A-Za-z0-9+/]{12})?$/.test(text) && /[a-z]/.test(text) && /[A-Z]/.test(text)

/** @returns the variable, or its fault */
function readEntry({ line, text, isContinued }: Entry, previous?: SecretVariable): SecretVariable | string {
  const { exported, name, gap, rest = '' } = ASSIGNMENT.exec(text)?.groups ?? {}
  if (!name) return describeNoAssignment(text)
  if (isContinued) return `begins a value of several lines. ${ONE_LINE}`
  if (exported || gap)
    return describeAmbiguity(rest) ?? { line, name, value: withoutSyntax(rest), ...readAsCommands(rest) }
  if (previous?.line === line - 1 && isWrappedBase64(previous.value) && isLastOfBase64(text))
    return {
      ...{ line, name, value: rest, meant: [`${previous.value}${text}`] },
      doubt: `looks like the end of the base64 in line ${previous.line}, so that value is cut short. Encode it with base64 -w0`,
    }
  return {
    line,
    name,
    value: rest,
    meant: [withoutSyntax(rest)],
    doubt: describeSyntax(rest),
    ...readAsCommands(rest),
  }
}

/** What comes between the assignments of one line, up to the next value. `\n` is a line break that was not expanded. */
const NEXT_ASSIGNMENT = /(?:\s*(?:[;,]|&&|\\n)\s*|\s+)(?:export\s+)?[A-Za-z_]\w*\s*=/

/** The values of a line that is written for a shell, such as `A=x B=y` or `export A=x;`. Undefined if it has one plain value. */
function readAsCommands(rest: string): Pick<SecretVariable, 'meant' | 'doubt'> | undefined {
  if (QUOTED.test(rest)) return undefined
  const bare = withoutSyntax(rest)
  const [first = '', ...others] = rest.replace(COMMENT, '').trimEnd().replace(/;$/, '').split(NEXT_ASSIGNMENT)
  // A connection string, such as `host=db user=shop`, is one value.
  if (!QUOTED.test(first) && /=[^=]/.test(first)) return undefined
  if (!others.length && !bare.endsWith(';')) return undefined
  return {
    meant: [bare, ...[first, ...others].map(withoutSyntax)],
    doubt: others.length
      ? "seems to set several variables, but your command gets only the first, with the rest of the line as its value. Write one NAME=value on each line. If it is one value, write export NAME='value'"
      : 'ends with a semicolon, which your command gets as part of the value. Write only NAME=value',
  }
}

const isLastOfBase64 = (text: string) => /^[A-Za-z0-9]+==?$/.test(text) && text.length % 4 === 0

/** The value as a shell and the libraries for .env files read it, apart from escapes. */
function withoutSyntax(rest: string): string {
  const quoted = QUOTED.exec(rest)?.slice(1)
  return quoted?.find((inside) => inside !== undefined) ?? rest.replace(COMMENT, '').trim()
}

/** What a value keeps that a shell would remove. */
function describeSyntax(rest: string): string | undefined {
  if (OPEN_QUOTE.test(rest)) return 'opens a quote that it doesn’t close. The quote is part of the value'
  const isQuoted = QUOTED.test(rest)
  const kept = compact([
    isQuoted && 'quotes',
    (isQuoted ? /["'`”“’]\s*#[^"']*$/ : COMMENT).test(rest) && 'a comment',
    rest !== rest.trim() && 'surrounding spaces',
  ]).join(' and ')
  return kept ? `has ${kept}, which your command gets as part of the value. Write only NAME=value` : undefined
}

/** What shells and libraries read in different ways. */
function describeAmbiguity(rest: string): string | undefined {
  if (OPEN_QUOTE.test(rest)) return `opens a quote that it doesn’t close. ${ONE_LINE}`
  const isQuoted = QUOTED.test(rest)
  if (isQuoted && /^\s*'/.test(rest)) return undefined
  return (isQuoted ? /[\\$]/ : /[\\$"'`]/).test(withoutSyntax(rest))
    ? 'has a backslash, a $ or a quote that programs read in different ways. Write NAME=value, with the value exactly as your command needs it'
    : undefined
}

function describeNoAssignment(text: string): string {
  if (/^\s*[\w.-]+:(\s|$)/.test(text)) return 'has a colon after the name. Write NAME=value'
  if (!text.includes('=')) return 'has no =. Write NAME=value, with the whole value on that line'
  return 'has an invalid name before the =. Use letters, digits and underscores, and don’t begin with a digit'
}
