import { execFileSync } from 'node:child_process'
import { UserError } from '../../../../src/runtime/errors.ts'

/**
 * Runs a set-up command without output.
 * @param title what the error calls the command
 * @throws UserError with the command's error output when it fails.
 */
export function run(
  command: string,
  args: readonly string[],
  cwd?: string,
  title = [command, ...args].join(' '),
): void {
  try {
    execFileSync(command, args, { stdio: ['ignore', 'pipe', 'pipe'], ...(cwd ? { cwd } : {}) })
  } catch (error) {
    const output = String((error as { stderr?: Buffer }).stderr ?? '')
      .trim()
      .split('\n')
      .slice(-5)
      .join('\n')
    throw new UserError(`set-up: \`${title}\` failed${output ? `:\n${output}` : ''}`, {
      cause: error,
    })
  }
}
