import { accessSync, constants, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { startTimeOf } from '../../../src/kit/start-time.ts'

export const PREFIX = 'rke2-local-cloud-'

/** Parent of state directories that is on a disk, for clouds whose S3 gets container images. */
export const DISK_BASE = '/var/tmp'

/** Default parent of state directories. After `su` XDG_RUNTIME_DIR may still belong to another user. */
export function defaultBase(env: Readonly<Record<string, string | undefined>>): string {
  const runtime = env['XDG_RUNTIME_DIR']
  return runtime && isWritable(runtime) ? runtime : '/tmp'
}

function isWritable(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK)
    return true
  } catch {
    return false
  }
}

/** Creates this process's state directory. The name identifies the process, so a later start can tell whether it is stale. */
export function makeStateDirectory(base: string, parts: readonly string[] = []): string {
  const state = join(base, `${PREFIX}${process.pid}-${startTimeOf(process.pid)}`)
  for (const part of ['', ...parts]) mkdirSync(join(state, part), { recursive: true, mode: 0o700 })
  return state
}

/** State directories of this user whose process no longer runs, e.g. after `kill -9` or a power loss. */
function leftovers(base: string): string[] {
  return readdirSync(base)
    .filter((name) => name.startsWith(PREFIX))
    .filter((name) => {
      const [pid, started] = name.slice(PREFIX.length).split('-')
      return startTimeOf(Number(pid)) !== started
    })
    .map((name) => join(base, name))
    .filter(isRemovable)
}

/** In /tmp, only the owner and root can remove a directory. */
function isRemovable(directory: string): boolean {
  const user = process.getuid?.()
  return user === 0 || statSync(directory, { throwIfNoEntry: false })?.uid === user
}

/** Deletes stale state directories and returns their paths. Processes and mounts ended with their owner. */
export function removeLeftovers(base: string): string[] {
  const found = leftovers(base)
  for (const directory of found) rmSync(directory, { recursive: true, force: true })
  return found
}
