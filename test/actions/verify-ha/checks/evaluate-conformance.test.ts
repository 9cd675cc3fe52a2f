import { evaluateConformance } from '../../../../src/actions/verify-ha/checks/test-runs/evaluate-conformance.ts'
import { cases } from './verdict-cases.ts'

const run = (lines: string[], change: object = {}) =>
  evaluateConformance(
    {
      phase: 'Succeeded',
      reason: '',
      node: 'pr-42-agent-1',
      lines,
      causes: [],
      total: 4,
      done: 4,
      failed: 0,
      continued: false,
      cleaned: true,
      end: true,
      ...change,
    },
    { leastTests: 4, namespace: 'rke2-action-conformance' },
  )
const GREEN = [
  'Ran 4 of 7392 Specs in 41.345 seconds',
  'SUCCESS! -- 4 Passed | 0 Failed | 0 Pending | 7388 Skipped',
]
const RED = [
  'Ran 4 of 7392 Specs in 112.345 seconds',
  'FAIL! -- 3 Passed | 1 Failed | 0 Pending | 7388 Skipped',
  '[FAIL] [sig-network] Services [It] should serve a basic endpoint from pods [Conformance]',
]
cases('conformance', [
  ['successful', () => run(GREEN), 'pass', /^4 tests passed in 41.3 s$/],
  [
    'with flakes',
    () => run([GREEN[0] ?? '', 'SUCCESS! -- 5 Passed | 0 Failed | 1 Flaked | 0 Pending | 7387 Skipped']),
    'pass',
    /^5 tests/,
  ],
  [
    'one failed',
    () => run(RED, { phase: 'Failed' }),
    'fail: tests-failed',
    /1 of 4 \(\[sig-network\] Services \[It\] should serve a basic endpoint/,
  ],
  [
    'out of time',
    () =>
      run(
        [GREEN[0] ?? '', 'FAIL! - Suite Timeout Elapsed -- 3 Passed | 1 Failed | 0 Pending | 7388 Skipped'],
        {
          phase: 'Failed',
        },
      ),
    'fail: tests-failed',
    /1 of 4; .* suite timeout elapsed$/,
  ],
  ['a successful summary of a failed pod', () => run(GREEN, { phase: 'Failed' }), 'fail: tests-failed'],
  [
    'nothing ran',
    () =>
      run([
        'Ran 0 of 7392 Specs in 0.1 seconds',
        'SUCCESS! -- 0 Passed | 0 Failed | 0 Pending | 7392 Skipped',
      ]),
    'fail: too-few-tests',
    /no test/,
  ],
  [
    'no image',
    () => run([], { phase: 'Pending', reason: 'ImagePullBackOff' }),
    'fail: tests-not-run',
    /Pending, ImagePullBackOff/,
  ],
  [
    'no summary',
    () => run(['panic: x'], { phase: 'Failed', reason: 'exit code 2 Error' }),
    'fail: tests-not-run',
    /Failed, exit code 2/,
  ],
  ['deleted by a user', () => run([], { phase: 'Missing' }), 'fail: tests-not-run', /Missing/],
])
