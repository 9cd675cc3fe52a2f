import { readFileSync } from 'node:fs'
import { Readable } from 'node:stream'
import { expect, test } from '@jest/globals'
import { newestSnapshot } from '../../../src/features/backups/backup-record.ts'
import { evaluateRestore } from '../../../src/features/backups/restore-check.ts'
import type { RestoreComparison } from '../../../src/features/backups/restore-scripts.ts'
import { sealSecrets, unsealSecrets } from '../../../src/features/backups/seal-secrets.ts'
import { snapshotKeyOf } from '../../../src/features/backups/snapshot-encryption.ts'
import { inspectSnapshot } from '../../../src/features/backups/snapshot-file.ts'
import { evaluateBackups } from '../../../src/features/backups/snapshots-check.ts'
import { encryptSnapshot, snapshotOf } from './made-snapshot.ts'

// Saved by etcd 3.4 after 100 ConfigMaps and an Issuer of 20 kB were written (revision 102), c1 was changed, and c0 deleted.
const REAL = readFileSync('test/fixtures/backup/snapshot.zip')

const inspect = (file: Buffer, revision?: number) =>
  inspectSnapshot(Readable.from([file]), revision, { findToken: async () => 'token' })

test.each([
  ['is empty', Buffer.alloc(0)],
  ['not an etcd snapshot', Buffer.from('<html>')],
  ['is truncated', snapshotOf({}).subarray(0, 8192)],
  ['checksum does not match', snapshotOf({}).fill(1, 5000, 5001)],
  ['ZIP file', REAL.subarray(0, 500)],
  ['can’t be decrypted', encryptSnapshot(snapshotOf({}), snapshotKeyOf('another'))],
  ['can’t be decrypted', encryptSnapshot(snapshotOf({}), snapshotKeyOf('token')).subarray(0, 8192)],
  ['can’t be decrypted', encryptSnapshot(snapshotOf({}), snapshotKeyOf('token')).fill(1, 5000, 5008)],
  ['ZIP file', Buffer.from(REAL).fill(255, 38, 60)],
])('a bad file: %s', async (fault, file) => {
  expect(await inspect(file)).toEqual({ fault: expect.stringContaining(fault) })
})

const day = (number: number, ending: string, cluster = 'aaaaaaaa') =>
  `2026010${number}T000000Z-${cluster}.${ending}`
const whole = (number: number, cluster?: string) =>
  ['json', 'db'].map((ending) => day(number, ending, cluster))

test('an interrupted backup is not the newest', () => {
  const files = [...whole(2), ...whole(1), day(3, 'db'), 'notes.txt'].map((key, modifiedAt) => ({
    key,
    modifiedAt,
  }))
  expect(newestSnapshot(files)?.key).toBe(day(2, 'db'))
})

test('token and settings open with their key only', () => {
  const secrets = { token: 'secret', settings: '{}', registries: '' }
  const sealed = sealSecrets('key', secrets)
  expect([unsealSecrets('key', sealed), unsealSecrets('other', sealed)]).toEqual([secrets, undefined])
})

test.each([
  [{}, 'pass', '30 minutes old: s3://b/prod/1.db'],
  [{ ageSeconds: 7300 }, 'fail: backup-overdue', 's3://b/prod/1.db'],
  [{ place: '', ageSeconds: 7300 }, 'fail: backup-overdue', 'no backup yet'],
  [{ ageSeconds: 7300, upSeconds: 60 }, 'warn: backup-pending', 'just started'],
  [{ error: 'AccessDenied' }, 'fail: backup-failed', 's1: AccessDenied'],
  [{ error: 'AccessDenied', errorAgeSeconds: 2000 }, 'pass', 'minutes old'],
  [{ place: '/var/1.db', everySeconds: 0 }, 'pass', 'only on s1'],
])('backups with %j: %s', (change, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  const known = {
    name: 's1',
    upSeconds: 9000,
    everySeconds: 3600,
    place: 's3://b/prod/1.db',
    ageSeconds: 1800,
    error: '',
    errorAgeSeconds: 0,
  }
  expect(evaluateBackups([{ ...known, ...change }])).toMatchObject({
    status,
    ...(code && { code }),
    detail: expect.stringContaining(detail),
  })
})

const secrets = { kind: 'secrets', count: 2, restored: 2, hash: 'ab', same: true }
const restored: RestoreComparison = {
  ...{
    place: 's3://b/1.db',
    takenAt: 0,
    startedAt: 7_200_000,
    endedAt: 7_290_000,
    hasList: true,
    revision: 9,
  },
  ...{ objects: 2, volumes: 0, kindCount: 1, kinds: [secrets], replaced: 0 },
  ...{ missingCount: 0, missing: [], secretsFault: '' },
}

test.each<[Partial<RestoreComparison>, string, string, RegExp]>([
  [{}, 'a', 'pass', /in 90 s .* 2 hours old.*nothing is missing.*Volume data is not stored in etcd/],
  [
    { kinds: [{ ...secrets, restored: 1, same: false }] },
    'a',
    'fail: restore-differs',
    /secrets: 1 of 2 restored/,
  ],
  [{ secretsFault: 'invalid padding' }, 'a', 'fail: restore-differs', /invalid padding/],
  [{}, 'b', 'fail: restore-differs', /different objects/],
  [{ missingCount: 1, missing: ['secrets/shop/db'] }, 'a', 'warn: objects-missing', /secrets\/shop\/db/],
])('the proof with %j and digest %s: %s', (change, digest, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  expect(evaluateRestore({ ...restored, ...change }, ['a', digest])).toMatchObject({
    status,
    ...(code && { code }),
    detail: expect.stringMatching(detail),
  })
})

test('a snapshot of the real etcd has its last revision, without deleted objects', async () => {
  expect(await inspect(REAL)).toMatchObject({
    content: { revision: 104, kinds: { configmaps: { count: 99 } } },
  })
})
