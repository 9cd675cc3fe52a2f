import { expect, test } from '@jest/globals'
import { withRerunAdvice } from '../../../src/entry/actions/rerun-advice.ts'
import { UserError } from '../../../src/runtime/errors.ts'
import { start } from '../../operations/running.ts'

const missing = new UserError('no kubeconfig', { code: 'kubeconfig-missing', hint: 'Check cluster-name.' })

test('a missing cluster in a re-run may be that of a skipped job', () => {
  expect(withRerunAdvice(missing, { GITHUB_RUN_ATTEMPT: '2' })).toMatchObject({
    code: 'kubeconfig-missing',
    hint: expect.stringMatching(/Re-run all jobs.* Check cluster-name\.$/),
  })
})

test('a first attempt and other errors get no such advice', () => {
  const timeout = new UserError('too late', { code: 'timeout' })
  expect(withRerunAdvice(missing, { GITHUB_RUN_ATTEMPT: '1' })).toBe(missing)
  expect(withRerunAdvice(timeout, { GITHUB_RUN_ATTEMPT: '2' })).toBe(timeout)
})

test('a step gives that advice', async () => {
  const { run } = await start()
  const result = await run('uses scale shop --agents 2 --env:GITHUB_RUN_ATTEMPT 2')
  expect(result).toFailWith('cluster-missing', 'Re-run all jobs')
})
