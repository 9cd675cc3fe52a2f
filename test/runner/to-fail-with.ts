import { expect } from '@jest/globals'
import { describeError } from '../../src/runtime/errors.ts'

type Fact = string | RegExp

const mentions = (text: string, facts: readonly Fact[]) =>
  facts.every((fact) => (typeof fact === 'string' ? text.includes(fact) : fact.test(text)))

/** Both an AggregateError and the result of a command have `errors`. */
const errorsOf = (failure) => (failure?.errors ? failure.errors.flatMap(errorsOf) : [failure])

expect.extend({
  /**
   * Passes for an error, or for the result of a failed command, that has this code and mentions each fact in its message or hint.
   * Facts are what must survive a rewording: names, figures, and the command to run next.
   */
  toFailWith(received, code: string, ...facts: Fact[]) {
    const errors = errorsOf(received)
    const isCommand = received?.exitCode !== undefined
    const hasError = errors.some(
      (error) => error?.code === code && mentions(`${error.message}\n→ ${error.hint ?? ''}`, facts),
    )
    return {
      pass: hasError && (!isCommand || (received.exitCode > 0 && mentions(received.text, facts))),
      message: () =>
        [
          `Expected: ${this.isNot ? 'not ' : ''}${[code, ...facts].join(', ')}`,
          `Received: ${errors.map((error) => error?.code).join(', ') || 'no code'}`,
          isCommand ? `exit code ${received.exitCode}\n${received.text}` : describeError(received),
        ].join('\n'),
    }
  },
})
