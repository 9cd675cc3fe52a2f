import { mkdtempSync, readdirSync, readFileSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { attempt } from '../../runtime/attempt.ts'
import { mayBeRunning, processMark } from '../../runtime/process-mark.ts'
import { writeFault } from '../../runtime/write-fault.ts'

const PREFIX = 'rke2-action-'
/** Names the process that uses the directory. */
const OWNER = 'owner'
/** Files that only a run itself needs, the administrator's kubeconfig among them. Reports stay. */
const PRIVATE = /kubeconfig$|\.session\.log$|\.verification-\w+$|^owner$/

/** A directory for the files of this process. Its private files are deleted with the process, however that ends. */
export function makeTemporaryDirectory(base = tmpdir()): string {
  for (const name of readdirSync(base)) if (name.startsWith(PREFIX)) deleteIfOrphaned(join(base, name))
  try {
    const directory = mkdtempSync(join(base, PREFIX))
    process.once('exit', () => deletePrivateFiles(directory))
    writeFileSync(join(directory, OWNER), processMark(), { mode: 0o600 })
    return directory
  } catch (error) {
    throw writeFault(base, error)
  }
}

/** A killed process could not delete its files. */
function deleteIfOrphaned(directory: string): void {
  // The directory may have no owner file, or belong to another user.
  const owner = attempt(() => readFileSync(join(directory, OWNER), 'utf8'))
  if (owner !== undefined && !mayBeRunning(owner)) deletePrivateFiles(directory)
}

export function deletePrivateFiles(directory: string): void {
  try {
    for (const file of readdirSync(directory))
      if (PRIVATE.test(file)) rmSync(join(directory, file), { recursive: true })
    if (!readdirSync(directory).length) rmdirSync(directory)
  } catch {
    // The files are already deleted.
  }
}
