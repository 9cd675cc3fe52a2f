import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { DEFAULT_RELEASE } from '../host/releases/known-releases.ts'
import { programFile } from './program.ts'

/** The installed release, from the VERSION file next to the program. */
export function readVersion(): string {
  const file = join(dirname(programFile()), 'VERSION')
  return existsSync(file) ? readFileSync(file, 'utf8').trim() : DEFAULT_RELEASE
}
