import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { serverScript } from '../../src/checks/probes/server-script.ts'
import { newLatency } from './a-context.ts'
import { runScript } from './run-script.ts'

interface Recorded {
  health: { http: string; body: unknown }
  status: { http: string; body: unknown }
  members: { http: string; body: unknown }
  metrics: Record<string, number | null>
}
const recordings = JSON.parse(readFileSync('test/fixtures/checks/etcd/recorded.json', 'utf8')) as Record<
  string,
  Recorded
>

interface Answer {
  http: string
  body: string
}
const READY = { http: '200', body: readFileSync('test/fixtures/checks/readyz.txt', 'utf8') }
const NOT_READY = {
  http: '500',
  body: '[+]ping ok\n[+]log ok\n[-]etcd failed: reason withheld\n[-]etcd-readiness failed: reason withheld\n[+]shutdown ok\nreadyz check failed',
}
const REFUSED = { http: '000', body: '' }
const FORBIDDEN = { http: '401', body: '{"kind":"Status","message":"Unauthorized"}' }

/** A curl that gives the recorded answers of one etcd member and its API server. */
function curlOf(
  { health, status, members, metrics }: Recorded,
  readyz: Answer = READY,
  alarms: object | Answer = {},
): string {
  const bodies = {
    health: { http: health.http, body: JSON.stringify(health.body) },
    status: { http: status.http, body: JSON.stringify(status.body) },
    'member/list': { http: members.http, body: JSON.stringify(members.body) },
    alarm: 'http' in alarms ? alarms : { http: status.http, body: JSON.stringify(alarms) },
    'readyz?verbose': readyz,
    metrics: {
      http: '200',
      body: Object.entries(metrics)
        .flatMap(([name, value]) => (value === null ? [] : `${name} ${value}`))
        .join('\n'),
    },
  }
  const cases = Object.entries(bodies).map(
    ([path, { http, body }]) =>
      `*'/${path}') if [ ${http} = 000 ]; then printf 000; echo 'curl: (7) Failed to connect to 127.0.0.1: Connection refused' >&2; exit 7; fi
printf %s ${JSON.stringify(http)}; cat >"$out" <<'BODY'\n${body}\nBODY\n;;`,
  )
  return `out=; url=\nwhile [ $# -gt 0 ]; do case $1 in -o) out=$2; shift;; http*) url=$1;; esac; shift; done
case $url in\n${cases.join('\n')}\nesac`
}

const ask = async (
  name: string,
  readyz = READY,
  alarms: object | Answer = {},
  directory?: string,
  options = {},
) => {
  const recorded = recordings[name]
  if (!recorded) throw new Error(`no recording ${name}`)
  const programs = { curl: curlOf(recorded, readyz, alarms), systemctl: 'echo inactive; exit 3' }
  return await runScript(serverScript(options), programs, directory)
}

test('a leader of three, as recorded from etcd 3.5', async () => {
  const { answer, bytes } = await ask('3up-m1')
  expect(answer.etcd).toMatchObject({
    healthy: true,
    isLeader: true,
    status: {
      clusterId: '4489428715251259359',
      memberId: '11603223878344180952',
      leader: '11603223878344180952',
      term: '2',
    },
    members: [{ id: '5195945279798712450', peer: '127.0.0.1' }, {}, { id: '17265005902704969454' }],
    errors: [],
  })
  expect(answer).toMatchObject({ hostname: hostname(), unit: 'inactive' })
  expect(answer.api).toEqual({ ready: true, parts: 37, failed: [], error: '' })
  expect(bytes).toBeLessThan(2_400)
})

test('a server without a quorum', async () => {
  const { answer } = await ask('2down-m3', NOT_READY)
  expect(answer.etcd).toMatchObject({
    healthy: false,
    reason: 'RAFT NO LEADER',
    status: { leader: '', errors: ['etcdserver: no leader'] },
  })
  expect(answer.api).toMatchObject({ ready: false, failed: ['etcd', 'etcd-readiness'], error: '' })
})

test('a dead member and a dead API server', async () => {
  const { answer } = await ask('1down-m1', REFUSED)
  expect(answer.etcd).toMatchObject({ healthy: false, status: null, members: null, isLeader: false })
  expect(answer.etcd.errors).toContain('health: curl: (7) Failed to connect to 127.0.0.1: Connection refused')
  expect(answer.api).toMatchObject({ ready: false, failed: [], error: expect.stringMatching(/refused/) })
})

test('an API server that rejects the request is reported', async () => {
  const { answer } = await ask('3up-m1', FORBIDDEN)
  expect(answer.api).toMatchObject({
    ready: false,
    error: expect.stringMatching(/^HTTP 401: .*Unauthorized/),
  })
})

test('alarms have names, in both formats of the gateway', async () => {
  const alarms = [
    { memberID: '11603223878344180952', alarm: 'NOSPACE' },
    { memberID: '7', alarm: 2 },
  ]
  const { answer } = await ask('3up-m1', READY, { alarms })
  expect(answer.etcd.alarms).toEqual(['NOSPACE 11603223878344180952', 'CORRUPT 7'])
})

test('no alarm and no answer are different', async () => {
  expect((await ask('3up-m1')).answer.etcd.alarms).toEqual([])
  const timedOut = { http: '503', body: '{"code":14,"message":"etcdserver: request timed out"}' }
  const { answer } = await ask('3up-m1', READY, timedOut)
  expect(answer.etcd.alarms).toBeNull()
  expect(answer.etcd.errors).toEqual(['alarms: etcdserver: request timed out'])
})

test('metrics as recorded from RKE2', async () => {
  const recorded = recordings['3up-m2']
  if (!recorded) throw new Error('no recording')
  const metrics = Object.fromEntries(
    readFileSync('test/fixtures/checks/etcd/genuine-metrics.txt', 'utf8')
      .split('\n')
      .filter((line) => line && !line.startsWith('#'))
      .map((line) => [line.replace(/ \S+$/, ''), Number(line.replace(/.* /, ''))]),
  )
  const { answer } = await runScript(serverScript(), {
    curl: curlOf({ ...recorded, metrics }),
  })
  expect(answer.etcd).toMatchObject({ isLeader: true, quota: 2_147_483_648 })
  expect(answer.latency).toEqual(newLatency)
})

test('the clocks of the other members, by the endpoint of etcd 3.4 to 3.6', async () => {
  const home = mkdtempSync(join(tmpdir(), 'server-'))
  const tls = join(home, 'rke2/server/tls/etcd')
  mkdirSync(tls, { recursive: true })
  const [certificate, key] = [join(tls, 'peer-server-client.crt'), join(tls, 'peer-server-client.key')]
  execFileSync('sh', [
    '-c',
    `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=etcd-peer -addext subjectAltName=IP:127.0.0.1 -keyout ${key} -out ${certificate} 2>/dev/null; cp ${certificate} ${tls}/peer-ca.crt`,
  ])
  const credentials = {
    cert: readFileSync(certificate),
    key: readFileSync(key),
    ca: readFileSync(certificate),
  }
  // An hour and a half ahead of UTC by its time zone, and 5 s by its clock.
  const peer = createServer({ ...credentials, requestCert: true }, ({ url }, response) => {
    const local = new Date(Date.now() + 5_400_000 + 5_000).toISOString().replace('Z', '123456+01:30')
    response.end(url === '/raft/probing' ? JSON.stringify({ OK: true, Now: local }) : '')
  })
  try {
    await new Promise<void>((resolve) => peer.listen(2380, '127.0.0.1', resolve))
    const { clocks } = (await ask('3up-m1', READY, {}, home)).answer
    expect(clocks).toHaveLength(2)
    expect(clocks[0]?.of).toBe('127.0.0.1')
    expect(Math.abs((clocks[0]?.aheadMs ?? 0) - 5_000)).toBeLessThan(500)
    expect((await ask('3up-m1', READY, {}, home, { atOnce: true })).answer.clocks).toEqual([])
  } finally {
    peer.close()
    peer.closeAllConnections()
    rmSync(home, { recursive: true })
  }
})

test('snapshots and their settings: the newest is evaluated, and incomplete ones are ignored', async () => {
  const home = mkdtempSync(join(tmpdir(), 'server-'))
  const snapshots = join(home, 'elsewhere')
  const database = Buffer.alloc(1024 + 32)
  database.writeUInt32LE(0xed0cdaed, 16)
  const save = (name: string, content: Buffer, secondsAgo: number) => {
    writeFileSync(join(snapshots, name), content)
    utimesSync(join(snapshots, name), Date.now() / 1000, Date.now() / 1000 - secondsAgo)
  }
  try {
    mkdirSync(snapshots)
    mkdirSync(join(home, 'config.yaml.d'))
    writeFileSync(
      join(home, 'config.yaml'),
      `token: "secret"\netcd-snapshot-dir: ${snapshots}\netcd-snapshot-schedule-cron: 0 */6 * * *\netcd-s3: true # yes\n`,
    )
    writeFileSync(join(home, 'config.yaml.d/50.yml'), `"etcd-snapshot-schedule-cron": '0 */3 * * *'\n`)
    save('on-demand-a-1', database, 7200)
    save('etcd-snapshot-a-2.part', Buffer.alloc(9), 10)
    const whole = (await ask('3up-m1', READY, {}, home)).answer.snapshots
    expect(whole).toMatchObject({
      disabled: false,
      schedule: '0 */3 * * *',
      directory: snapshots,
      s3: true,
      count: 1,
      newest: 'on-demand-a-1',
      bytes: 1056,
      fault: '',
    })
    expect(Math.abs(whole.ageSeconds - 7200)).toBeLessThan(60)
    save('etcd-snapshot-a-3', database.subarray(0, 700), 60)
    expect((await ask('3up-m1', READY, {}, home)).answer.snapshots).toMatchObject({
      count: 2,
      newest: 'etcd-snapshot-a-3',
      fault: 'is not complete',
    })
  } finally {
    rmSync(home, { recursive: true })
  }
})

test('the keys that encrypt Secrets are identified, but never revealed', async () => {
  const home = mkdtempSync(join(tmpdir(), 'server-'))
  const cred = join(home, 'rke2/server/cred')
  const write = (...providers: object[]) =>
    writeFileSync(
      join(cred, 'encryption-config.json'),
      JSON.stringify({ kind: 'EncryptionConfiguration', resources: [{ resources: ['secrets'], providers }] }),
    )
  const read = async () => (await ask('3up-m1', READY, {}, home)).answer.encryption
  const aescbc = { keys: [{ name: 'aescbckey', secret: 'c2VjcmV0' }] }
  try {
    expect(await read()).toMatchObject({ error: 'encryption-config.json: No such file or directory' })
    mkdirSync(cred, { recursive: true })
    writeFileSync(
      join(cred, 'encryption-state.json'),
      'start-2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6',
    )
    write({ aescbc }, { identity: {} })
    const on = await read()
    expect(on).toEqual({
      enabled: true,
      stage: 'start',
      error: '',
      keys: [expect.stringMatching(/^aescbc aescbckey [0-9a-f]{8}$/)],
    })
    write({ identity: {} }, { aescbc })
    expect(await read()).toEqual({ ...on, enabled: false })
    writeFileSync(join(cred, 'encryption-config.json'), '{"resources":[')
    expect(await read()).toMatchObject({ error: 'encryption-config.json is not valid' })
  } finally {
    rmSync(home, { recursive: true })
  }
})
