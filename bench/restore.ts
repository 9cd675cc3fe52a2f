import { rke2Snapshot } from '../test/features/backups/made-snapshot.ts'
import { startRealCloud } from './bench-cloud.ts'
import { type Inputs, lastLines } from './measure-action.ts'
import { KILLS, killAndRepeat } from './restore-kills.ts'
import { BACKUPS, createSite, type Site } from './restore-site.ts'

interface Options {
  readonly parts: readonly string[]
  /** The first and the last, from 1. */
  readonly kills: readonly [number, number]
  readonly objects: number
  readonly runs: number
  readonly controlPlane: string
}

export async function measureRestore(dist: string, { parts, kills, objects, runs, controlPlane }: Options) {
  const cloud = await startRealCloud(dist, ['--control-plane', controlPlane])
  try {
    const site = await createSite(dist, cloud, objects)
    return [
      { name: `backup of ${objects} objects`, unit: 's', values: [site.backupSeconds] },
      ...(parts.includes('bad') ? [await tryBadBackups(site)] : []),
      ...(parts.includes('kills') ? [await tryKills(site, kills)] : []),
      ...(parts.includes('time') ? [await timeRestores(site, runs)] : []),
    ]
  } finally {
    await cloud.stop()
  }
}

async function timeRestores({ run }: Site, runs: number) {
  await run('teardown', 'prod')
  const values: number[] = []
  for (let at = 0; at < runs; at++) {
    const ended = await run('cluster', `test-${at}`, { 'restore-from': BACKUPS })
    const proof = ended.lines.find((line) => line.includes('all 3 servers; nothing is missing'))
    if (!proof) throw new Error(lastLines(ended, 40))
    console.error(proof)
    values.push(ended.seconds)
    await run('teardown', `test-${at}`)
  }
  return { name: 'snapshot to 3 proven servers', unit: 's', values }
}

async function tryKills(site: Site, [first, last]: Options['kills']) {
  const chosen = KILLS.slice(first - 1, last)
  let failures = 0
  for (const [at, kill] of chosen.entries()) {
    const fault = await killAndRepeat(site, kill, first + at)
    console.error(`kill ${first + at}: ${fault ?? 'converged'}`)
    if (fault) failures++
  }
  return { name: `of ${chosen.length} kills, not converged`, unit: 'runs', values: [failures], target: 0 }
}

type BadBackup = readonly [
  cause: RegExp,
  change: { snapshot?: Buffer; record?: object | null; inputs?: Inputs },
]

const TOKEN = { 'restore-token-file': 'test/fixtures/backup/token.txt' }

const badBackups = (good: Buffer, kinds: object): readonly BadBackup[] => [
  [/is truncated/, { snapshot: good.subarray(0, good.length >> 1) }],
  [/is empty/, { snapshot: Buffer.alloc(0) }],
  [/checksum does not match/, { snapshot: Buffer.from(good).fill('damage', 20_000, 20_006) }],
  [/token does not match/, { inputs: TOKEN }],
  [/encrypted with a key that is not/, { record: { sealed: btoa('x'.repeat(90)) } }],
  [/RKE2 can’t be downgraded/, { inputs: { 'rke2-version': 'v1.33' } }],
  [/not in 10.99.0.0\/16/, { inputs: { 'service-cidr': '10.99.0.0/16' } }],
  [/ServerCA expired/, { snapshot: rke2Snapshot('example', { expired: true }), record: null, inputs: TOKEN }],
  [
    /0 orders.shop.example differ from the 7/,
    { record: { kinds: { ...kinds, 'orders.shop.example': { count: 7, hash: 'a' } } } },
  ],
  [
    /more than restore-max-age/,
    { record: { createdAt: '2026-01-01T00:00:00Z' }, inputs: { 'restore-max-age': '26h' } },
  ],
]

/** Each must be refused with its cause, and create nothing. */
async function tryBadBackups({ bucket, cloud, start }: Site) {
  const [file = '', list = ''] = await bucket.keys('prod/')
  const [good, listed] = [await bucket.get(file), JSON.parse(String(await bucket.get(list)))]
  const before = (await cloud.listResources()).length
  const cases = badBackups(good, listed.kinds)
  let failures = 0
  for (const [at, [cause, { snapshot = good, record, inputs }]] of cases.entries()) {
    await bucket.put(`bad/${at}.db`, snapshot)
    if (record !== null) await bucket.put(`bad/${at}.json`, JSON.stringify({ ...listed, ...record }))
    const ended = await start('cluster', 'bad', { 'restore-from': `s3://acme/bad/${at}.db`, ...inputs }).ended
    const named = ended.lines.find((line) => cause.test(line))
    console.error(named ?? lastLines(ended))
    if (!named || ended.code !== 1 || (await cloud.listResources()).length !== before) failures++
  }
  return { name: `of ${cases.length} bad backups, not refused`, unit: 'runs', values: [failures], target: 0 }
}
