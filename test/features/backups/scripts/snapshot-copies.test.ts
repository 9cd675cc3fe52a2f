import { mkdirSync, writeFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { snapshotCopies } from '../../../../src/features/backups/snapshot-copies.ts'
import { createServingMachine } from '../../../platform/nodes/scripts/serving-machine.ts'

const DIRECTORY = '/var/lib/snapshots'

/** As k3s-io/k3s writes it, in pkg/etcd/snapshot/types.go. */
const record = (day, { error = '', isInS3 = true, snapshotName = `snapshot-${day}` } = {}) => ({
  spec: {
    snapshotName,
    location: error ? '' : `s3://b/${snapshotName}`,
    ...(isInS3 && { s3: { bucket: 'b' } }),
  },
  status: {
    creationTime: `2020-01-0${day}T00:00:00Z`,
    readyToUse: !error,
    ...(error && { error: { message: error } }),
  },
})

test.each([
  ['there is none', [record(1, { isInS3: false })], { arrived: null, failed: null }],
  ['it is another cluster’s', [record(1, { snapshotName: 'other' })], { arrived: null, failed: null }],
  [
    'the last one has failed',
    [record(2, { error: 'Access Denied.' }), record(1)],
    { arrived: { name: 'snapshot-1' }, failed: { error: 'Access Denied.' } },
  ],
  [
    'an earlier one has failed',
    [record(1, { error: 'Access Denied.' }), record(2)],
    { arrived: { place: 's3://b/snapshot-2' }, failed: null },
  ],
])('the uploads of a server if %s', (_, items, expected) => {
  const { run, disk, writeState } = createServingMachine([6443], {
    serve: 'echo 200 "$(cat "$FAKE/records")"',
  })
  writeState('records', JSON.stringify({ items }))
  for (const directory of [DIRECTORY, '/etc/rancher/rke2']) mkdirSync(disk(directory), { recursive: true })
  for (const file of [`${DIRECTORY}/snapshot-1`, `${DIRECTORY}/snapshot-2`, '/etc/rancher/rke2/config.yaml'])
    writeFileSync(disk(file), '')
  const script = snapshotCopies(DIRECTORY)
  expect(script.answer.parse(run(script).answer)).toMatchObject(expected)
})
