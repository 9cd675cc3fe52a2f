import { createHash, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { buffer, text } from 'node:stream/consumers'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { openTunnel, type Tunnel } from '../../../src/features/api-access/tunnel.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { skipWaits } from '../../simulator/skip-waits.ts'
import { type StandIn, startStandIn } from './stand-in.ts'

const portOf = (server: Server) => (server.address() as AddressInfo).port
const hash = (data: Buffer) => createHash('sha256').update(data).digest('hex')

/** An echo server on the machine. */
let echo: Server
let service: StandIn
let local: Server
let tunnel: Tunnel
let remotePort = 0

async function openTo(instanceId = 'i-1') {
  const options = { instanceId, port: 6443, reason: 'a test' }
  return await openTunnel({ ...options, ssm: () => service.ssm, log: silentLog })
}

beforeEach(async () => {
  skipWaits()
  echo = createServer((socket) => socket.on('error', () => {}).pipe(socket))
  await once(echo.listen(0, '127.0.0.1'), 'listening')
  remotePort = portOf(echo)
  service = await startStandIn({ port: () => remotePort })
  tunnel = await openTo()
  local = createServer({ pauseOnConnect: true }, (socket) => tunnel.accept(socket))
  await once(local.listen(0, '127.0.0.1'), 'listening')
})

afterEach(async () => {
  await tunnel.close()
  await service.close()
  for (const server of [local, echo]) server.close()
})

const dial = () => connect(portOf(local), '127.0.0.1')

/** Sends data, and reads the same number of bytes back. */
async function echoed(data: Buffer, socket: Socket = dial()): Promise<Buffer> {
  const parts: Buffer[] = []
  let size = 0
  const whole = new Promise<void>((resolve, reject) => {
    socket.on('data', (part) => {
      parts.push(part)
      size += part.length
      if (size >= data.length) resolve()
    })
    socket.on('close', () => reject(new Error(`closed after ${size} bytes`)))
  })
  socket.write(data)
  await whole
  socket.destroy()
  return Buffer.concat(parts)
}

test('requests the port, signs the websocket, and sends the client version', async () => {
  expect(service.calls[0]).toEqual({
    name: 'StartSession',
    input: {
      Target: 'i-1',
      DocumentName: 'AWS-StartPortForwardingSession',
      Reason: 'a test',
      Parameters: { portNumber: ['6443'] },
    },
  })
  const { headers } = service.upgrades[0] ?? { headers: {} }
  expect(headers.authorization).toMatch(
    /^AWS4-HMAC-SHA256 Credential=AKIAX\/\d{8}\/eu-west-1\/ssmmessages\/aws4_request, SignedHeaders=host;x-amz-date;x-amz-security-token, Signature=[0-9a-f]{64}$/,
  )
  expect(headers['x-amz-security-token']).toBe('token')
})

test('fifty connections at once each get their own answer', async () => {
  const sent = Array.from({ length: 50 }, () => randomBytes(5_000))
  const back = await Promise.all(sent.map((data) => echoed(data)))
  expect(back.map(hash)).toEqual(sent.map(hash))
})

/** Reads this many bytes and answers with their digest. `onPart` is called with the number of bytes so far. */
async function digestServer(size: number, onPart: (taken: number) => void): Promise<Server> {
  const server = createServer((socket) => {
    const digest = createHash('sha256')
    let taken = 0
    socket
      .on('error', () => {})
      .on('data', (part) => {
        digest.update(part)
        taken += part.length
        onPart(taken)
        if (taken === size) socket.end(digest.digest('hex'))
      })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return server
}

test.each(['fin', 'rst', 'close'] as const)(
  'nothing is lost when the websocket is cut (%s) while data goes up',
  async (how) => {
    const data = randomBytes(400_000)
    let cuts = 0
    const server = await digestServer(data.length, (taken) => {
      if (taken < (cuts + 1) * 100_000 || cuts === 3) return
      cuts++
      service.cut(how)
    })
    remotePort = portOf(server)
    const socket = dial()
    socket.write(data)
    expect(await text(socket)).toBe(hash(data))
    // It may be cut again while it reconnects.
    const resumed = service.calls.filter(({ name }) => name === 'ResumeSession')
    expect(resumed.length).toBeGreaterThan(0)
    server.close()
  },
)

test('duplicate, early and late messages and lost acknowledgements don’t affect the data', async () => {
  Object.assign(service.faults, { shuffleEvery: 7, loseEvery: 50 })
  const data = randomBytes(100_000)
  expect(hash(await echoed(data))).toBe(hash(data))
})

test('a program that does not read does not block other connections', async () => {
  const lazy = dial()
  lazy.pause()
  const writing = lazy.write(randomBytes(1_000_000))
  expect(writing).toBe(false)
  const data = randomBytes(10_000)
  expect(hash(await echoed(data))).toBe(hash(data))
  lazy.destroy()
})

test('when either side closes a connection, nothing stays open', async () => {
  const socket = dial()
  await echoed(Buffer.from('hello'), socket)
  const other = dial()
  await once(other, 'connect')
  expect(tunnel.connections()).toBeGreaterThan(0)
  const over = buffer(other)
  other.end()
  await over
  while (tunnel.connections()) await new Promise((resolve) => setTimeout(resolve, 10))
  const open = () => new Promise<number>((resolve) => echo.getConnections((_, count) => resolve(count)))
  while (await open()) await new Promise((resolve) => setTimeout(resolve, 10))
})

test('a closed port is a problem of the tunnel', async () => {
  const deleted = createServer()
  await once(deleted.listen(0, '127.0.0.1'), 'listening')
  remotePort = portOf(deleted)
  await new Promise((resolve) => deleted.close(resolve))
  expect(tunnel.problem()).toBeUndefined()
  await once(dial().resume(), 'close')
  expect(tunnel.problem()).toBe('its API server refused a connection')
})

test('if the service ends the session, connections are closed and the reason is reported', async () => {
  const socket = dial()
  await once(socket, 'connect')
  service.endAll('Maximum session time was reached')
  expect(await tunnel.ended).toBe('Maximum session time was reached')
  await once(socket.resume(), 'close')
})

test('a session that timed out has ended', async () => {
  service.faults.timedOut = true
  service.cut('fin')
  expect(await tunnel.ended).toBe('the session timed out')
})

test('after a refused websocket the session is closed, and the error names the permission', async () => {
  service.faults.refuse = 403
  await expect(openTo('i-2')).rejects.toFailWith(
    'websocket-refused',
    /127.0.0.1:\d+ .*403/,
    'ssmmessages:OpenDataChannel',
  )
  expect(service.sessions()).toHaveLength(1)
})

test('errors 500 of StartSession and of the websocket are survived, and leave no session', async () => {
  // More than the SDK's three attempts.
  service.faults.errors = { StartSession: 4, websocket: 2 }
  const other = await openTo('i-2')
  expect(service.sessions()).toEqual([tunnel.sessionId, other.sessionId])
})

test('a connection survives errors 500 while its session is resumed', async () => {
  const socket = dial()
  await once(socket, 'connect')
  service.faults.errors = { ResumeSession: 4, websocket: 2 }
  service.cut('rst')
  const data = randomBytes(50_000)
  expect(hash(await echoed(data, socket))).toBe(hash(data))
  expect(service.faults.errors).toEqual({ ResumeSession: 0, websocket: 0 })
})

test('a session whose opening is cancelled is closed', async () => {
  service.faults.silent = true
  const options = { instanceId: 'i-2', port: 6443, reason: 'a test', ssm: () => service.ssm, log: silentLog }
  await expect(openTunnel({ ...options, signal: AbortSignal.timeout(100) })).rejects.toMatchObject({
    name: 'TimeoutError',
  })
  expect(service.sessions()).toEqual([tunnel.sessionId])
})

test('what a program writes just before it closes its connection is delivered', async () => {
  const data = randomBytes(20_000)
  const sink = createServer()
  await once(sink.listen(0, '127.0.0.1'), 'listening')
  remotePort = portOf(sink)
  dial().end(data)
  const [socket] = await once(sink, 'connection')
  sink.close()
  expect((await buffer(socket)).length).toBe(data.length)
})
