import { expect, test } from '@jest/globals'
import { fail } from '../../../src/actions/verify-ha/checks/verdict/check.ts'
import { toCheckFinding } from '../../../src/actions/verify-ha/findings.ts'

test('a password from the settings is hidden in every text of a finding', () => {
  const password = 'tulip-window'
  const setting = { label: 'db.password', names: ['db', 'password'], values: [password], concerns: [] }
  const verdict = fail('chart-failed', `Helm can’t use ${password}`, 'Correct the values.', {
    facts: [`the API refused ${password}`],
    evidence: [`invalid value ${password}`],
  })
  const finding = toCheckFinding(
    { userSettings: () => [setting] },
    { check: { name: 'components', claim: '' }, verdict, seconds: 1 },
    { servers: [], agents: [] },
  )
  expect(finding.summary).toBe('Helm can’t use ***')
  expect(JSON.stringify(finding)).not.toContain(password)
})
