import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { NAMES } from '../../bin/stages.mjs'
import { parseCommandLine } from '../../src/entry/cli/command-line.ts'
import { type Command, commands } from '../../src/entry/cli/commands.ts'
import { optionsOf } from '../../src/entry/cli/options.ts'
import { parseInputs } from '../../src/runtime/inputs.ts'
import { root } from '../workflows/repositories.ts'

const read = (file: string) => readFileSync(join(root, file), 'utf8')

/** The ways in which pages call our program. The rest are its arguments. */
const PROGRAM =
  /^(?:npx (?:--\S+ )*github:org\/rke2-action(?:#\S+)?|docker run .*?ghcr\.io\/org\/rke2-action:\S+|rke2-action)(?= |$)/
const SWITCHES = ['--json', '--plain', '--help', '--version']

/** Replaces variables and placeholders such as NAME. It is a valid name. */
const ANYTHING = 'x1'

/** For examples that read a report. */
const REPORT = join(root, 'test/actions/verify-ha/report/sample-report.json')

/** Splits a simple command into words, like a shell. */
const wordsOf = (line: string): string[] =>
  (line.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []).map((word) =>
    word
      .replaceAll(/["']/g, '')
      .replaceAll(/\$\{?\w+\}?|\b[A-Z]{2,}\b/g, ANYTHING)
      .replace(/^[\w/-]*ha-report\.json$/, REPORT),
  )

/** Splits a script into simple commands, at pipes, separators and substitutions, without comments. */
const simpleCommands = (script: string): string[] =>
  script
    .replaceAll('\\\n', ' ')
    .replaceAll(/(^|\s)#.*$/gm, '')
    .split(/\n|&&|\|\|?|;|<\(|\$\(|\)/)
    .map((line) => line.trim())
    .filter(Boolean)

function programFault(args: string[]): string | undefined {
  const [name, ...rest] = args
  if (name === undefined || SWITCHES.includes(name)) return undefined
  if (name === 'completion')
    return ['bash', 'zsh', 'fish'].includes(rest[0] ?? '') ? undefined : 'no such shell'
  const command = commands.find((one) => one.name === name)
  return command ? callFault(command, rest) : `there is no command ${name}`
}

function callFault(command: Command, args: string[]): string | undefined {
  const end = args.includes('--') ? args.indexOf('--') : args.length
  // In a job, the name may be left out.
  const nameInJob = command.withoutName === 'refuse' ? {} : { 'cluster-name': ANYTHING }
  const own = args.slice(0, end).filter((word) => !SWITCHES.includes(word))
  try {
    const { values } = parseCommandLine([...own, ...args.slice(end)], {
      ...command,
      options: optionsOf(command.inputs),
    })
    if (own.length === end) parseInputs(z.object(command.inputs), { ...nameInJob, ...values })
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}

/** Commands of npm itself. */
const BUILT_IN = ['ci', 'install', 'pack', 'version']

function npmFault([name = '', ...rest]: string[]): string | undefined {
  const script = name === 'run' ? (rest.shift() ?? '') : name
  const { scripts } = z
    .object({ scripts: z.record(z.string(), z.string()) })
    .parse(JSON.parse(read('package.json')))
  if (name !== 'run' && BUILT_IN.includes(name)) return undefined
  if (!(script in scripts)) return `package.json has no script ${script}`
  const args = rest[0] === '--' ? rest.slice(1) : rest
  if (script === 'start') return programFault(['local', ...args])
  if (script === 'test') {
    const unknown = args.filter(
      (word) => /^[a-z][\w-]*$/.test(word) && word !== ANYTHING && !NAMES.includes(word),
    )
    return unknown.length ? `npm test has no stage ${unknown.join(', ')}` : undefined
  }
  const [benchmark] = args.filter((word) => !word.startsWith('-') && word !== ANYTHING)
  if (script === 'bench' && benchmark && !existsSync(join(root, `bench/${benchmark}.bench.mjs`)))
    return `there is no benchmark ${benchmark}`
  return undefined
}

/** What npm 12 refuses to fetch, and the option that allows it. */
const REFUSED = [
  [/^np(x|m install) .*github:/, '--allow-git=root'],
  [/^npm install .*https:/, '--allow-remote=root'],
] as const

/** Validates a simple command if it calls something of this repository. */
function commandFault(line: string): string | undefined {
  const refused = REFUSED.find(([command, option]) => command.test(line) && !line.includes(option))
  if (refused) return `npm 12 refuses this without ${refused[1]}`
  const program = PROGRAM.exec(line)
  if (program) return programFault(wordsOf(line.slice(program[0].length)))
  const [first, ...rest] = wordsOf(line)
  if (first === 'npm') return npmFault(rest)
  const files = [
    ...(first === 'node' && rest[0] !== '-' ? rest.slice(0, 1) : []),
    ...line.matchAll(/\b(?:policies|schema|templates|bin)\/[\w/.-]+\.\w+/g),
  ]
  const missing = files.map(String).filter((file) => !existsSync(join(root, file)))
  return missing.length ? `there is no ${missing.join(', ')}` : undefined
}

/** Whether inline code is a command. */
export const isCommand = (code: string) => PROGRAM.test(code) || /^(npm|node) /.test(code)

export function shellFaults(script: string): string[] {
  return simpleCommands(script).flatMap((line) => {
    const fault = commandFault(line)
    return fault === undefined ? [] : [`${line}: ${fault}`]
  })
}
