import { connect, type Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { afterEach, expect, test } from '@jest/globals'
import { forwardPort } from '../../../src/features/api-access/forward-port.ts'
import { createSessionPool } from '../../../src/features/api-access/session-pool.ts'
import type { Tunnel } from '../../../src/features/api-access/tunnel.ts'
import type { NodeAddress } from '../../../src/platform/nodes/node-runner.ts'
import { createLog, formatEntry } from '../../../src/runtime/log.ts'
import { skipWaits } from '../../simulator/skip-waits.ts'

const closing: (() => void)[] = []
afterEach(() => {
  for (const close of closing.splice(0)) close()
})

/** A machine whose tunnel answers each connection with the machine's name, or keeps it open. */
interface Machine extends NodeAddress {
  problem?: string
  keeps?: boolean
  refusal?: Error
  opened: number
  /** The number of the session of each connection. */
  used: number[]
  sends?: Buffer
  closed: number
  end(reason: string): void
}

const machine = (name: string): Machine => ({
  instanceId: `i-${name}`,
  name,
  opened: 0,
  used: [],
  closed: 0,
  end: () => {},
})

function tunnelTo(target: Machine): Tunnel {
  if (target.refusal) throw target.refusal
  const number = ++target.opened
  const sockets = new Set<Socket>()
  return {
    sessionId: `session-${target.name}-${target.opened}`,
    accept(socket) {
      sockets.add(socket.on('error', () => {}).on('close', () => sockets.delete(socket)))
      target.used.push(number)
      socket.resume().write(target.sends ?? target.name)
      if (!target.keeps) socket.end()
    },
    connections: () => sockets.size,
    problem: () => target.problem,
    ended: new Promise((resolve) => {
      target.end = resolve
    }),
    async close() {
      target.closed++
      for (const socket of sockets) socket.destroy()
    },
  }
}

async function forwarded(...targets: Machine[]) {
  skipWaits()
  const time = { now: 1e6 }
  const lines: string[] = []
  const log = createLog({ write: (entry) => lines.push(formatEntry(entry)), mask: () => {} }, Date.now)
  const ways = createSessionPool({
    targets: async () => targets,
    open: async (target) => tunnelTo(target),
    log,
    now: () => time.now,
  })
  const failures = await ways.connect()
  const over = new AbortController()
  const { port, close } = await forwardPort(ways, { log, signal: over.signal })
  closing.push(close, () => over.abort())
  return {
    ways,
    time,
    lines,
    failures,
    ask: () => text(connect(port, '127.0.0.1')),
    dial() {
      const socket = connect(port, '127.0.0.1')
      closing.push(() => socket.destroy())
      return socket
    },
  }
}

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await new Promise((resolve) => setTimeout(resolve, 10))
}

test('connections use the first server that answers', async () => {
  const [one, two] = [machine('one'), machine('two')]
  one.refusal = new Error('i-one is not connected')
  const { ask, lines } = await forwarded(one, two)
  expect(await ask()).toBe('two')
  expect(lines.join('\n')).toMatch(/one: Error: i-one is not connected.*\n.*new connections use two/)
})

test('a server with a problem keeps its connections, and new ones wait for the next server', async () => {
  const [one, two] = [machine('one'), machine('two')]
  one.keeps = true
  const { ask, dial } = await forwarded(one, two)
  const kept = dial()
  await new Promise((resolve) => kept.once('data', resolve))
  one.problem = 'it does not answer'
  expect(await ask()).toBe('two')
  expect([kept.destroyed, one.closed]).toEqual([false, 0])
  kept.destroy()
  await until(() => one.closed === 1)
  expect(two.closed).toBe(0)
})

test('after the end of a session the next server uses the same port', async () => {
  const [one, two] = [machine('one'), machine('two')]
  const { ask } = await forwarded(one, two)
  expect(await ask()).toBe('one')
  one.refusal = new Error('it is gone')
  one.end('Maximum session time was reached')
  await until(() => one.closed === 1)
  expect(await ask()).toBe('two')
})

test('without a running server there is an error', async () => {
  const { failures } = await forwarded()
  expect(failures).toMatchObject([{ code: 'no-running-server' }])
})

const keeping = (): Machine => ({ ...machine('one'), keeps: true })

test('connections one after another need only one session', async () => {
  const one = keeping()
  const { dial, time } = await forwarded(one)
  // The earlier ones are quiet, like a watch.
  for (const count of [1, 2, 3]) {
    dial()
    await until(() => one.used.length === count)
    time.now += 2_000
  }
  expect(one.opened).toBe(1)
})

test('connections at once are spread over eight sessions, of which seven are closed when idle', async () => {
  const one = keeping()
  const { dial, time, lines } = await forwarded(one)
  const sockets = Array.from({ length: 16 }, () => dial().resume())
  await until(() => one.used.length === 16)
  expect(one.used.toSorted((a, b) => a - b)).toEqual([1, 1, 2, 2, 3, 3, 4, 4, 5, 5, 6, 6, 7, 7, 8, 8])
  for (const socket of sockets) socket.destroy()
  await until(() => {
    time.now += 61_000
    return one.closed === 7
  })
  expect([one.opened, lines.length]).toEqual([8, 1])
})

test('during a download a spare session is ready for the next request', async () => {
  const one = { ...keeping(), sends: Buffer.alloc(100_000) }
  const { dial } = await forwarded(one)
  dial().resume()
  await until(() => one.opened === 2)
  dial().resume()
  await until(() => one.used.length === 2)
  expect(one.used).toEqual([1, 2])
})

test('if AWS refuses more sessions, connections share one', async () => {
  const one = keeping()
  const { dial, lines } = await forwarded(one)
  one.refusal = new Error('too many sessions')
  for (const _ of [1, 2, 3]) dial()
  await until(() => one.used.length === 3)
  expect(one.used).toEqual([1, 1, 1])
  expect(lines.slice(1)).toEqual([expect.stringContaining('too many sessions')])
})

test('closing also closes the sessions that are being opened', async () => {
  const one = keeping()
  const { ways } = await forwarded(one)
  ways.grow(3, () => {})
  await ways.close()
  expect([one.opened, one.closed]).toEqual([4, 4])
})
