/** The words of a line, as a shell splits one with single quotes. */
const wordsOf = (line: string): string[] =>
  [...line.matchAll(/(?:'[^']*'|[^\s'])+/g)].map(([word]) => word.replaceAll("'", ''))

const quote = (word: string): string => (/^[\w./:@=,+-]+$/.test(word) ? word : `'${word}'`)

export interface CommandLine {
  /** Whether it begins with `uses`: then it is an action, and its options are inputs. */
  readonly isAction: boolean
  readonly command: string
  readonly cluster: string | undefined
  /** An option without a value is `true`. */
  readonly options: Readonly<Record<string, string>>
  /** After `--`. For an action, it is the job's next step. */
  readonly program: string | undefined
  /** Without `uses`. */
  readonly words: readonly string[]
}

export function parseLine(line: string): CommandLine {
  const all = wordsOf(line)
  const isAction = all[0] === 'uses'
  const words = all.slice(isAction ? 1 : 0)
  const end = words.includes('--') ? words.indexOf('--') : words.length
  const [command = '', ...rest] = words.slice(0, end)
  const options: Record<string, string> = {}
  for (const [at, word] of rest.entries()) {
    const [, name, value] = /^--([\w:-]+)(?:=(.*))?$/s.exec(word) ?? []
    const next = rest[at + 1]
    if (name) options[name] = value ?? (next === undefined || next.startsWith('--') ? 'true' : next)
  }
  const cluster = rest[0]?.startsWith('--') ? undefined : rest[0]
  return { isAction, command, cluster, options, program: words[end + 1], words }
}

const optionText = ([name, value]: [string, string]) => {
  if (value === 'true') return `--${name}`
  return value === 'false' ? `--${name}=false` : `--${name} ${quote(value)}`
}

export const lineOf = ({
  isAction,
  command,
  cluster,
  options,
  program,
}: Omit<CommandLine, 'words'>): string =>
  [
    isAction && 'uses',
    command,
    cluster,
    ...Object.entries(options).map(optionText),
    program && `-- ${program}`,
  ]
    .filter(Boolean)
    .join(' ')
