import { inputGroups } from '../actions/input-groups.ts'
import type { Command } from './commands.ts'
import { globalOptions, type Option, optionsOf } from './options.ts'
import { wrap } from './screen/wrap.ts'
import { typedCommand } from './typed-command.ts'

const INDENT = 6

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
  const more = `Every option is an input of the action of the same name. ${typed('COMMAND --help')} lists them.`
  return `${wrap(about, columns).join('\n')}

Usage: ${typed('COMMAND [CLUSTER] [OPTIONS]')}

${table(
  [
    ...commands.map(({ name, summary }) => [name, summary] as const),
    ['completion', 'Print shell completion for bash, zsh or fish.'],
  ],
  columns,
)}

${wrap(more, columns).join('\n')}
`
}

const heading = ({ name, fallback, isSwitch, choices, bare }: Option): string => {
  const word = choices.length ? choices.join('|') : 'VALUE'
  const value = isSwitch ? '' : ` ${bare === undefined ? word : `[${word}]`}`
  const shown = fallback && fallback.length <= 40 && !fallback.includes('\n') ? ` (default ${fallback})` : ''
  return `  --${name}${value}${shown}`
}

/** With more, titles help to find one. */
const MOST_WITHOUT_TITLES = 25

/** Options by title. Those that only this command has come first, without a title. */
function groupOptions(options: readonly Option[]): (readonly [string, readonly Option[]])[] {
  if (options.length <= MOST_WITHOUT_TITLES) return [['', options]]
  const grouped = Object.values(inputGroups).flat()
  const groups = {
    '': options.map(({ name }) => name).filter((name) => !grouped.includes(name)),
    ...inputGroups,
  }
  return Object.entries(groups)
    .map(
      ([title, names]) =>
        [title, names.flatMap((name) => options.find((one) => one.name === name) ?? [])] as const,
    )
    .filter(([, members]) => members.length)
}

/** The output of `rke2-action COMMAND --help`. */
export function commandHelp(command: Command, columns: number, typed = typedCommand): string {
  const { name, summary, word, moreWords, takesCommand, examples } = command
  const named = word === 'report' ? ' REPORT' : word ? ` CLUSTER${moreWords ? ` ${moreWords.toUpperCase()}…` : ''}` : ''
  const usage = `${named} [OPTIONS]${takesCommand ? ' [-- COMMAND]' : ''}`
  const describe = (option: Option) =>
    `${heading(option)}\n${wrap(option.description, columns - INDENT)
      .map((line) => ' '.repeat(INDENT) + line)
      .join('\n')}`
  const options = groupOptions(optionsOf(command.inputs)).map(([title, members]) =>
    [...(title ? [`${title}:\n`] : []), ...members.map(describe)].join('\n'),
  )
  return `${wrap(summary, columns).join('\n')}

Usage: ${typed(`${name}${usage}`)}

${examples.map((example) => `  ${typed(example)}`).join('\n')}

${options.join('\n\n')}

${table(
  globalOptions.map(({ name, description }) => [`--${name}`, description] as const),
  columns,
)}
`
}
