import { exportLines } from '../../runtime/quote.ts'
import { withoutComments } from './lib/without-comments.ts'
import type { Script } from './node-runner.ts'
import prelude from './scripts/shared/prelude.sh'

// Run Command's limit for a document with its parameters is 64 KB. The rest of the document is small.
const MAX_COMMAND = 60_000

const PRELUDE = withoutComments(prelude)

export type ScriptSource = Pick<Script<unknown>, 'name' | 'settings' | 'body'>

/** The code that bash runs on the node: the settings, the prelude, and the body. */
export const scriptText = ({ name, settings, body }: ScriptSource): string =>
  `${exportLines({ SCRIPT: name, ...settings })}${PRELUDE}\n${body}`

const lineOf = (script: ScriptSource) =>
  `exec bash -c "$(printf %s ${Buffer.from(scriptText(script)).toString('base64')} | base64 -d)"`

/**
 * By how many bytes a script with its settings is too long for Run Command. Not positive if it fits. What fits in plain text also fits
 * encrypted, and with `registries`, because it is compressed first.
 */
export const excessBytes = (script: ScriptSource): number =>
  Math.ceil(((lineOf(script).length - MAX_COMMAND) * 3) / 4)

/** @throws Error if the line is too long for Run Command, which would be a bug: the size depends on at most 50 nodes */
export function assertFits({ name }: ScriptSource, line: string): string {
  if (line.length > MAX_COMMAND)
    throw new Error(`script ${name} has ${line.length} bytes, but Run Command allows ${MAX_COMMAND}`)
  return line
}

/**
 * An unencrypted line for the agent's shell, which is dash on Ubuntu. Base64 protects the script from Run Command's `{{ }}` parameters, quoting
 * and line endings. It is passed as an argument and not on stdin, so that no program in the script can consume the rest of it.
 */
export const commandLine = (script: ScriptSource): string => assertFits(script, lineOf(script))
