import { expect, test } from '@jest/globals'
import {
  explainSessionError,
  mayConnectLater,
} from '../../../src/features/api-access/explain-session-error.ts'

const refusal = (name: string, message = 'no') => Object.assign(new Error(message), { name })

test.each([
  ['TargetNotConnected', 'i-1 is not connected.', /SSM agent is not connected/],
  ['ServiceQuotaExceededException', 'no', /aws ssm terminate-session/],
])('%s is explained with its cause and the next step', (name, message, hint) => {
  const explained = explainSessionError(refusal(name, message), 'demo-server-1')
  expect(explained).toMatchObject({
    code: 'session-refused',
    message: expect.stringContaining(`demo-server-1: ${message}`),
    hint: expect.stringMatching(hint),
  })
})

test('other errors are returned unchanged, and only some are retryable', () => {
  const other = refusal('AccessDenied')
  expect(explainSessionError(other, 'demo-server-1')).toBe(other)
  expect([refusal('TargetNotConnected'), refusal('ThrottlingException'), other].map(mayConnectLater)).toEqual(
    [true, true, false],
  )
  expect(mayConnectLater(explainSessionError(refusal('TargetNotConnected'), 'demo-server-1'))).toBe(true)
})
