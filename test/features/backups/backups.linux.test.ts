import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { Readable } from 'node:stream'
import { expect, test } from '@jest/globals'
import { backupProgram } from '../../../src/features/backups/backup-scripts.ts'
import { inspectSnapshot } from '../../../src/features/backups/snapshot-file.ts'

// Saved by etcd 3.4 after 100 ConfigMaps and an Issuer of 20 kB were written (revision 102), c1 was changed, and c0 deleted.
const REAL = readFileSync('test/fixtures/backup/snapshot.zip')

const inspect = (file: Buffer, revision?: number) =>
  inspectSnapshot(Readable.from([file]), revision, { findToken: async () => 'token' })

/** Evaluates an expression in the program that servers run. */
const onServer = (expression: string) =>
  JSON.parse(
    execFileSync('/usr/bin/python3', ['-IS', '-'], {
      input: `__name__ = 'test'\n${backupProgram()}\ncluster_id = lambda: 'aaaaaaaa'\nprint(json.dumps(${expression}))`,
      encoding: 'utf8',
    }),
  )

test('a snapshot of the real etcd has the list that a server makes of the same objects', async () => {
  const kinds = onServer(`summarize({
    **{'/registry/configmaps/default/c%d' % n: hashlib.sha256(b'x' * 100).hexdigest() for n in range(100)},
    '/registry/cert-manager.io/issuers/default/large': hashlib.sha256(b'y' * 20000).hexdigest()})`)
  expect(Object.keys(kinds)).toEqual(['configmaps', 'issuers.cert-manager.io'])
  expect(await inspect(REAL, 102)).toMatchObject({ content: { kinds } })
  expect(await inspect(REAL, 103)).not.toMatchObject({ content: { kinds } })
})

const day = (number: number, ending: string, cluster = 'aaaaaaaa') =>
  `2026010${number}T000000Z-${cluster}.${ending}`
const whole = (number: number, cluster?: string) =>
  ['json', 'db'].map((ending) => day(number, ending, cluster))

test('retention counts whole backups, and spares the new one and those of an earlier cluster', () => {
  const names = JSON.stringify([
    ...whole(1, 'bbbbbbbb'),
    ...whole(2),
    ...whole(3),
    day(4, 'db'),
    ...whole(5),
    '1.txt',
  ])
  const expired = (keep: number, newest: number) =>
    `expired_files(${names}, ${keep}, '${day(newest, '').slice(0, -1)}')`
  expect(onServer(`[${expired(2, 5)}, ${expired(1, 2)}]`)).toEqual([whole(2), []])
})
