import { mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { evaluateDisk } from '../../../../../src/actions/verify-ha/checks/disk.ts'
import { isPartial } from '../../../../../src/actions/verify-ha/checks/etcd/etcd-view.ts'
import { serverScript } from '../../../../../src/actions/verify-ha/checks/probes/server-script.ts'
import { createServingMachine } from '../../../../platform/nodes/scripts/serving-machine.ts'
import { withPythonSetUp } from '../../../../platform/nodes/scripts/virtual-clock.ts'
import { newLatency } from '../../../../simulator/nodes/check-scripts.ts'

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

/** The time on the server, in seconds. */
const NOW = Date.parse('2027-01-04T09:00:00Z') / 1000

/** The fake `serve`, with the recorded answers of one etcd member and its API server. */
function serveOf(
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
  const cases = Object.entries(bodies)
    .filter(([, { http }]) => http !== '000')
    .map(([path, { http, body }]) => `*'/${path}') printf '${http} '; cat <<'BODY'\n${body}\nBODY\n;;`)
  // An hour and a half ahead of UTC by its time zone, and 5.25 s by its clock.
  const clock = `echo 200 '{"Now":"2027-01-04T10:30:05.250000000+01:30"}'`
  return `case $1 in\n${cases.join('\n')}\n2380/raft/probing) ${clock} ;;\nesac`
}

/** A server with a recorded member. Nothing listens where the recording has no answer. */
function serverOf(
  name: string,
  { readyz = READY, alarms = {} as object | Answer, changes = {}, closed = 0 } = {},
) {
  const recorded = recordings[name]
  if (!recorded) throw new Error(`no recording ${name}`)
  const ports = [
    ...(recorded.health.http === '000' ? [] : [2380, 2381, 2382]),
    ...(readyz === REFUSED ? [] : [6443]),
  ]
  const serve = serveOf({ ...recorded, ...changes }, readyz, alarms)
  const machine = createServingMachine(
    ports.filter((port) => port !== closed),
    { serve, systemctl: 'echo inactive; exit 3' },
  )
  const look = (options = {}) => {
    const script = withPythonSetUp(serverScript(options), `import time; time.time = lambda: ${NOW}`)
    const { answer, stdout } = machine.run(script)
    return { answer: script.answer.parse(answer ?? stdout), bytes: Buffer.byteLength(stdout) }
  }
  return { ...machine, look }
}

const ask = (name: string, readyz = READY, alarms: object | Answer = {}) =>
  serverOf(name, { readyz, alarms }).look()

test('a leader of three, as recorded from etcd 3.5', () => {
  const { answer, bytes } = ask('3up-m1')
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
    errors: {},
  })
  expect(answer).toMatchObject({ hostname: hostname(), unit: 'inactive' })
  expect(answer.api).toEqual({ ready: true, parts: 37, failed: [], error: '' })
  expect(bytes).toBeLessThan(2_400)
})

test('a server without a quorum', () => {
  const { answer } = ask('2down-m3', NOT_READY)
  expect(answer.etcd).toMatchObject({
    healthy: false,
    reason: 'RAFT NO LEADER',
    status: { leader: '', errors: ['etcdserver: no leader'] },
  })
  expect(answer.api).toMatchObject({ ready: false, failed: ['etcd', 'etcd-readiness'], error: '' })
})

test('without port 2381 the leader is still known, and etcd and disk are undecided', () => {
  const { answer } = serverOf('3up-m1', { closed: 2381 }).look()
  expect([answer.etcd.isLeader, isPartial(answer.etcd)]).toEqual([true, true])
  const servers = [{ node: { name: 's1' }, answer: { ...answer, disk: { freePercent: 50 } } }]
  expect(evaluateDisk(servers, servers)).toMatchObject({ code: 'no-metrics', undecided: true })
})

test('a dead member and a dead API server', () => {
  const { answer } = ask('1down-m1', REFUSED)
  expect(answer.etcd).toMatchObject({ healthy: false, status: null, members: null, isLeader: false })
  expect(answer.etcd.errors.health).toBe('[Errno 111] Connection refused')
  expect(answer.api).toMatchObject({ ready: false, failed: [], error: expect.stringMatching(/refused/) })
})

test('an API server that rejects the request is reported', () => {
  const { answer } = ask('3up-m1', FORBIDDEN)
  expect(answer.api).toMatchObject({
    ready: false,
    error: expect.stringMatching(/^HTTP 401: .*Unauthorized/),
  })
})

test('alarms have names, in both formats of the gateway', () => {
  const alarms = [
    { memberID: '11603223878344180952', alarm: 'NOSPACE' },
    { memberID: '7', alarm: 2 },
  ]
  const { answer } = ask('3up-m1', READY, { alarms })
  expect(answer.etcd.alarms).toEqual(['NOSPACE 11603223878344180952', 'CORRUPT 7'])
})

test('no alarm and no answer are different', () => {
  expect(ask('3up-m1').answer.etcd.alarms).toEqual([])
  const timedOut = { http: '503', body: '{"code":14,"message":"etcdserver: request timed out"}' }
  const { answer } = ask('3up-m1', READY, timedOut)
  expect(answer.etcd.alarms).toBeNull()
  expect(answer.etcd.errors).toEqual({ alarms: 'etcdserver: request timed out' })
})

test('metrics as recorded from RKE2', () => {
  const metrics = Object.fromEntries(
    readFileSync('test/fixtures/checks/etcd/real-metrics.txt', 'utf8')
      .split('\n')
      .filter((line) => line && !line.startsWith('#'))
      .map((line) => [line.replace(/ \S+$/, ''), Number(line.replace(/.* /, ''))]),
  )
  const { answer } = serverOf('3up-m2', { changes: { metrics } }).look()
  expect(answer.etcd).toMatchObject({ isLeader: true, quota: 2_147_483_648 })
  expect(answer.latency).toEqual(newLatency)
})

test('the clocks of the other members, by the endpoint of etcd 3.4 to 3.6', () => {
  const { look } = serverOf('3up-m1')
  const { clocks } = look().answer
  expect(clocks).toHaveLength(2)
  expect(clocks[0]?.of).toBe('127.0.0.1')
  expect(clocks[0]?.aheadMs).toBe(5_250)
  expect(look({ atOnce: true }).answer.clocks).toEqual([])
})

test('snapshots and their settings: the newest is evaluated, and incomplete ones are ignored', () => {
  const { look, disk, home: outside } = serverOf('3up-m1')
  const home = disk('/etc/rancher/rke2')
  const snapshots = join(outside, 'elsewhere')
  const database = Buffer.alloc(1024 + 32)
  database.writeUInt32LE(0xed0cdaed, 16)
  const save = (name: string, content: Buffer, secondsAgo: number) => {
    writeFileSync(join(snapshots, name), content)
    utimesSync(join(snapshots, name), NOW, NOW - secondsAgo)
  }
  mkdirSync(snapshots)
  mkdirSync(join(home, 'config.yaml.d'), { recursive: true })
  writeFileSync(
    join(home, 'config.yaml'),
    `token: "secret"\netcd-snapshot-dir: ${snapshots}\netcd-snapshot-schedule-cron: 0 */6 * * *\netcd-s3: true # yes\n`,
  )
  writeFileSync(join(home, 'config.yaml.d/50.yml'), `"etcd-snapshot-schedule-cron": '0 */3 * * *'\n`)
  save('on-demand-a-1', database, 7200)
  save('etcd-snapshot-a-2.part', Buffer.alloc(9), 10)
  const whole = look().answer.snapshots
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
  expect(whole.ageSeconds).toBe(7200)
  save('etcd-snapshot-a-3', database.subarray(0, 700), 60)
  expect(look().answer.snapshots).toMatchObject({
    count: 2,
    newest: 'etcd-snapshot-a-3',
    fault: 'is not complete',
  })
})

test('the keys that encrypt Secrets are identified, but never revealed', () => {
  const { look, disk } = serverOf('3up-m1')
  const cred = disk('/var/lib/rancher/rke2/server/cred')
  const write = (...providers: object[]) =>
    writeFileSync(
      join(cred, 'encryption-config.json'),
      JSON.stringify({ kind: 'EncryptionConfiguration', resources: [{ resources: ['secrets'], providers }] }),
    )
  const read = () => look().answer.encryption
  const aescbc = { keys: [{ name: 'aescbckey', secret: 'c2VjcmV0' }] }
  expect(read()).toMatchObject({ error: 'encryption-config.json: No such file or directory' })
  mkdirSync(cred, { recursive: true })
  writeFileSync(join(cred, 'encryption-state.json'), 'start-2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6')
  write({ aescbc }, { identity: {} })
  const on = read()
  expect(on).toEqual({
    enabled: true,
    stage: 'start',
    error: '',
    keys: [expect.stringMatching(/^aescbc aescbckey [0-9a-f]{8}$/)],
  })
  write({ identity: {} }, { aescbc })
  expect(read()).toEqual({ ...on, enabled: false })
  writeFileSync(join(cred, 'encryption-config.json'), '{"resources":[')
  expect(read()).toMatchObject({ error: 'encryption-config.json is not valid' })
})
