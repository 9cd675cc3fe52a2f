import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { closeSync, openSync, unlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { UserError } from '../../runtime/errors.ts'
import { thisStep } from '../../runtime/next-step.ts'

interface Ended {
  /** Undefined if the program has succeeded. */
  readonly fault: string | undefined
  readonly isMissing: boolean
  readonly output: string
}

/** Runs a program of the user's machine. `input` and `output` are file descriptors. @throws only if it is aborted */
export function runProgram(
  [program = '', ...args]: readonly string[],
  { signal, input, output }: { signal: AbortSignal; input?: number; output?: number },
): Promise<Ended> {
  const child = spawn(program, args, {
    signal,
    env: process.env,
    stdio: [input ?? 'ignore', output ?? 'pipe', 'pipe'],
  })
  const printed = { stdout: '', stderr: '' }
  for (const name of ['stdout', 'stderr'] as const)
    child[name]?.on('data', (chunk) => {
      printed[name] = `${printed[name]}${chunk}`.slice(-1000)
    })
  return new Promise((resolve, reject) => {
    child.on('error', ({ code, message }: NodeJS.ErrnoException) =>
      signal.aborted
        ? reject(signal.reason)
        : resolve({ fault: message, isMissing: code === 'ENOENT', output: '' }),
    )
    child.on('close', (code, killer) => {
      const fault = code === 0 ? undefined : printed.stderr.trim() || `it exited with ${code ?? killer}`
      resolve({ fault, isMissing: false, output: printed.stdout.trim() })
    })
  })
}

/**
 * Fills a temporary file that has no name, so that it disappears with this process, however that ends.
 * @returns its descriptor
 * @throws UserError if the disk is full; other errors of `write`
 */
export async function writeTemporary(what: string, write: (file: number) => Promise<void>): Promise<number> {
  // On many distributions /tmp is memory.
  const { TMPDIR, RUNNER_TEMP } = process.env
  const directory = TMPDIR || RUNNER_TEMP || (process.platform === 'linux' ? '/var/tmp' : tmpdir())
  const path = join(directory, `rke2-image-${randomUUID()}`)
  let file: number | undefined
  try {
    file = openSync(path, 'wx+', 0o600)
    unlinkSync(path)
    await write(file)
    return file
  } catch (error) {
    if (file !== undefined) closeSync(file)
    const isFull = /no space left|quota exceeded/i.test(String(error))
    if (file !== undefined && !isFull) throw error
    const message = `${what} can’t be written to ${directory}: ${isFull ? 'this machine’s disk is full' : (error as Error).message}`
    throw new UserError(message, {
      code: 'file-unwritable',
      hint: `Free up space for the uncompressed image, or set TMPDIR to another directory. Then run ${thisStep()} again.`,
      cause: error,
    })
  }
}
