import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs'
import { isAbsolute } from 'node:path'
import { attempt } from './attempt.ts'
import { decodeText, type TextRead } from './decode-text.ts'

const MIB = 1024 * 1024
/** Far more than any settings file: a wrong path may be that of a disk image. */
const SETTINGS = { mebibytes: 1, of: 'settings' }

const emptyFiles = new Set<string>()

/** The paths of the empty files that were read since the last call. A failed redirection leaves such a file, and it is valid YAML. */
export function takeEmptyFiles(): string[] {
  const paths = [...emptyFiles]
  emptyFiles.clear()
  return paths
}

/** Reads a text file that a user names. A fault says which file, and what to do. */
export function readTextFile(path: string, limit = SETTINGS): TextRead {
  try {
    const maxBytes = limit.mebibytes * MIB
    const bytes = pipes.get(path) ?? readAtMost(path, maxBytes + 1)
    if (bytes.length > maxBytes)
      return {
        fault: `the file ${path} is larger than ${limit.mebibytes} MiB, the limit for ${limit.of}. Check the path`,
      }
    const read = decodeText(bytes)
    if ('text' in read && !read.text.trim()) emptyFiles.add(path)
    return 'fault' in read ? { fault: `the file ${path} ${read.fault}` } : read
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'EISDIR') return { fault: `${path} is a directory, not a file` }
    if (code !== 'ENOENT') return { fault: `the file ${path} cannot be read (${code})` }
    const missing = `there is no file ${path}`
    if (isAbsolute(path)) return { fault: missing }
    const checkout = process.env['GITHUB_ACTIONS']
      ? ', and actions/checkout must have run before this step'
      : ''
    return { fault: `${missing}. The path is relative to ${process.cwd()}${checkout}` }
  }
}

/** False also for a text that can't be a path, because it is too long, for example. */
export const isFile = (path: string): boolean => attempt(() => !statSync(path).isDirectory()) ?? false

/** Whether a word names a file in the working directory or the job's workspace. Other absolute paths may exist on any machine. */
export function isJobFile(word: string): boolean {
  const workspace = process.env['GITHUB_WORKSPACE']
  const isOfJob = isAbsolute(word) ? workspace && word.startsWith(`${workspace}/`) : /[./]/.test(word)
  return Boolean(isOfJob) && isFile(word)
}

/** A pipe is empty after it was read, and a file of settings is read to validate it and again to use it. */
const pipes = new Map<string, Buffer>()

/** Doesn't rely on the file size: a pipe has none. */
function readAtMost(path: string, most: number): Buffer {
  const file = openSync(path, 'r')
  try {
    const bytes = Buffer.alloc(most)
    let length = 0
    for (let read = -1; read !== 0 && length < most; length += read)
      read = readSync(file, bytes, length, most - length, null)
    if (!fstatSync(file).isFile()) pipes.set(path, bytes.subarray(0, length))
    return bytes.subarray(0, length)
  } finally {
    closeSync(file)
  }
}

/** Several lines, a key with a colon, or the start of JSON: never a path. */
const IS_TEXT = /[\n\r]|:(\s|$)|^\s*[[{]/

export const isText = (input: string): boolean => IS_TEXT.test(input)

/** The text of an input that is YAML (or JSON), or the path of a file with it. */
export const textOrFile = (input: string): TextRead => (isText(input) ? { text: input } : readTextFile(input))
