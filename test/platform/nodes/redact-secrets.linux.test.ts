import { execFileSync } from 'node:child_process'
import { expect, test } from '@jest/globals'
import { linkPython } from '../../../src/platform/nodes/lib/link.ts'
import {
  REDACT_IN_PYTHON,
  redactSecrets,
  redactUserOutput,
  SECRET_PATTERNS,
  USER_SECRET_PATTERNS,
} from '../../../src/platform/nodes/redact-secrets.ts'
import { HIDDEN, KEPT, MESSAGES } from './log-samples.ts'

test.each([
  ['their logs', SECRET_PATTERNS, redactSecrets],
  ['the logs of pods', USER_SECRET_PATTERNS, redactUserOutput],
])('the nodes remove the same from %s', (_, patterns, redact) => {
  const program = `${REDACT_IN_PYTHON}\nimport sys\nprint(json.dumps([redact(text) for text in json.loads(sys.argv[1])]))`
  const longLog = 'token: 5f1c9a7e0b\n'.repeat(1000)
  const texts = [...HIDDEN.map(([, text]) => text), ...KEPT, ...MESSAGES, longLog]
  const redacted = execFileSync('python3', ['-ISc', linkPython(program), JSON.stringify(texts)], {
    env: { ...process.env, SECRETS: patterns },
    encoding: 'utf8',
  })
  expect(JSON.parse(redacted)).toEqual(texts.map(redact))
})
