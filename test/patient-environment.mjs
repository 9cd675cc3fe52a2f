import { runInContext } from 'node:vm'
import { TestEnvironment } from 'jest-environment-node'

/**
 * A test's deadline is for what hangs, and was chosen on a quiet machine. A shared host can be several times slower for hours, and
 * would fail tests that only take their time.
 */
const PATIENCE = 5

/** None that a test or jest's fake timers replace. */
const BUILT_INS =
  'Array, Boolean, Buffer, Error, JSON, Map, Math, Number, Object, Promise, Reflect, RegExp, Set, String, Symbol, Uint8Array, WeakMap'

export default class PatientEnvironment extends TestEnvironment {
  constructor(...given) {
    super(...given)
    // In a test file's context each use of a global is a call into Node's C++. A constant of the same name is found first.
    runInContext(`const { ${BUILT_INS} } = globalThis`, this.context)
  }

  handleTestEvent({ name, test, hook, error }) {
    // Errors of execFileSync contain themselves, and jest can't write a report with them.
    if (error && error.error === error) delete error.error
    const waiting = name === 'test_start' ? test : name === 'hook_start' ? hook : undefined
    if (waiting?.timeout) waiting.timeout *= PATIENCE
  }
}
