import { mkdirSync, statfsSync } from 'node:fs'
import { UserError } from '../../../../src/runtime/errors.ts'

export interface SpaceNeeded {
  /** What needs the space, as a noun phrase for the error message. */
  what: string
  directory: string
  bytes: number
  hint: string
}

/**
 * @returns the free bytes
 * @throws UserError when the file system of `directory` has less than `bytes` free.
 */
export function checkDiskSpace({ what, directory, bytes, hint }: SpaceNeeded): number {
  mkdirSync(directory, { recursive: true })
  const { bavail, bsize } = statfsSync(directory)
  const free = bavail * bsize
  if (free >= bytes) return free
  throw new UserError(
    `${what} needs ${gigabytes(bytes)} GB of disk space, but ${directory} has only ${gigabytes(free)} GB`,
    { hint },
  )
}

const gigabytes = (bytes: number) => (bytes / 1e9).toFixed(1)
