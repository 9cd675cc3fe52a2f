import { closeSync, constants, fstatSync, openSync, readFileSync, readSync, writeSync } from 'node:fs'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import type { Input } from './send-input.ts'

export interface Stdin {
  readonly input: Input | undefined
  /** Leaves what was read for the next reader of stdin, such as a `while read` loop. Returns whether that was possible. */
  putBack(): boolean
}

const MAX_MIB = 16
// A pipe that is silent may be idle or slow. After this time the command starts, and gets its input later.
const WAIT_MS = 1000

// The capacity of a pipe, see pipe(7).
const PIPE_BYTES = 65_536

const NO_INPUT: Stdin = { input: undefined, putBack: () => true }

/**
 * Reads the input for a command on nodes. A terminal is not read.
 * @throws UserError if it is too large
 */
export async function readStdin({ clock, signal }: Pick<ActionIo, 'clock' | 'signal'>): Promise<Stdin> {
  const { stdin } = process
  if (stdin.isTTY || !stdin.readable) return NO_INPUT
  const position = positionInFile(stdin.fd)
  if (position !== undefined) return peek(stdin.fd, position)
  const chunks: Buffer[] = []
  const later = collect(stdin, chunks)
  // The command may end first.
  later.catch(() => undefined)
  const bytes = await Promise.race([later, clock.sleep(WAIT_MS, signal)])
  if (bytes?.length === 0) return NO_INPUT
  return {
    input: bytes ? { bytes } : { later },
    putBack: () =>
      !chunks.length || (stdin.readableEnded && refill(stdin.fd, Buffer.concat(chunks.splice(0)))),
  }
}

function assertFits(length: number): void {
  if (length > MAX_MIB * 2 ** 20)
    throw new UserError(`stdin has more than ${MAX_MIB} MiB, which is too much for Run Command`, {
      code: 'stdin-too-large',
      hint: 'Have the command download the data, or send it in parts. If the command needs no input, add </dev/null.',
    })
}

async function collect(stream: AsyncIterable<Buffer>, chunks: Buffer[]): Promise<Buffer> {
  let length = 0
  try {
    for await (const chunk of stream) {
      chunks.push(chunk)
      length += chunk.length
      assertFits(length)
    }
  } catch (error) {
    // nohup leaves a stdin that can't be read.
    if ((error as NodeJS.ErrnoException).code !== 'EBADF') throw error
  }
  return Buffer.concat(chunks)
}

/** Undefined for a pipe, and outside Linux: see proc_pid_fdinfo(5). */
function positionInFile(file: number): number | undefined {
  try {
    const [, position] = /^pos:\s*(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${file}`, 'utf8')) ?? []
    const stats = fstatSync(file)
    // Files in /proc have the size 0.
    return position && stats.isFile() && stats.size ? Number(position) : undefined
  } catch {
    return undefined
  }
}

/** Reads the rest of a file without moving its position. */
function peek(file: number, position: number): Stdin {
  const length = Math.max(0, fstatSync(file).size - position)
  assertFits(length)
  const buffer = Buffer.alloc(length)
  const bytes = buffer.subarray(0, length && readSync(file, buffer, 0, length, position))
  return bytes.length ? { input: { bytes }, putBack: () => true } : NO_INPUT
}

/** Linux can open the other end of a pipe. That keeps the order, since its last writer has gone. */
function refill(pipe: number, bytes: Buffer): boolean {
  try {
    if (!fstatSync(pipe).isFIFO() || bytes.length > PIPE_BYTES) return false
    const writer = openSync(`/proc/self/fd/${pipe}`, constants.O_WRONLY | constants.O_NONBLOCK)
    const written = writeSync(writer, bytes)
    closeSync(writer)
    return written === bytes.length
  } catch {
    return false
  }
}
