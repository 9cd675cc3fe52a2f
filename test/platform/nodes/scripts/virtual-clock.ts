import type { Script } from '../../../../src/platform/nodes/node-runner.ts'
import pythonClock from './virtual-clock.py'
import shellClock from './virtual-clock.sh'

/** The script with this code before each of its Python programs. They share modules, but no names. */
export const withPythonSetUp = <Answer>(script: Script<Answer>, code: string): Script<Answer> => ({
  ...script,
  body: script.body.replaceAll(
    "<<'END_OF_PYTHON'\n",
    (start) => `${start}exec(${JSON.stringify(code)}, {})\n`,
  ),
})

/**
 * The script with pauses that take no time, and with deadlines that only its pauses bring nearer.
 * Not for a script that polls for a real process, which would get no time to work.
 */
export const inVirtualTime = <Answer>(script: Script<Answer>, startedMs = Date.now()): Script<Answer> =>
  withPythonSetUp({ ...script, body: `STARTED_MS=${startedMs}\n${shellClock}\n${script.body}` }, pythonClock)
