import { execFileSync, spawn } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createServer, type RequestListener, type Server } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { keepRequests, startWatch } from '../../../../src/verify/drills/probe-scripts.ts'
import {
  findDrill,
  readWrites,
  startWriter,
  stopWriter,
} from '../../../../src/verify/drills/writer-scripts.ts'
import { runScript } from '../../checks/run-script.ts'

let home: string
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'drill-'))
})
afterEach(() => {
  rmSync(home, { recursive: true, force: true })
})

/** The log of the writer: one request per line, times in ms. */
const noted = (lines: string) => {
  mkdirSync(join(home, 'own/drill'), { recursive: true })
  writeFileSync(join(home, 'own/drill/requests'), lines)
}
const summaryOf = async (since: number) => (await runScript(readWrites(since), {}, home)).answer

test('the longest gap is the one between accepted requests of one kind', async () => {
  noted(
    '1000 write ok\n1100 write ok\n2000 read ok\n4100 write no\n7100 write no\n7300 write ok\n7400 write ok\n',
  )
  expect(await summaryOf(1050)).toMatchObject({
    running: false,
    accepted: 3,
    refused: 2,
    longestGapMs: 6200,
    reads: { accepted: 1, refused: 0, longestGapMs: 0 },
    electionMs: null,
    leases: [],
  })
})

test('earlier writes don’t count, but a gap that spans the beginning does', async () => {
  noted('1000 write ok\n9000 write ok\n9100 write ok\n15000 write ok\n')
  expect(await summaryOf(9_050)).toMatchObject({ accepted: 2, longestGapMs: 5900 })
  expect(await summaryOf(20_000)).toMatchObject({ accepted: 0, longestGapMs: 0 })
})

test('without writes there is no gap', async () => {
  expect(await summaryOf(0)).toMatchObject({ accepted: 0, longestGapMs: 0, sinceLastMs: 0 })
})

test.each([
  ['noticed', '1900 leader -\n'],
  ['too short to be noticed', ''],
])(
  'an election lasts from the last write until there is a leader; time without one: %s',
  async (_, without) => {
    noted(
      `900 leader 7\n1000 write ok\n${without}7000 leader 8\n7010 write ok\n8000 lease kube-scheduler 16200\n`,
    )
    expect(await summaryOf(950)).toMatchObject({
      electionMs: 6000,
      leases: [{ name: 'kube-scheduler', idleMs: 16_200 }],
    })
    expect(await summaryOf(9000)).toMatchObject({ electionMs: null, leases: [] })
  },
)

/** A server with its own certificate, and the files of RKE2 that the writer reads. */
function createCredentials() {
  const etcd = join(home, 'rke2/server/tls/etcd')
  mkdirSync(etcd, { recursive: true })
  const [cert, key] = [join(etcd, 'client.crt'), join(etcd, 'client.key')]
  const names = 'subjectAltName=IP:127.0.0.1,IP:127.0.0.78,DNS:balancer.example'
  execFileSync('sh', [
    '-c',
    `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=rke2 -addext ${names} -keyout ${key} -out ${cert} 2>/dev/null; cp ${cert} ${etcd}/server-ca.crt`,
  ])
  for (const [from, name] of [
    [cert, 'server-ca.crt'],
    [cert, 'client-admin.crt'],
    [key, 'client-admin.key'],
  ])
    copyFileSync(from, join(etcd, '..', name))
  return { cert: readFileSync(cert), key: readFileSync(key), ca: readFileSync(cert), requestCert: true }
}

const listen = (server: Server, port: number, address: string) =>
  new Promise<void>((resolve) => server.listen(port, address, resolve))

/** One ConfigMap, which can be created once. */
const kubectl = () => `map=${home}/map
case "$*" in
  *' get '*) cat "$map" 2>/dev/null || true ;;
  *dry-run*) echo '{}' ;;
  *' create -f -')
    cat >/dev/null
    if [ -e "$map" ]; then echo 'Error from server (AlreadyExists): …' >&2; exit 1; fi
    date +%s >"$map" ;;
  *' delete '*) rm -f "$map" ;;
esac`

const holder = { by: 'https://github.example/acme/shop/actions/runs/7', process: 'b/1/2/3' }
const find = async () => (await runScript(findDrill(), {}, home)).answer

const PATIENCE_MS = 60_000

/** On a busy machine the usual timeouts would let no request through. */
const patient = (script) => ({ ...script, settings: { ...script.settings, REQUEST_TIMEOUT: '20' } })

/** The first correct answer, or the last one within {@link PATIENCE_MS}. */
async function eventually<T>(ask: () => Promise<T>, isRight: (answer: T) => boolean): Promise<T> {
  const deadline = Date.now() + PATIENCE_MS
  for (;;) {
    const answer = await ask()
    if (isRight(answer) || Date.now() > deadline) return answer
    await new Promise((resolve) => setTimeout(resolve, 50))
  }
}

test('a drill writes and reads with the admin’s certificate until it is stopped, and blocks other drills', async () => {
  const credentials = createCredentials()
  let isUp = true
  const requests = new Set<string>()
  const answer: RequestListener = ({ method, url = '' }, response) => {
    requests.add(`${method} ${url.split('/').slice(-2).join('/')}`)
    response.writeHead(isUp ? 200 : 500).end('{"leader":"7"}')
  }
  const api = createServer(credentials, answer)
  const etcd = createServer(credentials, answer)
  await Promise.all([listen(api, 6443, '127.0.0.78'), listen(etcd, 2382, '127.0.0.1')])
  const balancer = { dnsName: 'balancer.example', addresses: ['127.0.0.78'] }
  const start = async (run: string) =>
    (
      await runScript(
        patient(startWriter({ run, holder, address: '127.0.0.78', balancer })),
        { kubectl: kubectl() },
        home,
      )
    ).answer.state
  try {
    expect(await start('one')).toBe('started')
    expect(await start('one')).toBe('running')
    expect(await start('two')).toBe('busy')
    const well = await eventually(
      () => summaryOf(0),
      ({ accepted, reads, balancer: through }) => accepted > 1 && reads.accepted > 1 && through.accepted > 1,
    )
    expect(well.running).toBe(true)
    for (const { accepted } of [well, well.reads, well.balancer]) expect(accepted).toBeGreaterThan(1)
    expect([...requests]).toEqual(
      expect.arrayContaining([
        'PATCH configmaps/rke2-action-drill',
        'GET configmaps/rke2-action-drill',
        'GET leases/kube-scheduler',
        'POST maintenance/status',
      ]),
    )
    const found = await find()
    expect(found).toMatchObject({ run: 'one', holder, stopped: false })
    expect(found.until).toBeGreaterThan(found.now)
    isUp = false
    const badly = await eventually(
      () => summaryOf(0),
      ({ refused }) => refused > well.refused + 1,
    )
    expect(badly.running).toBe(true)
    expect(badly.refused).toBeGreaterThan(well.refused + 1)
    await runScript(stopWriter('two', 0), {}, home)
    expect(await summaryOf(0)).toMatchObject({ running: true })
    await runScript(stopWriter('one', 40), {}, home)
    expect(existsSync(join(home, 'map'))).toBe(false)
    // The same run may start its next drill.
    expect(await find()).toMatchObject({ run: 'one', holder, stopped: true })
    expect(
      await eventually(
        () => summaryOf(0),
        ({ running }) => !running,
      ),
    ).toMatchObject({ running: false })
    await runScript(stopWriter('one', 0), {}, home)
    expect(await find()).toMatchObject({ run: '' })
  } finally {
    await runScript(stopWriter('one', 0), {}, home)
    for (const server of [api, etcd]) server.close()
  }
})

test('a server whose own API hangs is no outage while the load balancer passes writes on', async () => {
  const credentials = createCredentials()
  // At the address of the writer's own server, nobody answers.
  const api = createServer(credentials, (_, response) => response.end('{"data":{}}'))
  await listen(api, 6443, '127.0.0.78')
  const balancer = { dnsName: 'balancer.example', addresses: ['127.0.0.78'] }
  const script = startWriter({ run: 'one', holder, address: '127.0.0.79', balancer })
  try {
    await runScript(script, { kubectl: kubectl() }, home)
    const writes = await eventually(
      () => summaryOf(0),
      ({ accepted, refused }) => accepted > 3 && refused > 3,
    )
    expect(writes.accepted).toBeGreaterThan(3)
    expect(writes.refused).toBeGreaterThan(3)
  } finally {
    await runScript(stopWriter('one', 0), {}, home)
    api.close()
  }
})

test('of numbered writes, only the one that was accepted and then forgotten is lost', async () => {
  // As after many writes.
  const data = new Map(Array.from({ length: 60 }, (_, at) => [String(at + 1), '']))
  const api = createServer(createCredentials(), async (request, response) => {
    const patch = request.method === 'PATCH' ? (await json(request)).data : {}
    if ('62' in patch) return response.writeHead(500).end()
    for (const [key, value] of Object.entries(patch)) value === null ? data.delete(key) : data.set(key, value)
    response.end(JSON.stringify({ data: Object.fromEntries(data) }))
    data.delete('63')
  })
  await listen(api, 6443, '127.0.0.78')
  const balancer = { dnsName: '', addresses: ['127.0.0.78'] }
  const script = startWriter({
    run: 'one',
    holder: { ...holder, change: 'upgrade' },
    address: '127.0.0.78',
    balancer,
  })
  const body = script.body
    .replace('count(1)', 'count(61)')
    .replace('BALANCER_SECONDS = 3', 'BALANCER_SECONDS = 60')
  try {
    await runScript({ ...patient(script), body }, { kubectl: kubectl() }, home)
    const log = await eventually(
      async () => readFileSync(join(home, 'own/drill/requests'), 'utf8'),
      (text) => text.includes(' 68 to ') && text.includes('lost'),
    )
    expect(log.match(/write lost.*/g)).toEqual(['write lost 0 63'])
    expect(data.has('1')).toBe(false)
  } finally {
    await runScript(stopWriter('one', 0), { kubectl: kubectl() }, home)
    api.close()
  }
})

test('a writer that nobody stops, as after a cancel, deletes its ConfigMap, but not that of another drill', async () => {
  const credentials = createCredentials()
  const requests: string[] = []
  let uids = ['own']
  const api = createServer(credentials, ({ method = '' }, response) => {
    requests.push(method)
    const uid = method === 'GET' && uids.length > 1 ? uids.shift() : uids[0]
    response.end(JSON.stringify({ metadata: { uid } }))
  })
  await listen(api, 6443, '127.0.0.78')
  const { settings, ...script } = patient(startWriter({ run: 'one', holder, address: '127.0.0.78' }))
  const run = async () => {
    // It is over at once.
    await runScript({ ...script, settings: { ...settings, KEEP: '-1' } }, { kubectl: kubectl() }, home)
    const pid = readFileSync(join(home, 'own/drill/pid'), 'utf8')
    await eventually(
      // A zombie has no directory, and the host's init may be slow to reap it.
      async () => existsSync(`/proc/${pid}/cwd`),
      (isRunning) => !isRunning,
    )
    for (const name of ['map', 'own/drill']) rmSync(join(home, name), { recursive: true })
    return requests.splice(0).includes('DELETE')
  }
  try {
    expect(await run()).toBe(true)
    uids = ['own', 'other']
    expect(await run()).toBe(false)
  } finally {
    api.close()
  }
})

test('the writer of a killed run is replaced', async () => {
  createCredentials()
  writeFileSync(join(home, 'map'), String(Math.floor(Date.now() / 1000) - 40))
  const { answer } = await runScript(
    startWriter({ run: 'next', holder, address: '127.0.0.78' }),
    { kubectl: kubectl() },
    home,
  )
  await runScript(stopWriter('next', 0), {}, home)
  expect(answer.state).toBe('started')
})

test('a program that has got the number of an old writer is not ended', async () => {
  const other = spawn('sleep', ['60'], { detached: true })
  try {
    noted('')
    const file = (name: string, text: string) => writeFileSync(join(home, 'own/drill', name), text)
    file('run', 'old')
    file('until', '1000')
    file('pid', String(other.pid))
    expect(await find()).toMatchObject({ run: 'old', holder: null, until: 1000 })
    await runScript(stopWriter('old', 0), { kubectl: kubectl() }, home)
    expect(await find()).toMatchObject({ run: '' })
    expect(other.exitCode ?? other.signalCode).toBeNull()
    expect(() => process.kill(other.pid ?? 0, 0)).not.toThrow()
  } finally {
    other.kill('SIGKILL')
  }
})

test('a server logs when its own API hangs and when its etcd refuses, and is not watched if they fail at the start', async () => {
  const credentials = createCredentials()
  const state = { hangs: false, status: 503 }
  const api = createServer(credentials, (_, response) => state.hangs || response.end('{"kind":"Namespace"}'))
  const etcd = createServer(credentials, (_, response) => response.writeHead(state.status).end('{}'))
  await Promise.all([listen(api, 6443, '127.0.0.1'), listen(etcd, 2382, '127.0.0.1')])
  const logged = (line: string) =>
    eventually(
      async () => readFileSync(join(home, 'own/watch/requests'), 'utf8'),
      (text) => text.includes(line),
    )
  try {
    await expect(runScript(startWatch(), {}, home)).rejects.toThrow(/^its etcd does not answer/)
    state.status = 200
    await runScript(startWatch(), {}, home)
    expect(await logged('api ok')).toMatch(/etcd ok \d+\n\d+ api ok/)
    state.hangs = true
    expect(await logged('api no')).toMatch(/api no \d{4}/)
    state.status = 503
    expect(await logged('etcd no')).toContain('etcd no')
  } finally {
    await runScript(keepRequests('watch', 0), {}, home)
    api.closeAllConnections()
    for (const server of [api, etcd]) server.close()
  }
  expect(existsSync(join(home, 'own/watch'))).toBe(false)
})

test('writes of a change that overlap go to different ConfigMaps, and a failed one has its cause', async () => {
  const patched = new Map<number, string>()
  const owners = new Set<string>()
  const api = createServer(createCredentials(), async (request, response) => {
    const body = request.method === 'GET' ? {} : await json(request)
    if (request.method === 'POST') owners.add(body.metadata.ownerReferences[0].uid)
    if (request.method !== 'PATCH')
      return response.writeHead(request.method === 'POST' ? 201 : 200).end('{"metadata":{"uid":"own"}}')
    patched.set(Number(Object.keys(body.data)[0]), request.url)
    if ('2' in body.data) response.writeHead(500).end('{"message":"etcdserver:\\nleader changed"}')
    else if (!('3' in body.data)) response.end(JSON.stringify(body))
  })
  await listen(api, 6443, '127.0.0.78')
  const balancer = { dnsName: '', addresses: ['127.0.0.78'] }
  const script = startWriter({
    run: 'one',
    holder: { ...holder, change: 'upgrade' },
    address: '127.0.0.78',
    balancer,
  })
  try {
    await runScript(patient(script), { kubectl: kubectl() }, home)
    const log = await eventually(
      async () => readFileSync(join(home, 'own/drill/requests'), 'utf8'),
      (text) => text.includes(' 3 to ') && text.includes(' 20 to '),
    )
    const first = [...patched].filter(([number]) => number <= 15).map(([, url]) => url)
    expect(new Set(first).size).toBe(first.length)
    expect([...owners]).toEqual(['own'])
    expect(log).toContain(' 2 to 127.0.0.78 status 500: etcdserver: leader changed\n')
    expect(log).toMatch(/ 3 to 127.0.0.78 response: .*timed out/)
    // This API forgets every write.
    expect(log).toContain('write lost 0 1\n')
  } finally {
    await runScript(stopWriter('one', 0), { kubectl: kubectl() }, home)
    api.close()
  }
})
