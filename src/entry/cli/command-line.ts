import { UserError } from '../../runtime/errors.ts'
import { suggestForValue, suggestOption } from './guesses.ts'
import type { Option } from './options.ts'

export interface CommandLine {
  /** Values by option name, in the format of an action's inputs. */
  readonly values: Readonly<Record<string, string>>
  /** The command after `--`, with its arguments. */
  readonly command: readonly string[]
}

/** What a command accepts. */
export interface Syntax {
  readonly name?: string
  readonly options: readonly Option[]
  /** The option that an argument without dashes sets. */
  readonly word?: string | undefined
  /** The option that further arguments fill, as a list. */
  readonly moreWords?: string | undefined
  readonly takesCommand?: boolean
}

/**
 * Parses `--name value` and `--name=value`, and for switches `--name`, `--no-name` and `--name=false`.
 * @throws UserError with all errors at once
 */
export function parseCommandLine(args: readonly string[], syntax: Syntax): CommandLine {
  const end = args.includes('--') ? args.indexOf('--') : args.length
  const command = args.slice(end + 1)
  const { values, more, faults } = readArguments(args.slice(0, end), syntax)
  if (syntax.moreWords && more.length)
    values.set(syntax.moreWords, [values.get(syntax.moreWords) ?? '', ...more].join('\n'))
  if (command.length && !syntax.takesCommand)
    faults.push(`-- ${command.join(' ')}: this command does not run a program`)
  if (end < args.length && !command.length) faults.push('--: the command is missing')
  if (faults.length) throw new UserError(faults.join('\n'), { code: 'invalid-arguments' })
  return { values: Object.fromEntries(values), command }
}

function readArguments(args: readonly string[], syntax: Syntax) {
  const values = new Map<string, string>()
  const faults: string[] = []
  const more: string[] = []
  const add = (found: ParsedOption) => {
    if ('fault' in found) faults.push(found.fault)
    else if (values.has(found.name)) faults.push(`--${found.name} is given twice`)
    else values.set(found.name, found.value)
  }
  const rest = [...args]
  while (rest.length) {
    const argument = rest.shift() ?? ''
    const isOption = argument.startsWith('-')
    if (isFurtherWord(argument, syntax, values)) more.push(argument)
    else if (isOption) add(readOption(argument, rest, syntax))
    else if (values.has(syntax.word ?? '')) faults.push(describeExtraWord(argument, rest.splice(0), syntax))
    else add(readWord(argument, syntax))
  }
  return { values, more, faults }
}

/** In a job the name may be left out, and no name has a colon, a dot or a slash. `-` is stdin. */
const isFurtherWord = (
  argument: string,
  { word = '', moreWords }: Syntax,
  values: ReadonlyMap<string, string>,
) =>
  moreWords !== undefined &&
  (argument === '-' || (!argument.startsWith('-') && (values.has(word) || /[:./]/.test(argument))))

type ParsedOption = { name: string; value: string } | { fault: string }

const readWord = (word: string, { word: name }: Syntax): ParsedOption =>
  name ? { name, value: word } : { fault: `${word}: unexpected, because this command only takes options` }

/** Describes an unexpected word, together with the words after it that belong to the same mistake. */
function describeExtraWord(word: string, rest: readonly string[], syntax: Syntax): string {
  const option = suggestForValue(word, namesOf(syntax))
  if (option) return `${word}: did you mean ${option}?`
  return syntax.takesCommand
    ? `${[word, ...rest].join(' ')}: to run this against the cluster, put -- before it`
    : `${word}: unexpected, because only one name can be given`
}

const namesOf = ({ options }: Syntax) => options.map(({ name }) => name)

function readOption(argument: string, rest: string[], syntax: Syntax): ParsedOption {
  const [, written = '', inline] = /^--([^=]*)(?:=([\s\S]*))?$/.exec(argument) ?? []
  const find = (name: string) => syntax.options.find((option) => option.name === name)
  const option = find(written)
  if (option) return inline === undefined ? readValue(option, rest) : { name: option.name, value: inline }
  const negated = written.startsWith('no-') ? find(written.slice(3)) : undefined
  if (negated?.isSwitch) return { name: negated.name, value: 'false' }
  // The next argument is probably its value.
  if (inline === undefined && rest[0] !== undefined && !rest[0].startsWith('-')) rest.shift()
  const [typed = ''] = argument.split('=')
  const suggestion = suggestOption(typed.replace(/^-+/, ''), namesOf(syntax), syntax.name)
  return { fault: `${typed}: no such option${suggestion}` }
}

/** Removes the value from `rest`. */
function readValue({ name, isSwitch, bare }: Option, rest: string[]): ParsedOption {
  const [next] = rest
  if (isSwitch && !/^(true|false)$/i.test(next ?? '')) return { name, value: 'true' }
  if (next === undefined || next.startsWith('--'))
    return bare === undefined ? { fault: `--${name}: requires a value` } : { name, value: bare }
  rest.shift()
  return { name, value: next }
}
