import { deflateSync } from 'node:zlib'
import * as z from 'zod'
import { type Library, linkPython, linkShell } from './lib/link.ts'
import type { Script } from './node-runner.ts'

// Scripts that only read, or only write files, take seconds. The rest is reserve for a node under load.
const QUICK_SECONDS = 120

/** The longest that `stop_rke2` takes: systemd's 90 s for the unit, and its own waits. */
export const STOP_SECONDS = 180

type Defaulted = 'settings' | 'timeoutSeconds'
export type Definition<Answer> = Omit<Script<Answer>, Defaulted> &
  Partial<Pick<Script<Answer>, Defaulted>> & { siblings?: Library }

/** A script for nodes, with the type of its answer taken from its schema. By default it has no settings, and may take two minutes. */
export const defineScript = <Answer>({
  settings = {},
  timeoutSeconds = QUICK_SECONDS,
  siblings,
  ...script
}: Definition<Answer>): Script<Answer> => ({
  ...script,
  body: linkShell(script.body, siblings),
  settings,
  timeoutSeconds,
})

/** Older programs are fragments that use each other's names. */
const joinPython = (programs: string | readonly string[]) => [programs].flat().join('\n')

/**
 * Defines a shell function that runs Python code with the function's arguments. Several programs are joined into one.
 * Without a locale, Python 3.6 takes files, pipes and settings for ASCII. Later versions set this locale themselves (PEP 538).
 */
export const pythonFunction = (name: string, ...programs: readonly string[]): string =>
  `${name}() {\n  env LC_CTYPE=C.UTF-8 python3 -IS - "$@" <<'END_OF_PYTHON'\n${linkPython(joinPython(programs))}\nEND_OF_PYTHON\n}\n`

/** The body of a script that is one Python program, which answers with `node.answer`. */
export const pythonProgram = (...programs: readonly string[]): string =>
  `${pythonFunction('program', ...programs)}program`

// Waits send the same program again and again.
const compressed = new Map<string, string>()

/**
 * A Python program with its modules, for one that would otherwise be too long for Run Command.
 * @param ownModules those that a feature adds to `lib`
 */
export function compressPython(programs: string | readonly string[], ownModules?: Library): string {
  const source = joinPython(programs)
  const packed = compressed.get(source) ?? deflateSync(linkPython(source, ownModules)).toString('base64')
  compressed.set(source, packed)
  return `import base64, zlib\nexec(zlib.decompress(base64.b64decode('${packed}')))`
}

/** The last field of every answer, so that a truncated answer is never taken for a complete one. */
export const end = z.literal(true)
