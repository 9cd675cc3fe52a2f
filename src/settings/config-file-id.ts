import { existsSync, realpathSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { attempt } from '../runtime/attempt.ts'
import { hashValue } from './stored/applied-record.ts'

/** Identifies a config file by its path in the repository, which is the same in every checkout. Outside one, the whole path counts. */
export function configFileId(path: string): string {
  // A pipe has no real path.
  const file = attempt(() => realpathSync(path)) ?? resolve(path)
  const root = findRepository(dirname(file))
  return hashValue(root ? relative(root, file).replaceAll(sep, '/') : file)
}

/** actions/checkout downloads an archive without .git if the runner has no Git. */
function findRepository(directory: string): string | undefined {
  if (existsSync(join(directory, '.git')) || directory === process.env['GITHUB_WORKSPACE']) return directory
  return dirname(directory) === directory ? undefined : findRepository(dirname(directory))
}
