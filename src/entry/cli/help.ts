import { nodeNamesOf } from '../../decisions/state/nodes.ts'
import { UserError } from '../../runtime/errors.ts'
import { inputGroups, mainInputs, mainInputsFirst } from '../input-groups.ts'
import { commandGroups } from './command-groups.ts'
import type { Command } from './commands.ts'
import { suggestOption } from './guesses.ts'
import { globalOptions, type Option, optionsOf } from './options.ts'
import { wrap } from './screen/wrap.ts'
import { sentencesOf } from './terminal-description.ts'
import { typedCommand } from './typed-command.ts'

const INDENT = 6

/** The argument without dashes, by the option that it sets. */
const ARGUMENTS: Readonly<Record<string, string>> = {
  'cluster-name': 'CLUSTER',
  name: '[CLUSTER]',
  backups: '[S3-URL]',
  report: 'REPORT',
  repository: 'OWNER/NAME',
}

/** Two columns, the second one with line breaks. */
function table(rows: readonly (readonly [string, string])[], columns: number): string {
  const width = Math.max(...rows.map(([name]) => name.length)) + 4
  return rows
    .map(
      ([name, text]) =>
        `  ${name.padEnd(width - 2)}${wrap(text, columns - width).join(`\n${' '.repeat(width)}`)}`,
    )
    .join('\n')
}

/** The output of `rke2-action --help`, at most `columns` wide. */
export function programHelp(commands: readonly Command[], columns: number, typed = typedCommand): string {
  const about =
    'rke2-action creates a highly available RKE2 + Cilium cluster on AWS, verifies it, and deletes it.'
  const more = `${typed('COMMAND --help')} shows the common options of a command.`
  const summaries = [
    ...commands,
    { name: 'completion', summary: 'Print shell completion for bash, zsh or fish.' },
  ]
  const width = Math.max(...summaries.map(({ name }) => name.length))
  const groups = Object.entries(commandGroups).map(([title, names]) => {
    const rows = summaries
      .filter(({ name }) => names.includes(name))
      .map(({ name, summary }) => [name.padEnd(width), summary] as const)
    return `${title}:\n${table(rows, columns)}`
  })
  return `${wrap(about, columns).join('\n')}

Usage: ${typed('COMMAND [CLUSTER] [OPTIONS]')}

${groups.join('\n\n')}

${wrap(more, columns).join('\n')}
`
}

/** The names of values, by patterns of an option's name and description. The first match wins. */
const BY_TEXT: readonly (readonly [RegExp, string])[] = [
  [/^\S+-(latency|gap) /, 'TIME'],
  [/^(\S+-)?(tags|labels) /, 'KEY=VALUE,…'],
  [/^(servers|agents|speed|min-\S+|max-failed-\S+|\S+-(keep|limit|seed)) /, 'N'],
  [/as YAML or a file path|^(\S+-)?config /, 'FILE|YAML'],
  [/^\S+-taints /, 'KEY=VALUE:EFFECT,…'],
]

/** The name of an option's value in the help: `TIME`, `nlb|none`, or the last word of its name, such as `URL`. */
function valueNameOf({ name, valueName, description, choices, isDuration }: Option): string {
  if (choices.length) return choices.join('|')
  if (isDuration) return 'TIME'
  const byText = BY_TEXT.find(([pattern]) => pattern.test(`${name} ${description}`))?.[1]
  return valueName ?? byText ?? name.replace(/.*-/, '').toUpperCase()
}

const heading = (option: Option): string => {
  const { name, fallback, isSwitch, bare } = option
  const word = valueNameOf(option)
  const value = isSwitch ? '' : ` ${bare === undefined ? word : `[${word}]`}`
  const isShown = fallback && fallback.length <= 40 && !(isSwitch && fallback === 'false')
  const shown = isShown ? ` (default ${fallback})` : ''
  return `  --${name}${value}${shown}`
}

/** A command with at most this many options needs no short help. */
const FEW_OPTIONS = 8
/** With more options than this, the help groups them under titles. */
const MOST_WITHOUT_TITLES = 25

interface Group {
  readonly title: string
  readonly options: readonly Option[]
}

/** Options by subject. Those that only this command has come first. */
function groupOptions(command: Command, options: readonly Option[]): Group[] {
  const grouped = Object.values(inputGroups).flat()
  const own = options.map(({ name }) => name).filter((name) => !grouped.includes(name))
  return Object.entries({ [`Specific to ${command.name}`]: own, ...inputGroups })
    .map(([title, names]) => ({
      title,
      options: names.flatMap((name) => options.find((one) => one.name === name) ?? []),
    }))
    .filter((group) => group.options.length)
}

/** The word after `--help`. */
const topicOf = ({ title }: Group) => title.toLowerCase().replace(/^your | .*/g, '')

const describe = (options: readonly Option[], columns: number): string =>
  options
    .flatMap((option) => [
      heading(option),
      ...wrap(option.description, columns - INDENT).map((line) => ' '.repeat(INDENT) + line),
    ])
    .join('\n')

const describeGroups = (groups: readonly Group[], columns: number): string =>
  groups.map(({ title, options }) => `${title}:\n\n${describe(options, columns)}`).join('\n\n')

/** The common options with their first sentence, and how to list the others. */
function describeCommon(command: Command, options: readonly Option[], columns: number): string {
  const inExamples = command.examples.flatMap((example) => example.split(' '))
  const isCommon = ({ name, isRequired, shortHelp }: Option) =>
    isRequired || shortHelp || mainInputs.includes(name) || inExamples.includes(`--${name}`)
  const common = options
    .filter((option) => option.name !== command.word && isCommon(option))
    .toSorted((a, b) => mainInputsFirst(a, b) || (a.shortHelp ?? 0) - (b.shortHelp ?? 0))
    .map((option) => ({ ...option, description: summaryOf(option.description) }))
  const topics = groupOptions(command, options).map(topicOf).join(', ')
  const more = `--help all lists all ${options.length} options, and --help OPTION explains one. --help GROUP lists a group: ${topics}.`
  return `${describe(common, columns)}\n\n${wrap(more, columns).join('\n')}`
}

const summaryOf = (description: string) =>
  sentencesOf(description)
    .filter((sentence, at) => at === 0 || sentence.startsWith('Default:'))
    .join(' ')

/** @throws UserError if the topic is neither a group nor an option of the command */
function describeTopic(command: Command, topic: string, columns: number): string {
  const options = optionsOf(command.inputs)
  const groups = groupOptions(command, options)
  const group = groups.find((one) => topicOf(one) === topic)
  // `rke2` is both, and the group doesn't include the option.
  const named = options.filter((one) => one.name === topic && !group?.options.includes(one))
  const parts = [describe(named, columns), describeGroups(group ? [group] : [], columns)].filter(Boolean)
  if (parts.length) return parts.join('\n\n')
  const suggestion = suggestOption(topic, nodeNamesOf(options))
  throw new UserError(`--help ${topic}: no such group or option${suggestion}`, {
    code: 'unknown-help-topic',
    hint: `--help takes all, an option without its dashes, or a group: ${groups.map(topicOf).join(', ')}.`,
  })
}

/**
 * The output of `rke2-action COMMAND --help [TOPIC]`. Without a topic it fits on a screen of 60 lines.
 * @param topic `all`, a group, or an option
 * @throws UserError for an unknown topic
 */
export function commandHelp(command: Command, columns: number, typed = typedCommand, topic = ''): string {
  if (topic && topic !== 'all') return `${describeTopic(command, topic, columns)}\n`
  const { name, summary, word, moreWords, takesCommand, examples } = command
  const named = word ? ` ${ARGUMENTS[word]}${moreWords ? ` ${moreWords.toUpperCase()}…` : ''}` : ''
  const program = name === 'exec' ? ' -- COMMAND' : ' [-- COMMAND]'
  const usage = `${named} [OPTIONS]${takesCommand ? program : ''}`
  const options = optionsOf(command.inputs)
  const describeOptions = () => {
    if (!topic && options.length > FEW_OPTIONS) return describeCommon(command, options, columns)
    if (options.length <= MOST_WITHOUT_TITLES) return describe(options, columns)
    return describeGroups(groupOptions(command, options), columns)
  }
  return `${wrap(summary, columns).join('\n')}

Usage: ${typed(`${name}${usage}`)}

${examples.map((example) => `  ${typed(example)}`).join('\n')}

${describeOptions()}

${table(
  globalOptions.map(({ name, description }) => [`--${name}`, description] as const),
  columns,
)}
`
}
