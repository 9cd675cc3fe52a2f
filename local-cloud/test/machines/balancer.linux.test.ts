import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test } from '@jest/globals'
import { type BalancerSocket, createBalancers } from '../../src/machines/balancer.ts'

const directory = mkdtempSync(join(tmpdir(), 'balancer-'))
const ends: (() => unknown)[] = []
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end()
  rmSync(directory, { recursive: true, force: true })
})

/** A target that does this with each connection. */
async function startTarget(accept: (socket: Socket) => void): Promise<{ address: string; port: number }> {
  const server: Server = createServer(accept).listen(0, '127.0.0.1')
  await once(server, 'listening')
  ends.push(() => server.close())
  return { address: '127.0.0.1', port: (server.address() as AddressInfo).port }
}

/** A balancer on one target, and its socket on the host. */
async function startBalancer(target: { address: string; port: number }) {
  let sockets: BalancerSocket[] = []
  const nothing = () => Promise.resolve()
  const balancers = createBalancers({
    directory,
    claimAddress: nothing,
    releaseAddress: nothing,
    onBalancerSockets: (some) => {
      sockets = some
    },
  })
  const set = (targets: { address: string; port: number }[], draining: typeof targets = []) =>
    balancers.set([{ addresses: ['127.0.0.9'], port: 6443, targets, draining, preserveClientIp: false }])
  await set([target])
  ends.push(() => balancers.set([]))
  return { balancers, set, hostSocket: sockets[0]?.socket ?? '' }
}

// An uncaught TypeError would end this process, as it would the cloud.
test('a target that resets a connection through the host’s socket ends that connection, and nothing else', async () => {
  const { hostSocket } = await startBalancer(
    await startTarget((socket) => void socket.once('data', () => socket.resetAndDestroy())),
  )
  for (let round = 0; round < 2; round++) {
    const client = connect(hostSocket)
    client.on('error', () => undefined)
    client.write('hello')
    await once(client, 'close')
    expect(client.destroyed).toBe(true)
  }
})

test.each([
  ['its target is taken out', (set: (targets: []) => Promise<void>) => set([])],
  ['the balancer goes', (_: unknown, all: { set: (none: []) => Promise<void> }) => all.set([])],
])('an open connection through the host’s socket ends when %s', async (_, end) => {
  const accepted: Socket[] = []
  const { balancers, set, hostSocket } = await startBalancer(
    await startTarget((socket) => accepted.push(socket)),
  )
  const client = connect(hostSocket)
  client.on('error', () => undefined)
  const closed = once(client, 'close')
  while (!accepted.length) await new Promise((resolve) => setTimeout(resolve, 10))
  await end(set, balancers)
  await closed
  expect(client.destroyed).toBe(true)
})

test('an open connection outlives the registration of its target', async () => {
  const target = await startTarget((socket) => socket.on('error', () => undefined).pipe(socket))
  const { set, hostSocket } = await startBalancer(target)
  const client = connect(hostSocket)
  ends.push(() => client.destroy())
  const echo = async (text: string) => {
    client.write(text)
    return String(await once(client, 'data'))
  }
  await echo('before')
  await set([], [target])
  await set([])
  expect(await echo('after')).toBe('after')
})
