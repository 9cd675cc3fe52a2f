import { relative } from 'node:path'

/** The command line that runs `args` with this program, as it can be typed in the current directory, in a clone or not. */
export function ownCommand(args: string): string {
  const program = process.argv[1] ?? ''
  const near = relative(process.cwd(), program)
  return `node ${near.startsWith('..') ? program : near} ${args}`
}
