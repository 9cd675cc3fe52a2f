import { expect, test } from '@jest/globals'
import { verifyInputs } from '../../../src/actions/verify-ha/verify-inputs.ts'

test.each([
  ['settle-time', '0s', 0],
  ['settle-time', '2m', 120],
  ['longest-write-gap', '0s', /must be longer than 0/],
  ['profile', 'quick', 'quick'],
  ['profile', 'cis', /quick, local, standard or full: RKE2’s own profile belongs under rke2-config/],
  ['settle-time', '05s', /must be a number with s, m, h or d/],
] as const)('%s: %s', (name, value, meant) => {
  const { success, data, error } = verifyInputs[name].safeParse(value)
  if (meant instanceof RegExp) expect(error?.issues[0]?.message).toMatch(meant)
  else expect({ success, data }).toEqual({ success: true, data: meant })
})
