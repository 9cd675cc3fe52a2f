import { spawnSync } from 'node:child_process'

const LARGEST_OUTPUT = 256 * 1024 * 1024

/** The output of a program. @throws Error with what it says when it fails */
export function run(program: string, args: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync(program, args, {
    encoding: 'utf8',
    maxBuffer: LARGEST_OUTPUT,
    timeout: 10 * 60_000,
  })
  if (error) throw error
  if (status !== 0) throw new Error(`${program} ${args[0]}: ${(stderr || stdout).trim()}`)
  return stdout
}
