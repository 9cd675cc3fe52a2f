import { spawn } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { parse } from 'yaml'
import { onPath } from '../local-cloud/src/host/tools/on-path.ts'

export interface ActionRun {
  exitCode: number
  /** For its post step. */
  state: Record<string, string>
  outputs: Record<string, string>
  summary: string
}

export interface ActionCall {
  /** The entry point: dist/<name>/index.js. */
  file: string
  inputs: Readonly<Record<string, string>>
  env: Readonly<Record<string, string>>
  /** For outputs, summary and files of the run. */
  directory: string
  /** Command prefix that runs it on another host, or as another user. */
  enter?: readonly string[]
  signal?: AbortSignal
  onLine: (line: string) => void
}

/** Starts an action as GitHub's runner does: inputs in the environment, outputs and summary through files. */
export function startAction({ file, inputs, env, directory, enter = [], signal, onLine }: ActionCall) {
  const outputFile = join(directory, 'output')
  const summaryFile = join(directory, 'summary.md')
  const stateFile = join(directory, 'state')
  writeFileSync(outputFile, '')
  writeFileSync(stateFile, '')
  writeFileSync(summaryFile, '')
  const asVariables = Object.entries({ ...defaultInputs(file), ...inputs }).map(([name, value]) => [
    `INPUT_${name.toUpperCase()}`,
    value,
  ])
  // Kills the action with this process. It would otherwise keep retrying an API that no longer exists.
  const killer = onPath('setpriv') ? ['setpriv', '--pdeathsig', 'KILL'] : []
  const [program = '', ...args] = [...enter, ...killer, process.execPath, file]
  const child = spawn(program, args, {
    // In its own process group, so that Ctrl-C only reaches this process, which then cleans up.
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      PATH: process.env['PATH'],
      HOME: process.env['HOME'],
      ...env,
      ...Object.fromEntries(asVariables),
      GITHUB_OUTPUT: outputFile,
      GITHUB_STATE: stateFile,
      GITHUB_STEP_SUMMARY: summaryFile,
      RUNNER_TEMP: directory,
      AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED: 'true',
    },
  })
  const stop = () => child.kill('SIGTERM')
  signal?.addEventListener('abort', stop, { once: true })
  if (signal?.aborted) stop()
  for (const stream of [child.stdout, child.stderr]) createInterface({ input: stream }).on('line', onLine)
  const ended = new Promise<ActionRun>((resolve, reject) => {
    child.on('error', reject)
    child.on('close', (code) => {
      signal?.removeEventListener('abort', stop)
      resolve({
        exitCode: code ?? 1,
        outputs: readOutputs(readFileSync(outputFile, 'utf8')),
        state: readOutputs(readFileSync(stateFile, 'utf8')),
        summary: readFileSync(summaryFile, 'utf8'),
      })
    })
  })
  return { child, ended }
}

export const runAction = (call: ActionCall): Promise<ActionRun> => startAction(call).ended

/** The runner passes every input of action.yml. Expressions such as `job.status` are left to the caller. */
export function defaultInputs(file: string): Record<string, string> {
  const metadata = join(file, '../../../actions', basename(dirname(file)), 'action.yml')
  if (!existsSync(metadata)) return {}
  const { inputs } = parse(readFileSync(metadata, 'utf8'))
  const defaults = Object.keys(inputs).map((name) => [name, String(inputs[name].default ?? '')])
  return Object.fromEntries(defaults.filter(([, value]) => !value.includes('{{')))
}

/** GITHUB_OUTPUT holds `name<<DELIMITER`, the value's lines, DELIMITER. */
export function readOutputs(text: string): Record<string, string> {
  const outputs: Record<string, string> = {}
  for (const [, name, , value] of text.matchAll(/^(\S+?)<<(\S+)\n([\s\S]*?)\n\2$/gm))
    if (name) outputs[name] = value ?? ''
  return outputs
}
