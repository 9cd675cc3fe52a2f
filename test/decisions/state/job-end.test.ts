import { expect, test } from '@jest/globals'
import { type EndedJob, isCancelled, type JobEnd, jobEnd } from '../../../src/decisions/state/job-end.ts'

const WELL: EndedJob = {
  teardown: 'on-failure',
  keepOnFailure: false,
  heldLease: true,
  failed: false,
  ended: true,
  status: 'success',
  existedBefore: false,
}

test.each<[string, Partial<EndedJob>, JobEnd]>([
  ['all went well', {}, 'leave'],
  ['all went well, always', { teardown: 'always' }, 'delete'],
  ['the step failed', { failed: true, status: 'failure' }, 'delete'],
  ['the step failed with continue-on-error', { failed: true }, 'delete'],
  ['a later step failed', { status: 'failure' }, 'delete'],
  ['a later step was cancelled', { status: 'cancelled' }, 'delete'],
  ['the step was cancelled', { ended: false, status: 'cancelled' }, 'delete'],
  ['the step timed out', { ended: false, status: 'failure' }, 'delete'],
  ['the step was killed, and the job status is unknown', { ended: false, status: '' }, 'delete'],
  ['the job status is unknown', { status: 'unknown' }, 'leave'],
  ['never', { teardown: 'never', failed: true, status: 'failure' }, 'leave'],
  ['the step never had the cluster', { teardown: 'always', heldLease: false, failed: true }, 'leave'],
  ['the step failed, to be held', { keepOnFailure: true, failed: true, status: 'failure' }, 'hold'],
  ['a later step failed, to be held', { keepOnFailure: true, teardown: 'always', status: 'failure' }, 'hold'],
  ['all went well, always, to be held on failure', { keepOnFailure: true, teardown: 'always' }, 'delete'],
  ['cancelled, to be held on failure', { keepOnFailure: true, ended: false, status: 'cancelled' }, 'delete'],
  ['failed on a cluster that had worked', { existedBefore: true, status: 'failure' }, 'leave'],
  ['cancelled on a cluster that had worked', { existedBefore: true, status: 'cancelled' }, 'leave'],
  ['the step timed out, to be held', { keepOnFailure: true, ended: false, status: 'failure' }, 'hold'],
  [
    'failed on one that had worked, always',
    { existedBefore: true, teardown: 'always', status: 'failure' },
    'delete',
  ],
])('%s', (_, more, end) => {
  expect(jobEnd({ ...WELL, ...more })).toBe(end)
})

test.each([
  [{ ended: true, status: 'cancelled' }, true],
  [{ ended: false, status: '' }, true],
  [{ ended: false, status: 'failure' }, false],
  [{ ended: true, status: 'success' }, false],
])('%j is cancelled: %s', (job, cancelled) => expect(isCancelled(job)).toBe(cancelled))
