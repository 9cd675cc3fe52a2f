import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, jest } from '@jest/globals'
import { setupNames } from '../../../src/decisions/permissions/repository.ts'
import { runSetup } from '../../../src/features/setup/run-setup.ts'
import { describeError } from '../../../src/runtime/errors.ts'

export const { stack, mainRole, pullRequestRole } = setupNames({ path: 'acme/shop' })
export const FILE = `${stack}.json`
export const root = process.cwd()
export let directory: string

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'rke2-action-setup-'))
  process.chdir(directory)
  for (const name of ['AWS_REGION', 'AWS_DEFAULT_REGION']) delete process.env[name]
  // The user's own profile may have a region.
  process.env['AWS_CONFIG_FILE'] = join(directory, 'no-config')
})
afterEach(() => {
  process.chdir(root)
  rmSync(directory, { recursive: true })
})

/** What the command prints, or its error. */
export async function setup(values: Record<string, string> = {}): Promise<string> {
  const write = jest.spyOn(process.stdout, 'write').mockImplementation(() => true)
  const call = { values: { repository: 'acme/shop', ...values }, command: [], output: 'plain' } as const
  return await runSetup(call)
    .then(() => write.mock.calls.join(''), describeError)
    .finally(() => write.mockRestore())
}
