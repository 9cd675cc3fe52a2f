import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server } from 'node:http'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { pipeline } from 'node:stream'
import { SSMClient } from '@aws-sdk/client-ssm'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { WebSocketServer } from 'ws'
import { mayConnectLater } from '../../../src/features/api-access/explain-session-error.ts'
import { openWebSocket } from '../../../src/features/api-access/open-websocket.ts'
import { saveEnv } from '../../save-env.mjs'

const portOf = (server: Server) => (server.address() as AddressInfo).port
const restoreEnv = saveEnv()
const tunnels: string[] = []
const credentials = { accessKeyId: 'AKIAX', secretAccessKey: 'x' }
const ssm = new SSMClient({ region: 'eu-west-1', credentials })
const address = { id: 'one', url: 'ws://ssmmessages.test/v1/data-channel/one', token: 'secret' }

let allowed = true
let service: Server
let proxy: Server
let first: Promise<string>

/** A host name that only the proxy can resolve. */
beforeEach(async () => {
  allowed = true
  tunnels.length = 0
  service = createServer()
  const websockets = new WebSocketServer({ server: service })
  first = once(websockets, 'connection').then(async ([socket]) => String((await once(socket, 'message'))[0]))
  proxy = createServer().on('connect', (request: IncomingMessage, client: Socket) => {
    tunnels.push(request.url ?? '')
    if (!allowed) return client.end('HTTP/1.1 403 Forbidden\r\ncontent-length: 0\r\n\r\n')
    client.write('HTTP/1.1 200 Connection established\r\n\r\n')
    pipeline(client, connect(portOf(service), '127.0.0.1'), client, () => {})
  })
  for (const server of [service, proxy]) await once(server.listen(0, '127.0.0.1'), 'listening')
  process.env['HTTP_PROXY'] = `http://127.0.0.1:${portOf(proxy)}`
})
afterEach(() => {
  restoreEnv()
  for (const server of [service, proxy]) {
    server.closeAllConnections()
    server.close()
  }
})

const open = () => openWebSocket(ssm, address, { clientId: 'client', onMessage: () => {} })

test('uses the runner’s proxy', async () => {
  const socket = await open()
  expect(tunnels).toEqual(['ssmmessages.test:80'])
  expect(JSON.parse(await first)).toMatchObject({ TokenValue: 'secret', ClientVersion: '1.2.764.0' })
  socket.terminate()
})

test('a proxy that refuses the websocket is mentioned in the error', async () => {
  allowed = false
  await expect(open()).rejects.toMatchObject({
    code: 'websocket-refused',
    message: expect.stringMatching(/ssmmessages\.test .*403/),
    hint: expect.stringMatching(
      /proxy: allow websockets to ssmmessages.test there, or add that host to NO_PROXY/,
    ),
  })
})

test.each([
  [500, true],
  [503, true],
  [429, true],
  [403, false],
])('status %i of the service is retried: %s', async (status, isRetried) => {
  delete process.env['HTTP_PROXY']
  service.removeAllListeners('upgrade')
  service.on('upgrade', (_, client) => client.end(`HTTP/1.1 ${status} No\r\ncontent-length: 0\r\n\r\n`))
  const direct = { ...address, url: `ws://127.0.0.1:${portOf(service)}/v1/data-channel/one` }
  const error = await openWebSocket(ssm, direct, { clientId: 'client', onMessage: () => {} }).catch(
    (one) => one,
  )
  expect(mayConnectLater(error)).toBe(isRetried)
  expect(error.hint.includes('ssmmessages:OpenDataChannel')).toBe(!isRetried)
})
