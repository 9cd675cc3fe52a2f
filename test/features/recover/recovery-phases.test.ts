import { expect, test } from '@jest/globals'
import { recoveryPhases } from '../../../src/features/recover/recovery-phases.ts'

const LAST = ['start-server', 'redirect-clients', 'forget-members']

test.each([
  ['copies data before the reset, and drops them last', true, ['save-copies', 'reset-etcd', ...LAST]],
  ['that was interrupted after the reset does not reset again', false, LAST],
])('a recovery %s', (_, reset, phases) => {
  const plan = { reset, source: {}, outdated: [{}], lost: [] }
  expect(recoveryPhases(plan, {}).map(({ name }) => name)).toEqual(phases)
})
