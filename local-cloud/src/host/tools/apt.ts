import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { run } from './run.ts'

const options = (...settings: string[]) => settings.flatMap((setting) => ['-o', setting])

/** apt then repeats a request after a reset, 429 or 5xx. */
export const APT_RETRIES = options('Acquire::Retries=5')

/**
 * Runs an `apt-get` command that only downloads, without root and without changing this machine's package lists.
 * @param directory gets the packages of `download`, and in `archives` those of `install --download-only`
 * @throws UserError with apt's error output
 */
export function downloadWithApt(args: readonly string[], directory: string): void {
  const common = [...APT_RETRIES, ...options(`Dir::Cache=${directory}`, 'Debug::NoLocking=1')]
  try {
    run('apt-get', [...common, ...args], directory)
  } catch {
    // The machine's lists are missing, or name versions that the mirror no longer has.
    const lists = join(directory, 'lists')
    mkdirSync(join(lists, 'partial'), { recursive: true })
    const own = [...common, ...options(`Dir::State::lists=${lists}`)]
    run('apt-get', [...own, 'update', '-qq'])
    run('apt-get', [...own, ...args], directory)
  }
}
