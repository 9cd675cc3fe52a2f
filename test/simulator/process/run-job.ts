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

/** Runs a job with one action, as GitHub's runner does: its main step, the next step, and its post step. */
export async function runJob(
  { command, cluster, options, program }: CommandLine,
  job: {
    root: string
    directory: string
    runId: number
    runProcess: RunProcess
    interruption(): string | undefined
  },
): Promise<Ended & { outputs: Variables }> {
  const metadata = metadataOf(job.root, command)
  if (!metadata) throw new Error(`there is no action ${command}`)
  const directory = mkdtempSync(join(job.directory, 'job-'))
  const names = ['GITHUB_OUTPUT', 'GITHUB_STATE', 'GITHUB_ENV', 'GITHUB_STEP_SUMMARY']
  for (const name of names) writeFileSync(join(directory, name), '')
  const exported = command.replace(/-(.)/g, (_, letter) => letter.toUpperCase())
  const runStep = (step: 'main' | 'post', status: string) => {
    const inputs = {
      ...metadata.inputs,
      ...options,
      ...(cluster && { 'cluster-name': cluster }),
      'job-status': status,
    }
    return job.runProcess((entries) => entries.main(entries[exported], step), {
      ...Object.fromEntries(names.map((name) => [name, join(directory, name)])),
      ...{ GITHUB_ACTIONS: 'true', GITHUB_REPOSITORY: 'acme/shop', RUNNER_TEMP: directory },
      GITHUB_RUN_ID: String(job.runId),
      ...readRunnerFile(join(directory, 'GITHUB_ENV')),
      ...prefixed(inputs, (name) => `INPUT_${name.toUpperCase()}`),
      ...prefixed(readRunnerFile(join(directory, 'GITHUB_STATE')), (name) => `STATE_${name}`),
    })
  }
  const main = await runStep('main', 'success')
  const outputs = readRunnerFile(join(directory, 'GITHUB_OUTPUT'))
  // A kill is the loss of the runner, so no post step follows.
  if (main.exitCode === null) return { ...main, outputs }
  const exitCode = main.exitCode || (program === 'false' ? 1 : 0)
  if (!metadata.hasPost) return { ...main, exitCode, outputs }
  const post = await runStep('post', job.interruption() ? 'cancelled' : exitCode ? 'failure' : 'success')
  return {
    exitCode: post.exitCode === 0 ? exitCode : post.exitCode,
    text: main.text + post.text,
    errors: [...main.errors, ...post.errors],
    outputs,
  }
}
