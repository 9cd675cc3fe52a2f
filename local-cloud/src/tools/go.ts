import { spawn } from 'node:child_process'
import { UserError } from '../../../src/kit/errors.ts'

/** Makes a build independent of this machine's Go settings. */
export const goEnvironment = () => ({
  ...process.env,
  CGO_ENABLED: '0',
  GOFLAGS: '-mod=mod',
  // The compiler collects its garbage less often.
  GOGC: '300',
  GOWORK: 'off',
})

/** Runs Go with its output visible, as progress and for build errors. */
export function runGo(go: string, args: readonly string[], cwd: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(go, args, { cwd, env: goEnvironment(), stdio: ['ignore', 'inherit', 'inherit'] })
    child.once('error', reject)
    child.once('close', (code) => {
      if (code === 0) resolve()
      else
        reject(new UserError(`go ${args[0]} failed (${code ?? 'killed by a signal'}): see its output above`))
    })
  })
}
