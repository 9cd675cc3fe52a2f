import { once } from 'node:events'
import { createServer, request } from 'node:http'
import { type AddressInfo, createServer as createTcpServer, type Server } from 'node:net'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { tunnelToMachine } from '../../src/machines/tunnel-to-machine.ts'

const proxy = createServer().on(
  'connect',
  tunnelToMachine(() => ({ 'machine.internal': ['127.0.0.1'] })),
)
const machine = createTcpServer((socket) => socket.pipe(socket))
const portOf = (server: Server) => (server.address() as AddressInfo).port

beforeAll(() =>
  Promise.all([proxy, machine].map((server) => once(server.listen(0, '127.0.0.1'), 'listening'))),
)
afterAll(() => {
  for (const server of [proxy, machine]) server.close()
})

const connectTo = (path: string) =>
  request({ host: '127.0.0.1', port: portOf(proxy), method: 'CONNECT', path }).end()

test.each(['127.0.0.1', 'machine.internal'])('the host speaks with %s through the endpoint', async (name) => {
  const [answer, socket] = await once(connectTo(`${name}:${portOf(machine)}`), 'connect')
  expect(answer.statusCode).toBe(200)
  socket.write('hello')
  expect(String((await once(socket, 'data'))[0])).toBe('hello')
  socket.destroy()
})

test('an address that nobody has ends the connection', async () => {
  const [error] = await once(connectTo('127.0.0.1:1'), 'error')
  expect(error).toMatchObject({ code: 'ECONNRESET' })
})
