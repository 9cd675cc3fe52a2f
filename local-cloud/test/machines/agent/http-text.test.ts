import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, expect, test } from '@jest/globals'
import { httpText } from '../../../src/machines/agent/http-text.ts'

const bodies: string[] = []
const server = createServer(async (request, response) => {
  const body = (await request.toArray()).join('')
  bodies.push(body)
  // Like a server that closes a connection which has been idle for too long.
  if (bodies.length === 2) request.socket.resetAndDestroy()
  else response.end(`answer to ${body}`)
})
afterAll(() => void server.close().closeAllConnections())

test('a request is sent again when the server has closed the idle connection', async () => {
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  const send = (body: string) => httpText({ method: 'POST', url, body, timeoutMs: 60_000 })
  await send('first')
  expect(await send('second')).toEqual({ status: 200, text: 'answer to second' })
  expect(bodies).toEqual(['first', 'second', 'second'])
})
