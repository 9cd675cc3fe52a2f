import { expect, test } from '@jest/globals'
import { createSecrets } from '../../src/runtime/secrets.ts'

test('masks every secret, the longest first, and each line of a secret', () => {
  const secrets = createSecrets()
  for (const secret of ['token', 'token-of-server', '-----BEGIN KEY-----\nMHcCAQEE\n}\n', ''])
    secrets.add(secret)
  expect(secrets.redact('token-of-server, token: { MHcCAQEE }')).toBe('***, ***: { *** }')
})

test('without secrets text is unchanged', () => {
  expect(createSecrets().redact('all is well')).toBe('all is well')
})
