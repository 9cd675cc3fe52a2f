import { execFileSync, spawnSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { backupProgram, saveSnapshotScript } from '../../../src/features/backups/backup-scripts.ts'
import { fetchSnapshot } from '../../../src/features/backups/restore-scripts.ts'
import { snapshotKeyOf } from '../../../src/features/backups/snapshot-encryption.ts'
import { evaluateBackups } from '../../../src/features/backups/snapshots-check.ts'
import { createMachine } from '../../platform/nodes/scripts/machine.ts'

const base = mkdtempSync(join(tmpdir(), 'take-backup-'))
afterAll(() => rmSync(base, { recursive: true, force: true }))

/** Stands in for etcd, RKE2 and S3. The bucket has an older backup. */
const surroundings = (denied: string, work: string) => `
cluster_id = lambda: 'aaaaaaaa'
etcd = lambda *_, **__: {'kvs': [1]}
current_revision, list_objects = lambda: 1, lambda revision: {}
snapshot_directory = lambda: HOME
bucket = {'a/20200101T000000Z-aaaaaaaa.' + ending: b'' for ending in ('db', 'json')}
s3_names = lambda *_: [os.path.basename(key) for key in bucket]

def snapshot_command(verb, *_):
    if verb == '${denied}':
        raise SystemExit(verb + ' is denied')
    with open(HOME + 'saved', 'wb') as file:
        file.write(b'x' * 512 + hashlib.sha256(b'x' * 512).digest())
    return 'Snapshot saved saved'

def s3(method, _, key, file=None, consume=lambda response: response.read(), **__):
    if method == '${denied}':
        raise SystemExit(method + ' is denied')
    if method == 'PUT':
        file.seek(0)
        bucket[key] = file.read()
    return bucket.pop(key) if method == 'DELETE' else consume(io.BytesIO(bucket[key]))

config = {'bucket': 'acme', 'folder': 'a', 'keep': 1, 'bootstrapKey': '', 'snapshotKey': '${snapshotKeyOf('of:servers')}', 'record': {'configuredAt': 5}}
${work}
print(json.dumps({'answer': answer, 'files': len(bucket), 'status': backup_status(time.time())['backup']}))
`

function takeBackup(denied: string, work = 'answer = take_backup(config)') {
  const home = mkdtempSync(join(base, 'home-'))
  const program = backupProgram().replaceAll('/var/lib/rke2-action/backups', home)
  writeFileSync(join(home, 'backup.py'), `__name__ = 'test'\n${program}\n${surroundings(denied, work)}`)
  const options = { encoding: 'utf8', stdio: 'pipe' } as const
  return JSON.parse(
    execFileSync('/usr/bin/python3', ['-IS', join(home, 'backup.py')], options)
      .trim()
      .split('\n')
      .at(-1),
  )
}

test('a backup replaces the older one', () => {
  const { answer, files, status } = takeBackup('nothing')
  expect([answer.tidyError, files]).toEqual(['', 2])
  expect(evaluateBackups([{ name: 's1', ...status }])).toMatchObject({ status: 'pass' })
})

test('the bucket gets the snapshot encrypted, and the manual’s command and a restoring server decrypt it', () => {
  const { answer } = takeBackup(
    'nothing',
    "take_backup(config); answer = [data.hex() for key, data in bucket.items() if key.endswith('.db')][0]",
  )
  const [uploaded, pages] = [Buffer.from(answer, 'hex'), Buffer.alloc(512, 'x')]
  const snapshot = Buffer.concat([pages, hash('sha256', pages, 'buffer')])
  expect(uploaded.includes('xxxxxxxx')).toBe(false)

  const cwd = mkdtempSync(join(base, 'restore-'))
  writeFileSync(join(cwd, 'NAME.db'), uploaded)
  writeFileSync(join(cwd, 'token'), 'K10ab12::server:of:servers\n')
  const [command] = /^node - NAME.db.*?^END$/ms.exec(readFileSync('actions/backup/README.md', 'utf8')) ?? []
  execFileSync('bash', ['-c', command], { cwd })
  expect(readFileSync(join(cwd, 'snapshot.db'))).toEqual(snapshot)

  const sha256 = hash('sha256', snapshot)
  const fetchWith = (token: string) => {
    const { body, settings } = fetchSnapshot(
      { sha256, key: snapshotKeyOf(token) },
      { SNAPSHOT_URL: `file://${cwd}/NAME.db` },
    )
    const env = { PATH: '/usr/bin:/bin', OWN_DATA: cwd, ...settings }
    return spawnSync('bash', ['-euc', `exec 3>&1\n${body}`], { env, encoding: 'utf8' })
  }
  expect(fetchWith('another').stderr).toContain('differs from the one that was checked')
  expect(fetchWith('of:servers').status).toBe(0)
  expect(readFileSync(join(cwd, 'restore', sha256))).toEqual(snapshot)
}, 60_000)

test.each([
  ['DELETE', 4],
  ['prune', 2],
])('a backup succeeds although %s is denied, and the check warns', (denied, left) => {
  const { answer, files, status } = takeBackup(denied)
  expect([answer.tidyError, files]).toEqual([`${denied} is denied`, left])
  expect(evaluateBackups([{ name: 's1', ...status }])).toMatchObject({
    status: 'warn',
    code: 'backup-cleanup-failed',
    detail: expect.stringContaining(
      `${answer.place}; older backups or snapshots could not be deleted: ${denied} is denied`,
    ),
  })
})

test.each([
  ['a later and higher number', '{"configuredAt": 6, "keep": 2}', 4, 6],
  ['an earlier number', '{"configuredAt": 4, "keep": 2}', 2, 5],
  ['no number', '{}', 2, 5],
  ['damaged text', '{', 4, 5],
])('a scheduled backup after one whose record has %s', (_, record, files, configuredAt) => {
  const work = `
bucket['a/20200101T000000Z-aaaaaaaa.json'] = b'${record}'
os.environ['AWS_SSM_INSTANCE_ID'] = 'i-1'
take_if_due(dict(config, everySeconds=60, servers=['i-1']))
answer = json.loads(bucket[max(bucket)])`
  expect(takeBackup('nothing', work)).toMatchObject({ files, answer: { configuredAt } })
})

test.each([
  ['a whole backup', '', { place: 's3://acme/a/20200101T000000Z-aaaaaaaa.db' }],
  ['a snapshot without its record', "del bucket['a/20200101T000000Z-aaaaaaaa.json']", null],
  ['another cluster’s backup', "cluster_id = lambda: 'bbbbbbbb'", null],
  ['been deleted', "s3_names = lambda *_: sys.exit('GET s3://acme/: NoSuchBucket')", null],
])('the newest backup of a bucket that has %s', (_, change, newest) => {
  const work = `take_backup(dict(config, bucket=''))\n${change}\nanswer = find_newest(config)`
  expect(takeBackup('nothing', work).answer).toMatchObject({ newest })
})

test('a backup fails if the upload is denied', () => {
  expect(() => takeBackup('PUT')).toThrow('PUT is denied')
})

test.each([
  ['prune', 0],
  ['save', 1],
])('the snapshot before an upgrade or a drill: if %s fails, the exit code is %d', (verb, code) => {
  const { run } = createMachine({ rke2: `[ "$2" != ${verb} ] && echo Snapshot before-1 saved.` })
  expect(run(saveSnapshotScript('before')).code).toBe(code)
})
