import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { request } from 'node:http'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { dialRegistry, serveImagePulls } from '../../../src/host/launcher/image-pulls.ts'

const directory = mkdtempSync(join(tmpdir(), 'pulls-'))
const socketPath = join(directory, 'pulls.sock')
const registry = createServer((socket) => socket.pipe(socket))

beforeAll(async () => {
  await once(registry.listen(0, '127.0.0.1'), 'listening')
  await serveImagePulls(socketPath, async (host, port) => {
    if (host !== 'registry.test') return dialRegistry(host, port)
    const socket = connect((registry.address() as AddressInfo).port, '127.0.0.1')
    await once(socket, 'connect')
    return socket
  })
})
afterAll(() => {
  registry.close()
  rmSync(directory, { recursive: true })
})

async function connectTo(path: string) {
  const tunnel = request({ socketPath, method: 'CONNECT', path }).end()
  const [answer, socket] = await once(tunnel, 'connect')
  return { status: answer.statusCode, reason: answer.statusMessage, socket: socket as Socket }
}

test('data is relayed between a machine and a registry', async () => {
  const { status, socket } = await connectTo('registry.test:443')
  expect(status).toBe(200)
  socket.write('hello')
  expect(String((await once(socket, 'data'))[0])).toBe('hello')
  socket.destroy()
})

test.each([
  ['another port than that of registries', 'registry.test.internal:22', /port 443 only/],
  ['nonsense', '%', /Invalid URL/],
])('%s is rejected with the reason, and the next one is served', async (_, target, reason) => {
  expect(await connectTo(target)).toMatchObject({ status: 502, reason: expect.stringMatching(reason) })
  const { status, socket } = await connectTo('registry.test:443')
  expect(status).toBe(200)
  socket.destroy()
})
