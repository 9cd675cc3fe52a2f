import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Env, jobDirectory, jobOf } from './job-files.ts'

// The failure is recorded in a file, because the post steps of a job share no state.
const FILE = 'cluster-failed'

/** Tells the remaining post steps that a cluster itself has failed, and not only what runs on it. Never throws. */
export function noteClusterFailure(env: Env): void {
  const directory = jobDirectory(env)
  if (!directory) return
  try {
    mkdirSync(directory, { recursive: true })
    writeFileSync(join(directory, FILE), jobOf(env))
  } catch {
    // The cleanup that follows matters more.
  }
}

export function hasClusterFailed(env: Env): boolean {
  const directory = jobDirectory(env)
  if (!directory) return false
  try {
    // A full disk leaves the file empty.
    return [jobOf(env), ''].includes(readFileSync(join(directory, FILE), 'utf8'))
  } catch {
    return false
  }
}
