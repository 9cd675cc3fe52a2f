import { expect, test } from '@jest/globals'
import { gatherFacts } from '../../../src/actions/verify-ha/checks/probes/facts.ts'
import type { ServerProbe } from '../../../src/actions/verify-ha/checks/probes/server-script.ts'
import { evaluateSnapshots, snapshots } from '../../../src/features/backups/snapshots-check.ts'
import { aNode } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'
import { noSnapshots } from '../../simulator/nodes/check-scripts.ts'

const HOUR = 3600
const server = (index: number, change: Partial<ServerProbe['snapshots']> = {}) => ({
  node: aNode('server', index),
  answer: { snapshots: { ...noSnapshots, ...change } } as ServerProbe,
})
const saved = { count: 5, newest: 'etcd-snapshot-a-1', bytes: 17_400_000, upSeconds: 90 * HOUR }

test('a cluster that is minutes old passes without a snapshot', async () => {
  expect(await snapshots.run(gatherFacts(aContext(healthy)))).toMatchObject({
    status: 'pass',
    detail: 'no snapshot is due yet because etcd has just started',
  })
})

test.each([
  [
    'recent',
    [{ ...saved, ageSeconds: 11 * HOUR }],
    'pass',
    /^the newest of 5 snapshots is 11 hours old; only on/,
  ],
  ['in S3', [{ ...saved, s3: true, ageSeconds: 60 }], 'pass', /1 minute old; no copy has reached S3 yet$/],
  [
    'on one server only',
    [
      { ...saved, ageSeconds: 90 * HOUR },
      { ...saved, ageSeconds: HOUR },
    ],
    'pass',
    /1 hour old/,
  ],
  ['old', [{ ...saved, ageSeconds: 60 * HOUR }], 'warn: snapshot-overdue', /2 days old$/],
  [
    'old, after a weekend without power',
    [{ ...saved, ageSeconds: 60 * HOUR, upSeconds: HOUR }],
    'pass',
    /2 days/,
  ],
  ['old, but as planned', [{ ...saved, schedule: '@weekly', ageSeconds: 90 * HOUR }], 'pass', /3 days old/],
  ['missing', [{ upSeconds: 13 * HOUR }], 'warn: snapshot-overdue', /no snapshot/],
  [
    'cut off',
    [{ ...saved, fault: 'is not complete' }],
    'warn: snapshot-broken',
    /etcd-snapshot-a-1, is not complete$/,
  ],
  ['never', [{ schedule: '0 0 31 2 *' }], 'warn: schedule-never-runs', /"0 0 31 2 \*"/],
  ['turned off', [{ disabled: true, upSeconds: 90 * HOUR }], 'skip', /^snapshots are turned off/],
] as const)('%s', (_, servers, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  const verdict = evaluateSnapshots(servers.map((change, at) => server(at + 1, change)))
  expect(verdict).toMatchObject({ status, ...(code && { code }), detail: expect.stringMatching(detail) })
})

test('a server that does not answer', () => {
  const off = { node: aNode('server', 2), reason: 'the machine is stopped' }
  expect(evaluateSnapshots([server(1), off])).toMatchObject({
    status: 'fail',
    code: 'no-answer',
    detail: expect.stringMatching(/ pr-42-server-2$/),
  })
})

const inS3 = { ...saved, s3: true, ageSeconds: HOUR }
const arrived = (ageSeconds, name = 'earlier') => ({ arrived: { name, place: 's3://b/k', ageSeconds } })
const failed = { failed: { error: 'bucket b does not exist', ageSeconds: HOUR } }

test.each([
  ['has arrived', [arrived(HOUR, saved.newest)], 'pass', /copy in S3 is 1 hour old: s3:\/\/b\/k$/],
  ['has failed', [failed], 'fail: upload-failed', /on pr-42-server-1: bucket b does not exist$/],
  ['has failed after a success', [{ ...arrived(12 * HOUR), ...failed }], 'fail: upload-failed', /not exist/],
  ['has failed on one server', [failed, arrived(HOUR)], 'warn: upload-failed', /server-1/],
  ['has failed with former settings', [{ ...failed, settingsAgeSeconds: 60 }], 'pass', /no copy .* yet$/],
  ['was never tried', [{}], 'fail: copy-missing', /has not reached S3/],
  ['is no longer tried', [arrived(60 * HOUR)], 'fail: copy-missing', /has not reached S3/],
  ['can’t be looked up', [undefined], 'warn: copies-unknown', /not checked/],
])('a copy that %s', (_, answers, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  const servers = answers.map((_answer, at) => server(at + 1, inS3))
  const copies = servers.map(({ node, answer: { snapshots: onDisk } }, at) => ({
    node,
    onDisk,
    ...(answers[at]
      ? { answer: { arrived: null, failed: null, settingsAgeSeconds: 90 * HOUR, ...answers[at] } }
      : { reason: 'the API does not answer' }),
  }))
  expect(evaluateSnapshots(servers, copies)).toMatchObject({
    status,
    ...(code && { code }),
    detail: expect.stringMatching(detail),
  })
})
