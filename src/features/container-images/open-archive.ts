import { closeSync, constants, fstatSync, openSync, readSync, writeFileSync, writeSync } from 'node:fs'
import { Socket } from 'node:net'
import { addAbortSignal, type Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { runProgram, writeTemporary } from './programs.ts'
import { BLOCK, BrokenArchive, isHeader } from './tar.ts'

/** The formats of docker load, and of RKE2's import (rancher/wharfie, pkg/tarfile/tarfile.go), by their first bytes. */
const COMPRESSIONS = {
  gzip: /^1f8b/,
  zstd: /^(28b52ffd|5.2a4d18)/,
  bzip2: /^425a683.3141/,
  xz: /^fd377a585a00/,
  lz4: /^04224d18/,
}

const USE_ARCHIVE =
  'Use an archive from docker save, or an OCI layout packed with: tar -cf app.tar -C DIRECTORY .'

/** What people mistake for an archive. */
const OTHER_FORMATS: readonly (readonly [start: RegExp, is: string, hint: string])[] = [
  [/^$/, 'empty', 'Check the program that was to write it.'],
  [/^PK\p{Cc}{2}/u, 'a zip file, not a tar archive', 'Unzip it, and give the archive that it contains.'],
  [
    /^#!/,
    'a script, not a tar archive',
    'If it prints an image, pipe its output in, and give - as the path.',
  ],
  [/^[\P{Cc}\s]+$/u, 'text, not a tar archive', USE_ARCHIVE],
]

/**
 * Opens an archive for reading at any position. A pipe is copied, and a compressed archive is unpacked, into a temporary file.
 * @param path `-` is stdin
 * @returns the file descriptor
 * @throws UserError if the file can't be read, or is something else; BrokenArchive
 */
export async function openArchive(path: string, signal: AbortSignal): Promise<number> {
  const input = await openSeekable(path, signal)
  const program = compressionOf(startOf(input))
  const file = program
    ? await decompress(path, program, input, signal).finally(() => closeSync(input))
    : input
  const start = startOf(file)
  if (isHeader(start)) return file
  closeSync(file)
  throw notAnArchive(path, start)
}

function startOf(file: number): Buffer {
  const start = Buffer.alloc(BLOCK)
  return start.subarray(0, readSync(file, start, 0, BLOCK, 0))
}

const compressionOf = (start: Buffer) =>
  Object.entries(COMPRESSIONS).find(([, magic]) => magic.test(start.toString('hex')))?.[0]

function notAnArchive(path: string, start: Buffer): UserError {
  const [, is = 'not a tar archive', hint = USE_ARCHIVE] =
    OTHER_FORMATS.find(([pattern]) => pattern.test(start.toString())) ?? []
  return new UserError(`images: ${describePath(path)} is ${is}`, { code: 'not-an-archive', hint })
}

export const describePath = (path: string): string => (path === '-' ? 'stdin' : path)

async function openSeekable(path: string, signal: AbortSignal): Promise<number> {
  // Linux can't open /dev/stdin if that is a socket.
  if (path === '-' || path === '/dev/stdin') {
    if (!process.stdin.isTTY) return await copyStream(path, process.stdin, signal)
    throw new UserError('images: stdin is a terminal', {
      code: 'stdin-is-terminal',
      hint: 'Pipe an archive in, or give its path.',
    })
  }
  const file = openFile(path)
  const stats = fstatSync(file)
  if (stats.isFile()) return file
  if (stats.isFIFO()) return await copyStream(path, new Socket({ fd: file, writable: false }), signal)
  closeSync(file)
  throw new UserError(`images: ${path} is a ${stats.isDirectory() ? 'directory' : 'device'}`, {
    code: 'not-a-file',
    hint: USE_ARCHIVE,
  })
}

function openFile(path: string): number {
  try {
    // A named pipe would block the process, and Ctrl-C, until it has a writer.
    return openSync(path, constants.O_RDONLY | constants.O_NONBLOCK)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
      throw new UserError(`images: ${path} can’t be read: ${messageOf(error)}`, { code: 'file-unreadable' })
    throw new UserError(`images: ${path} does not exist in ${process.cwd()}`, {
      code: 'file-missing',
      hint: /\s/.test(path) ? 'Separate multiple images with commas or newlines.' : undefined,
    })
  }
}

/** Copies a stream to a temporary file. Stops early if it is not an archive, because such a stream may never end. */
async function copyStream(path: string, stream: Readable, signal: AbortSignal): Promise<number> {
  return await writeTemporary(describePath(path), async (output) => {
    let length = 0
    for await (const chunk of addAbortSignal(signal, stream) as AsyncIterable<Buffer>) {
      writeAt(output, chunk, length)
      length += chunk.length
      const start = startOf(output)
      if (length >= BLOCK && !isHeader(start) && !compressionOf(start)) return
    }
  })
}

/** Leaves the file's position at 0, where a program that gets the file begins to read. */
function writeAt(file: number, bytes: Buffer, position: number): void {
  for (let at = 0; at < bytes.length;) at += writeSync(file, bytes, at, bytes.length - at, position + at)
}

const decompress = (path: string, program: string, input: number, signal: AbortSignal) =>
  writeTemporary(`the content of ${describePath(path)}`, async (output) => {
    if (program === 'gzip') return gunzip(input, output, signal)
    const { fault, isMissing } = await runProgram([program, '-dc'], { signal, input, output })
    if (isMissing)
      throw new UserError(
        `images: ${describePath(path)} is compressed with ${program}, which is not installed`,
        { code: 'program-missing', hint: `Install ${program}, or give a .tar or .tar.gz file.` },
      )
    if (fault) throw new BrokenArchive(fault)
  })

async function gunzip(input: number, output: number, signal: AbortSignal): Promise<void> {
  const write = async (chunks: AsyncIterable<Buffer>) => {
    for await (const chunk of chunks) writeFileSync(output, chunk)
  }
  await pipeline(chunksOf(input), createGunzip({ chunkSize: 2 ** 20 }), write, { signal }).catch(
    (error: NodeJS.ErrnoException) => {
      throw error.code?.startsWith('Z_') ? new BrokenArchive(`gzip: ${error.message}`) : error
    },
  )
}

/** Reads a file in chunks. A ReadStream would close the file after a failure. */
function* chunksOf(file: number) {
  for (let at = 0; ;) {
    const chunk = Buffer.allocUnsafe(2 ** 16)
    const length = readSync(file, chunk, 0, chunk.length, at)
    if (!length) return
    at += length
    yield chunk.subarray(0, length)
  }
}
