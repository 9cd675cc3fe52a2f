import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createServer, type Server } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import * as z from 'zod'
import { logsOf, longestOutage, parseRequestLog } from '../../../../src/actions/verify-ha/report/traffic.ts'
import { awaitReturn, keepRequests, startWatch } from '../../../../src/features/drills/probe-scripts.ts'
import {
  findDrill,
  readWrites,
  startWriter,
  stopWriter,
} from '../../../../src/features/drills/writer-scripts.ts'
import { defineScript, pythonProgram } from '../../../../src/platform/nodes/define-script.ts'
import { runScript } from '../../../actions/verify-ha/checks/run-script.ts'
import { withPythonSetUp } from '../../../platform/nodes/scripts/virtual-clock.ts'
import virtualThreads from './virtual-threads.py'

let home: string
const servers: Server[] = []
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'drill-'))
})
afterEach(() => {
  for (const server of servers.splice(0)) server.close().closeAllConnections()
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

const BALANCER = '127.0.0.78'
const balancer = { dnsName: 'balancer.example', addresses: [BALANCER] }
const PLACES = { api: [6443, '127.0.0.1'], etcd: [2382, '127.0.0.1'], balancer: [6443, BALANCER] }

interface Call {
  place: string
  method: string
  url: string
  /** Counts the connections to a place, from 1. */
  connection: number
  /** Virtual time. */
  seconds: number
  body: { data?: Record<string, string | null>; metadata?: object }
}

/** An API, its etcd and a load balancer. @param fault a status, a body, `slow` or `hangs` instead of the usual answer */
async function serve(fault: (call: Call) => unknown = () => undefined) {
  const credentials = createCredentials()
  const calls: Call[] = []
  const connections = { api: 0, etcd: 0, balancer: 0 }
  const maps: Record<string, Record<string, string>> = {}
  const apply = ({ url, body }: Call) => {
    const entries = Object.entries({ ...maps[url], ...body.data })
    maps[url] = Object.fromEntries(entries.filter(([, value]) => value !== null))
    return { metadata: { uid: 'own' }, data: maps[url], leader: '7' }
  }
  const respond = (response, call: Call) => {
    const answer = fault(call)
    if (typeof answer === 'string') response.setHeader(`X-${answer}`, 'yes')
    if (typeof answer === 'number' && answer) response.writeHead(answer).end('{"message":"leader\\nchanged"}')
    else response.end(JSON.stringify(answer && answer !== 'slow' ? answer : apply(call)))
  }
  for (const [place, address] of Object.entries(PLACES)) {
    const server = createServer({ ...credentials, keepAliveTimeout: 0 }, async (request, response) => {
      const { method, url, headers } = request
      const body = Number(headers['content-length']) ? await json(request) : {}
      const call = {
        place,
        method,
        url,
        body,
        connection: request.socket.number,
        seconds: Number(headers['x-seconds']),
      }
      calls.push(call)
      respond(response, call)
    })
    server.on('secureConnection', (socket) => Object.assign(socket, { number: connections[place] }))
    servers.push(server.on('connection', () => connections[place]++))
    await once(server.listen(...address), 'listening')
  }
  return { calls, connections, maps }
}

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

/** Runs a script to its end, which comes after about so many virtual seconds. @returns its log */
async function runFor(seconds: number, script, source = 'drill', graceSeconds = 0) {
  const settings = { ...script.settings, KEEP: String(seconds), GRACE: String(graceSeconds) }
  const date = Math.floor(Date.now() / 1000)
  const setUp = `${virtualThreads}\nepoch = ${date}`
  const programs = { kubectl: kubectl(), date: `echo ${date}` }
  await runScript(withPythonSetUp({ ...script, settings }, setUp), programs, home)
  return readFileSync(join(home, 'own', source, 'requests'), 'utf8')
}

const drill = startWriter({ run: 'one', holder, balancer })
const upgrade = startWriter({ run: 'one', holder: { ...holder, change: 'upgrade' }, balancer })
const numberOf = ({ body }: Call) => Number(Object.keys(body.data ?? {}).find((key) => body.data[key] === ''))

test('a drill blocks other drills until its own run stops it', async () => {
  createCredentials()
  const start = async (run: string) => {
    const script = startWriter({ run, holder, address: BALANCER })
    const settings = { ...script.settings, KEEP: '600', STALE: '600' }
    return (await runScript({ ...script, settings }, { kubectl: kubectl() }, home)).answer.state
  }
  try {
    expect([await start('one'), await start('one'), await start('two')]).toEqual([
      'started',
      'running',
      'busy',
    ])
    expect(await find()).toMatchObject({ run: 'one', holder, stopped: false })
    await runScript(stopWriter('two', 0), {}, home)
    expect(await summaryOf(0)).toMatchObject({ running: true })
    await runScript(stopWriter('one', 600), {}, home)
    expect(existsSync(join(home, 'map'))).toBe(false)
    // The same run may start its next drill.
    expect(await find()).toMatchObject({ run: 'one', holder, stopped: true })
    expect(await summaryOf(0)).toMatchObject({ running: false })
  } finally {
    await runScript(stopWriter('one', 0), {}, home)
  }
  expect(await find()).toMatchObject({ run: '' })
})

test('while all is well, a drill opens one connection in two seconds', async () => {
  const { calls, connections } = await serve()
  await runFor(9, drill)
  expect(connections).toEqual({ api: 1, etcd: 1, balancer: 1 + 5 })
  expect(calls.filter(({ method }) => method === 'PATCH')).toHaveLength(50)
  expect(calls.some(({ url }) => url.endsWith('leases/kube-scheduler'))).toBe(true)
})

test.each([
  [1.01, 2.99],
  [1.19, 3.01],
  [1.1, 1.45],
])('an outage from %f to %f s is never understated, and overstated by at most 0.3 s', async (from, until) => {
  await serve(({ seconds }) => seconds > from && seconds < until && 500)
  await runFor(3, drill)
  const writes = await summaryOf(0)
  for (const { longestGapMs } of [writes, writes.reads, writes.balancer]) {
    expect(longestGapMs).toBeGreaterThanOrEqual((until - from) * 1000)
    expect(longestGapMs).toBeLessThanOrEqual((until - from + 0.3) * 1000)
  }
})

test.each([
  [1.3, 1.65],
  [12.01, 13.99],
  [12.25, 14.01],
  [12.49, 13.09],
])('an outage from %f to %f s is measured to within 0.3 s', async (from, until) => {
  await serve(({ seconds }) => seconds > from && seconds < until && 500)
  const logs = [parseRequestLog('a', await runFor(Math.ceil(until), drill))]
  const gaps = ['read', 'balancer'].map((kind) => longestOutage(logsOf({ logs }, kind)[0]))
  for (const ms of [(await summaryOf(0)).longestGapMs, ...gaps])
    expect(Math.abs(ms - (until - from) * 1000)).toBeLessThanOrEqual(300)
})

test('in quiet times, a drill asks the load balancer twice a second', async () => {
  const { calls } = await serve()
  await runFor(14, drill)
  expect(
    calls.filter(({ place, seconds }) => place === 'balancer' && seconds >= 10 && seconds < 14),
  ).toHaveLength(8)
})

test('an election is measured to within 0.3 s', async () => {
  await serve(({ place, seconds }) => {
    if (place === 'etcd') return seconds > 5.1 ? { leader: '8' } : seconds > 4 && {}
    return seconds > 1.1 && seconds <= 5.1 && 'hangs'
  })
  await runFor(6, drill)
  expect(Math.abs((await summaryOf(0)).electionMs - 4_000)).toBeLessThanOrEqual(300)
})

test('an open connection does not hide that the load balancer fails all new clients', async () => {
  await serve(
    ({ place, connection, seconds }) => place === 'balancer' && connection > 2 && seconds < 6 && 500,
  )
  await runFor(7, drill)
  expect((await summaryOf(0)).balancer.longestGapMs).toBeGreaterThan(4_000)
})

test('while one of three servers behind the load balancer hangs, a drill opens at most two connections a second', async () => {
  const { connections } = await serve(
    ({ place, connection }) => place === 'balancer' && connection % 3 === 0 && 'hangs',
  )
  await runFor(20, drill)
  expect((await summaryOf(0)).balancer.refused).toBeGreaterThan(2)
  expect(connections.balancer).toBeLessThanOrEqual(40)
})

test('a server whose own API hangs is no outage while the load balancer passes writes on', async () => {
  await serve(({ place, seconds }) => place === 'api' && seconds > 1 && 'hangs')
  await runFor(4, drill)
  const writes = await summaryOf(0)
  expect(writes.refused).toBeGreaterThan(0)
  expect(writes.accepted).toBeGreaterThan(15)
  expect(writes.longestGapMs).toBeLessThan(1_000)
})

test('an API that is merely slow gets no more requests than a fast one', async () => {
  const { calls } = await serve(() => 'slow')
  await runFor(10, drill)
  const late = calls.filter(({ place, seconds }) => place === 'balancer' && seconds >= 5 && seconds < 10)
  expect(late.map(({ method }) => method)).toEqual(Array(25).fill('GET'))
})

test('a returning server is awaited until its API is ready, and then its node', async () => {
  const answers = { '/readyz': 500 }
  await serve(({ url }) => answers[url])
  const script = awaitReturn([{ name: 'a', role: 'server', privateIp: BALANCER }])
  const missing = async () =>
    (await runScript({ ...script, settings: { ...script.settings, WITHIN: '0' } }, {}, home)).answer.missing
  expect(await missing()).toBe(`the API at ${BALANCER} is not ready`)
  answers['/readyz'] = 200
  expect(await missing()).toBe('a is not Ready')
  answers['/api/v1/nodes/a'] = { status: { conditions: [{ type: 'Ready', status: 'True' }] } }
  expect(await missing()).toBe('')
})

test('threads load the certificates once, and again after they were replaced', async () => {
  createCredentials()
  const body = pythonProgram(`from concurrent.futures import ThreadPoolExecutor
from lib import node, web
contexts = set(ThreadPoolExecutor(8).map(web.tls_context, [web.ADMINISTRATOR] * 8))
file = node.DATA / 'server/tls/client-admin.crt'
file.write_bytes(file.read_bytes())
node.answer({'loads': len(contexts), 'isStale': web.tls_context(web.ADMINISTRATOR) in contexts})`)
  const { answer } = await runScript(defineScript({ name: 'tls', body, answer: z.unknown() }), {}, home)
  expect(answer).toEqual({ loads: 1, isStale: false })
})

test('one command keeps the requests going that still run, and no others', async () => {
  const until = (source) => join(home, 'own', source, 'until')
  for (const source of ['drill', 'probe']) {
    mkdirSync(join(home, 'own', source), { recursive: true })
    writeFileSync(until(source), '1000')
  }
  writeFileSync(join(home, 'own/probe/pid'), String(process.pid))
  await runScript(keepRequests(), {}, home)
  expect(readFileSync(until('drill'), 'utf8')).toBe('1000')
  expect(Number(readFileSync(until('probe'), 'utf8'))).toBeGreaterThan(1000)
})

test('of numbered writes, only the one that was accepted and then forgotten is lost', async () => {
  const { maps } = await serve((call) => {
    delete maps[call.url]?.['63']
    return numberOf(call) === 62 && 500
  })
  const log = await runFor(14, startWriter({ run: 'one', holder }))
  expect(log.match(/write lost.*/g)).toEqual(['write lost 0 63'])
  expect(Object.values(maps).filter((data) => '1' in data)).toEqual([])
})

test.each([
  ['deletes its own ConfigMap', 'own', true],
  ['leaves the ConfigMap of another drill', 'other', false],
])('a writer that nobody stops, as after a cancel, %s', async (_, uid, deletes) => {
  const { calls } = await serve(({ seconds }) => seconds && { metadata: { uid } })
  await runFor(1, drill)
  expect(calls.some(({ method }) => method === 'DELETE')).toBe(deletes)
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

test('a server is not watched if its etcd fails at the start', async () => {
  await serve(({ place }) => place === 'etcd' && 503)
  await expect(runFor(1, startWatch(), 'watch')).rejects.toThrow(/^its etcd does not answer/)
})

test('a server logs when its own API hangs and when its etcd refuses', async () => {
  await serve(({ place, seconds }) => seconds > 1 && (place === 'api' ? 'hangs' : 503))
  expect(await runFor(5, startWatch(), 'watch')).toMatch(/etcd ok.*api ok.*etcd no.*api no 3000/s)
})

test('the requests of a change go on for a while without news of its run', async () => {
  const { calls } = await serve()
  await runFor(1, startWatch(true), 'watch', 5)
  expect(Math.max(...calls.map(({ seconds }) => seconds))).toBeGreaterThan(5)
})

test('a server watches itself over open connections', async () => {
  const { connections } = await serve()
  await runFor(5, startWatch(), 'watch')
  expect(connections).toMatchObject({ api: 1, etcd: 1 })
})

test('writes of a change that may overlap go to different ConfigMaps, which the first one owns', async () => {
  const { calls } = await serve()
  await runFor(2, upgrade)
  expect(new Set(calls.filter(numberOf).map(({ url }) => url)).size).toBe(15)
  const created = calls.filter(({ method }) => method === 'POST')
  expect(new Set(created.map(({ body }) => body.metadata.ownerReferences[0].uid))).toEqual(new Set(['own']))
})

test('the log of a change says what became of each write that went wrong', async () => {
  await serve((call) => ({ 1: call.body, 2: 500, 3: 'hangs' })[numberOf(call)])
  const log = await runFor(4, upgrade)
  expect(log).toContain('write lost 0 1\n')
  expect(log).toContain(' 2 to 127.0.0.78 status 500: leader changed\n')
  expect(log).toContain(' 3 to 127.0.0.78 response: timed out\n')
})
