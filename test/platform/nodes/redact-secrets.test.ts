import { expect, test } from '@jest/globals'
import { redactSecrets, redactUserOutput } from '../../../src/platform/nodes/redact-secrets.ts'
import { HIDDEN, KEPT, MESSAGES } from './log-samples.ts'

test.each(HIDDEN)('%s is not shown', (_, text, shown) => {
  expect(redactSecrets(text)).toBe(shown)
  expect(redactUserOutput(text.replace('MHcCAQ', 'MHcCAQEEIKt0bqZl'))).not.toMatch(
    /5f1c|IQoJ|LS0t|hunter2|abc|eyJ|MHcC|QgAE/,
  )
})

test.each(KEPT)('the reason of a failure is kept: %s', (text) => {
  expect(redactSecrets(text)).toBe(text)
})

test.each([...KEPT, ...MESSAGES])('the user’s programs keep their words: %s', (text) => {
  expect(redactUserOutput(text)).toBe(text)
})
