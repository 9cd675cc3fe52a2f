import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { readOutputs } from '../../run-action.ts'
import type { CommandLine } from '../command-line.ts'
import type { Entries } from './load-program.ts'
import type { Ended } from './start-process.ts'

type Variables = Record<string, string>
export type RunProcess = (main: (entries: Entries) => Promise<void>, env: Variables) => Promise<Ended>

const defaults = new Map<string, { inputs: Variables; hasPost: boolean }>()

function metadataOf(root: string, action: string) {
  const file = join(root, 'actions', action, 'action.yml')
  if (!defaults.has(file) && existsSync(file)) {
    const { inputs, runs } = parse(readFileSync(file, 'utf8'))
    const values = Object.keys(inputs).map((name) => [name, String(inputs[name].default ?? '')])
    defaults.set(file, { inputs: Object.fromEntries(values), hasPost: Boolean(runs.post) })
  }
  return defaults.get(file)
}

const readRunnerFile = (file: string) => readOutputs(readFileSync(file, 'utf8'))

const prefixed = (values: Variables, nameOf: (name: string) => string) =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [nameOf(name), value]))

const optionsFor = (action: string, options: Variables) =>
  Object.fromEntries(
    Object.entries(options).flatMap(([name, value]) =>
      name.startsWith(`${action}:`) ? [[name.slice(action.length + 1), value]] : [],
    ),
  )

export const SIX = [
  'provision-nodes',
  'bootstrap-first-server',
  'join-servers',
  'join-agents',
  'install-cilium',
  'verify-ha',
]

export const actionsIn = (command: string): string[] => (command === 'chain' ? SIX : command.split('+'))

/** The options of a line that one of its actions gets. */
export const inputsFor = (
  action: string,
  { command, options }: Pick<CommandLine, 'command' | 'options'>,
): Variables => ({
  ...((action === actionsIn(command)[0] || action === 'teardown') && options),
  ...optionsFor('all', options),
  ...optionsFor(action, options),
})

/**
 * Runs a job with one action, as GitHub's runner does: its main step, the next step, and its post step. `chain` stands for the six actions,
 * and `cluster+teardown` for those two. The first gets the options. So does a teardown, which also runs after a failure.
 * `--join-agents:NAME` is an input of that step, `--all:NAME` one of every step, and `--env:NAME` a variable of the job.
 */
export async function runJob(
  { command, cluster, options, program }: CommandLine,
  job: {
    root: string
    directory: string
    runId: number
    runProcess: RunProcess
    interruption(): string | undefined
    /** The user's own step, before the post steps. @returns whether the runner is lost */
    nextStep(): Promise<boolean>
  },
): Promise<Ended & { outputs: Variables; variables: Variables }> {
  const actions = actionsIn(command)
  const directory = mkdtempSync(join(job.directory, 'job-'))
  const names = ['GITHUB_OUTPUT', 'GITHUB_ENV', 'GITHUB_STEP_SUMMARY']
  for (const name of [...names, ...actions]) writeFileSync(join(directory, name), '')
  const ended: Ended[] = []
  const runStep = async (action: string, step: 'main' | 'post', status: string) => {
    const metadata = metadataOf(job.root, action)
    if (!metadata) throw new Error(`there is no action ${action}`)
    if (step === 'post' && !metadata.hasPost) return 0
    const inputs = {
      ...metadata.inputs,
      ...inputsFor(action, { command, options }),
      ...(cluster && { 'cluster-name': cluster }),
      ...((step === 'post' || 'job-status' in metadata.inputs) && { 'job-status': status }),
    }
    const exported = action.replace(/-(.)/g, (_, letter) => letter.toUpperCase())
    const result = await job.runProcess((entries) => entries.main(entries[exported], step), {
      ...Object.fromEntries(names.map((name) => [name, join(directory, name)])),
      ...{ GITHUB_ACTIONS: 'true', GITHUB_REPOSITORY: 'acme/shop', RUNNER_TEMP: directory },
      GITHUB_RUN_ID: String(job.runId),
      GITHUB_STATE: join(directory, action),
      ...optionsFor('env', options),
      ...readRunnerFile(join(directory, 'GITHUB_ENV')),
      ...prefixed(inputs, (name) => `INPUT_${name.toUpperCase()}`),
      ...prefixed(readRunnerFile(join(directory, action)), (name) => `STATE_${name}`),
    })
    ended.push(result)
    return result.exitCode
  }
  let exitCode = await untilFailure(actions, (action) => runStep(action, 'main', 'success'))
  const outputs = readRunnerFile(join(directory, 'GITHUB_OUTPUT'))
  if (exitCode === 0 && program === 'false') exitCode = 1
  if (exitCode === 0 && (await job.nextStep())) exitCode = null
  const status = job.interruption() ? 'cancelled' : exitCode ? 'failure' : 'success'
  // A kill is the loss of the runner, so no post step follows.
  for (const action of exitCode === null ? [] : actions.slice(0, ended.length).reverse()) {
    const post = await runStep(action, 'post', status)
    if (post !== 0) exitCode = post
  }
  return {
    exitCode,
    text: ended.map(({ text }) => text).join(''),
    errors: ended.flatMap(({ errors }) => errors),
    outputs,
    variables: readRunnerFile(join(directory, 'GITHUB_ENV')),
  }
}

async function untilFailure(actions: readonly string[], run: (action: string) => Promise<number | null>) {
  for (const [at, action] of actions.entries()) {
    const exitCode = await run(action)
    if (exitCode && actions[at + 1] === 'teardown') await run('teardown')
    if (exitCode !== 0) return exitCode
  }
  return 0
}
