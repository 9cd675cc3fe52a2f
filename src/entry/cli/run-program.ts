import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { accessSync, constants as modes, readFileSync, statSync } from 'node:fs'
import { constants } from 'node:os'
import { delimiter, join } from 'node:path'
import { passSignalsTo } from './cancel.ts'

/** The exit code of a shell for a program that it can't find. */
export const NO_PROGRAM = 127

/** Finds the user's program as a shell does, before anything is created for it. @returns why it can't run, undefined if it can */
export function programFault(
  program: string,
  { PATH = '' }: NodeJS.ProcessEnv = process.env,
): string | undefined {
  // On Windows a program's name may have one of several extensions.
  if (process.platform === 'win32') return undefined
  const isPath = program.includes('/')
  const files = isPath ? [program] : PATH.split(delimiter).map((directory) => join(directory || '.', program))
  if (files.some(isExecutable)) return undefined
  return `${program}: ${isPath ? 'no such program, or not executable' : 'no such program on the PATH'}`
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, modes.X_OK)
    return statSync(file).isFile()
  } catch {
    return false
  }
}

/** Whether Ctrl-C in the terminal reaches this process, and so all programs that it starts, see proc(5). */
function isInForeground(): boolean {
  try {
    const stat = readFileSync('/proc/self/stat', 'utf8')
    // The fields follow the process name, which is in parentheses and may contain anything.
    const [, , group, , , foreground] = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    return group === foreground
  } catch {
    return process.stdin.isTTY
  }
}

// `docker stop` kills everything 10 s after SIGTERM, and the cluster has to be deleted by then.
const SECONDS_TO_END = 5

export interface ProgramEnd {
  /** As in a shell: 127 if the program does not exist, 128 + the number of the signal that ended it. */
  readonly exitCode: number
  readonly signal: NodeJS.Signals | null
}

/**
 * Runs the user's program and passes signals on. After Ctrl-C it has all the time it needs; after SIGTERM or a closed terminal, 5 s.
 */
export async function runProgram(
  [program = '', ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<ProgramEnd> {
  const child = spawn(program, args, { stdio: 'inherit', env })
  const killChild = () => void child.kill('SIGKILL')
  let timer: NodeJS.Timeout | undefined
  let received = 0
  passSignalsTo((signal) => {
    const fromTerminal = signal === 'SIGINT' && isInForeground()
    if (!fromTerminal) child.kill(signal)
    if (!fromTerminal) timer ??= setTimeout(killChild, SECONDS_TO_END * 1000)
    // The program has ignored two signals.
    if (++received > 2) killChild()
  })
  try {
    const [code, signal] = (await once(child, 'close')) as [number | null, NodeJS.Signals | null]
    return { exitCode: code ?? 128 + constants.signals[signal ?? 'SIGTERM'], signal }
  } catch (error) {
    process.stderr.write(`${program}: ${(error as Error).message}\n`)
    return { exitCode: NO_PROGRAM, signal: null }
  } finally {
    clearTimeout(timer)
    passSignalsTo(undefined)
  }
}
