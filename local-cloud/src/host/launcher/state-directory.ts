import { accessSync, constants, mkdirSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { startTimeOf } from '../../../../src/runtime/start-time.ts'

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

/** Whether the process that a name such as `rke2-local-cloud-PID-START` identifies no longer runs. */
export function hasEnded(name: string): boolean {
  const [pid, started] = name.split('-').slice(-2)
  return startTimeOf(Number(pid)) !== started
}

/** State directories of this user whose process no longer runs, e.g. after `kill -9` or a power loss. */
export const staleStateDirectories = (base: string): string[] =>
  readdirSync(base)
    .filter((name) => new RegExp(`^${PREFIX}\\d+-\\d+$`).test(name) && hasEnded(name))
    .map((name) => join(base, name))
    .filter(isRemovable)

/** In /tmp, only the owner and root can remove a directory. */
function isRemovable(directory: string): boolean {
  const user = process.getuid?.()
  return user === 0 || statSync(directory, { throwIfNoEntry: false })?.uid === user
}
