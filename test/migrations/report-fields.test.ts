import { expect, test } from '@jest/globals'
import { withCurrentFields } from '../../src/migrations/report-fields.ts'
import { reportFile } from '../../src/verify/report/report-file.ts'

test('a report that only says "not chosen" in words gets the field when it is read', () => {
  const { findings } = reportFile.parse('test/fixtures/report/version-1-fail.json').report
  const marked = findings.filter(({ skipReason }) => skipReason === 'not-chosen')
  expect(marked.map(({ detail }) => detail)).toEqual(['not chosen'])
})

test('so do the checks of an isolated cluster, and the requests of a probe', () => {
  const detail = 'the cluster is isolated: only its control plane is checked'
  const requests = [{ what: 'writes' }, { what: 'requests to the application from a-agent-1' }]
  expect(withCurrentFields({ findings: [{ detail }, { detail: '', requests }] }).findings).toMatchObject([
    { skipReason: 'isolated' },
    { skipReason: undefined, requests: [{ toApplication: false }, { toApplication: true }] },
  ])
})
