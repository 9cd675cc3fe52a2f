import { readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import * as z from 'zod'
import { didYouMean } from '../../decisions/values/did-you-mean.ts'
import { enterJobCloud } from '../../platform/github/job-cloud.ts'
import { useLocalAdvice } from '../../runtime/advice.ts'
import { systemClock } from '../../runtime/clock.ts'
import { endProcess } from '../../runtime/end-process.ts'
import { UserError } from '../../runtime/errors.ts'
import { surviveLostOutput } from '../../runtime/lost-output.ts'
import { useWording } from '../../runtime/next-step.ts'
import { inWorkflow, type SelectedCluster, selectCluster } from '../actions/job-cluster.ts'
import { withLocalProfile } from '../actions/with-local-profile.ts'
import { readAsOf } from './as-of.ts'
import { parseCommandLine } from './command-line.ts'
import { commandWording } from './command-wording.ts'
import { type Command, commands } from './commands.ts'
import { completion } from './completion.ts'
import { exitCodes } from './exit-codes.ts'
import { commandHelp, programHelp } from './help.ts'
import { globalOptions, optionsOf } from './options.ts'
import { printError } from './printer.ts'
import { typedCommand } from './typed-command.ts'

const columns = () => Math.min(process.stdout.columns || 100, 120)

/** The program `rke2-action`: every command is an action, with its inputs for options. */
export async function cli(args: readonly string[] = process.argv.slice(2)): Promise<void> {
  // Otherwise `| tee` and Ctrl-C would end a run before it deletes its cluster.
  surviveLostOutput()
  // The SDK is bundled, so users can't act on its warning about future Node versions.
  process.env['AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED'] ??= 'true'
  const exitCode = await run(args).catch((error: unknown) => {
    printError(error)
    return error instanceof UserError ? exitCodes.usage : exitCodes.failed
  })
  await endProcess(exitCode, { isCancelled: exitCode === exitCodes.cancelled, mayCloseEarly: true })
}

async function run([name, ...args]: readonly string[]): Promise<number> {
  const command = commands.find((one) => one.name === name)
  if (command) return await runCommand(command, args)
  if (name === undefined || ['help', '--help', '-h'].includes(name)) return print(helpOf(args[0], args[1]))
  if (['version', '--version'].includes(name)) return print(`${versionOf()}\n`)
  if (name === 'completion') return print(completion(args[0], commands))
  throw new UserError(`there is no command ${name}${suggestionFor(name)}`, {
    code: 'unknown-command',
    hint: 'rke2-action --help lists the commands.',
  })
}

/** Commands of other programs that people try, and our equivalents. */
const SAME: Readonly<Record<string, string>> = {
  create: 'up',
  restore: 'up --restore-from',
  delete: 'down',
  destroy: 'down',
  ls: 'list',
  ps: 'list',
  get: 'list',
  status: 'list, or verify for one cluster',
  resize: 'scale',
  ssh: 'exec',
  shell: 'exec',
}

function suggestionFor(name: string): string {
  const same = SAME[name]
  if (same) return `: did you mean ${same}?`
  const known = [...commands.map((one) => one.name), 'completion', 'help']
  return didYouMean(name, known).replaceAll('"', '')
}

const helpOf = (name: string | undefined, topic?: string): string => {
  const command = commands.find((one) => one.name === name)
  return command ? commandHelp(command, columns(), typedCommand, topic) : programHelp(commands, columns())
}

function print(text: string): number {
  process.stdout.write(text)
  return exitCodes.done
}

const versionOf = (): string =>
  z
    .object({ version: z.string() })
    .parse(
      JSON.parse(readFileSync(new URL('../../package.json', pathToFileURL(process.argv[1] ?? '')), 'utf8')),
    ).version

async function runCommand(command: Command, args: readonly string[]): Promise<number> {
  const syntax = { ...command, options: [...optionsOf(command.inputs), ...globalOptions] }
  const end = args.includes('--') ? args.indexOf('--') : args.length
  const topic = helpTopic(args.slice(0, end))
  if (topic !== undefined) return print(helpOf(command.name, topic))
  const { values, command: words } = withHelpHint(command, () => parseCommandLine(args, syntax))
  const { json, plain, help: _, ...typed } = values
  const localCloud = 'aws-region' in command.inputs && enterJobCloud(process.env)
  useLocalAdvice(Boolean(localCloud), { isCommand: true })
  const selected = selectCluster(inWorkflow(command, process.env), typed, process.env)
  const given = localCloud ? withLocalProfile(command.inputs, selected) : selected.values
  let asOf: number | undefined
  useWording(
    commandWording(command.name, {
      cluster: command.word === 'cluster-name' ? given['cluster-name'] : undefined,
      region: localCloud ? undefined : regionIn(selected),
      asOf: () => asOf ?? systemClock.now(),
    }),
  )
  asOf = readAsOf(command.inputs, given)
  return await command
    .run({
      asOf,
      values: given,
      command: words,
      output: json === 'true' ? 'json' : plain === 'true' ? 'plain' : 'live',
    })
    .catch(async (error: unknown) => {
      throw (await import('../../context/locate-refusal.ts')).locateRefusal(error, given, process.env)
    })
}

/** As the run itself will choose it. */
function regionIn({ values, config }: SelectedCluster, env = process.env): string | undefined {
  const region =
    values['aws-region'] || config['aws-region'] || env['AWS_REGION'] || env['AWS_DEFAULT_REGION']
  return typeof region === 'string' ? region : undefined
}

/** The word after `--help`, which may be empty; undefined without `--help`. */
function helpTopic(args: readonly string[]): string | undefined {
  const at = args.findIndex((one) => /^(-h|--help(=.*)?)$/.test(one))
  if (at < 0) return undefined
  const topic = args[at]?.split('=')[1] ?? args[at + 1] ?? ''
  return topic.startsWith('-') ? '' : topic
}

function withHelpHint<T>({ name }: Command, parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    throw new UserError(error.message, {
      code: error.code,
      hint: `rke2-action ${name} --help all lists the options.`,
    })
  }
}
