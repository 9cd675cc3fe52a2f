import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { ensureAct, ensureNode24 } from '../../bin/tools.mjs'
import { ensureKubernetesClients } from '../../local-cloud/src/host/tools/kubernetes-clients.ts'
import { type Run, readRun } from './act-log.ts'
import { TRUST } from './roles.ts'

export interface WorkflowRun {
  /** The checkout of the repository whose workflow runs. */
  repository: string
  /** File name below .github/workflows/, without its ending. */
  workflow: string
  event: string
  /** The event's payload, as GitHub would send it. */
  payload?: object
  inputs?: Readonly<Record<string, string>>
  vars?: Readonly<Record<string, string>>
  secrets?: Readonly<Record<string, string>>
  env?: Readonly<Record<string, string>>
  /** GITHUB_TOKEN of the run. */
  token?: string
  /** `owner/name@ref` to the directory that is used instead of it. */
  repositories: Readonly<Record<string, string>>
  /** A directory with programs that steps find before those of this machine. */
  programs?: string
  /** Command prefix that runs act in other namespaces. */
  enter?: readonly string[]
}

const flags = (flag: string, values: Readonly<Record<string, string>> = {}) =>
  Object.entries(values).flatMap(([name, value]) => [flag, `${name}=${value}`])

/** Runs a workflow: each step is a process on this machine, without the environment of this process. */
export async function runWorkflow(options: WorkflowRun): Promise<Run> {
  const scratch = mkdtempSync(join(tmpdir(), 'rke2-action-act-'))
  try {
    const payload = join(scratch, 'event.json')
    writeFileSync(payload, JSON.stringify({ ...options.payload, inputs: options.inputs }))
    const { lines, exitCode } = await act(
      [
        options.event,
        ...['--workflows', `.github/workflows/${options.workflow}.yml`, '--eventpath', payload],
        ...['--platform', 'ubuntu-latest=-self-hosted', '--platform', 'ubuntu-24.04=-self-hosted'],
        ...['--json', '--rm', '--no-cache-server'],
        ...flags('--input', options.inputs),
        ...flags('--var', options.vars),
        ...flags('--env', {
          ...options.env,
          STAND_IN_TRUST: JSON.stringify(TRUST),
          ARTIFACTS_OF_RUN: directoryIn(scratch, 'artifacts'),
        }),
        ...flags('--local-repository', options.repositories),
        ...flags('--secret', { ...options.secrets, GITHUB_TOKEN: options.token ?? 'token-of-the-run' }),
      ],
      options,
      scratch,
    )
    return readRun(lines, exitCode)
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

async function act(
  args: readonly string[],
  { repository, programs, enter = [] }: WorkflowRun,
  scratch: string,
) {
  const [program = '', ...before] = [...enter, 'env', '--chdir', repository, ensureAct()]
  const child = spawn(program, [...before, ...args], {
    env: environment(scratch, programs),
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let out = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      out += text
    })
  const exitCode = await new Promise<number>((resolve, reject) => {
    child.on('error', reject)
    child.on('close', (code) => resolve(code ?? 1))
  })
  return { lines: out.split('\n'), exitCode }
}

function directoryIn(scratch: string, name: string): string {
  mkdirSync(join(scratch, name))
  return join(scratch, name)
}

function environment(scratch: string, programs?: string): Record<string, string> {
  const directory = (name: string) => directoryIn(scratch, name)
  return {
    PATH: [
      patientPrograms(directory('programs')),
      ensureNode24(),
      ...(programs ? [programs] : []),
      '/usr/local/sbin',
      '/usr/local/bin',
      '/usr/sbin',
      '/usr/bin',
      '/sbin',
      '/bin',
      runnerPrograms(directory('runner')),
    ].join(':'),
    HOME: directory('home'),
    XDG_CACHE_HOME: directory('cache'),
    XDG_CONFIG_HOME: directory('config'),
  }
}

/**
 * act reads a step's terminal to its end only when the step succeeds (0.2.89, host_environment.go: `cmd.Run` returns its error
 * first), so 1 step in 300 loses the end of its output, and 12 under load. So a failed program exits with a delay.
 */
function patientPrograms(directory: string): string {
  for (const program of [join(ensureNode24(), 'node'), '/bin/bash']) {
    const lines = [
      '#!/bin/sh',
      `PATH=\${PATH#"${directory}:"}`,
      `"${program}" "$@" || { code=$?; sleep 0.2; exit "$code"; }`,
    ]
    writeFileSync(join(directory, basename(program)), `${lines.join('\n')}\n`, { mode: 0o755 })
  }
  return directory
}

/** GitHub's runners have kubectl and helm, and this machine may not. */
function runnerPrograms(directory: string): string {
  for (const [name, path] of Object.entries(ensureKubernetesClients(() => {})))
    symlinkSync(path, join(directory, name))
  return directory
}
