import { mkdirSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { UserError } from '../../../../src/runtime/errors.ts'

/**
 * Cache for downloaded tools, outside the repository: $XDG_CACHE_HOME or ~/.cache.
 * @throws UserError when it is not writable, e.g. for system users without a home directory.
 */
export function cacheDirectory(...parts: string[]): string {
  const directory = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'rke2-action', ...parts)
  try {
    mkdirSync(directory, { recursive: true })
  } catch (error) {
    throw new UserError(`The cache directory for tools can't be created: ${(error as Error).message}`, {
      hint: 'Set XDG_CACHE_HOME to a writable directory.',
    })
  }
  return directory
}
