import { expect } from '@jest/globals'

/** Errors that don't help a user: a stack trace, a bug, an error without a message. */
const MEANINGLESS =
  /%0A\s+at .+:\d+:\d+|\b(Type|Reference|Syntax|Range)Error\b|\[object \w+\]|\bundefined\b|UnknownError|probably a bug|the local cloud failed/

/** A step must succeed, or fail with an error that names the cause. */
export function expectClearEnd(exitCode: number | null, log: string): void {
  const errors = log.match(/^::error.*/gm)?.join('\n') ?? ''
  expect([exitCode === 0 || errors !== '', errors]).toEqual([true, expect.not.stringMatching(MEANINGLESS)])
}
