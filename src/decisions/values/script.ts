/** A script travels in one command of Run Command, together with the program that runs it. */
export const MAX_SCRIPT_BYTES = 16_384

/** What is wrong with a user's script, or undefined. */
export function scriptFault(script: string): string | undefined {
  const bytes = Buffer.byteLength(script)
  if (bytes > MAX_SCRIPT_BYTES)
    return `has ${bytes} bytes, but the limit is ${MAX_SCRIPT_BYTES}: have the script download larger files`
  if (script.startsWith('#!') && !/^#![ \t]*\//.test(script))
    return 'its first line must name an interpreter by its full path, such as #!/usr/bin/env python3'
  return undefined
}

/** The program that runs a script, and its arguments. Linux passes the rest of a `#!` line as one argument (execve(2)). */
export function interpreterOf(script: string): string[] {
  const [, program, rest = ''] = /^#![ \t]*(\S+)(.*)/.exec(script) ?? []
  return program ? [program, rest.trim()].filter(Boolean) : ['bash', '-e', '-o', 'pipefail']
}
