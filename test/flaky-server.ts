import { once } from 'node:events'
import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach } from '@jest/globals'

/** A status, a status with its Retry-After, a reset before the response, or a response that breaks off. */
export type ServerFailure = number | readonly [status: number, retryAfter: string] | 'reset' | 'partial'

/** One fault of each kind that a retry overcomes. */
export const OUTAGE: readonly ServerFailure[] = [503, 429, 'reset', 'partial']

export const always = (fault: ServerFailure): ServerFailure[] => Array(100).fill(fault)

const servers: Server[] = []
afterEach(() => {
  for (const server of servers.splice(0)) server.close().closeAllConnections()
})

/** A server on loopback that answers its first requests with `faults`, and the others with `listener`. It ends with the test. */
export async function flakyServer(
  faults: readonly ServerFailure[],
  listener: RequestListener = (_, response) => response.end(),
) {
  const requests: string[] = []
  const server = createServer((request, response) => {
    const fault = faults[requests.length]
    requests.push(`${request.method} ${request.url}`)
    if (fault === undefined) listener(request, response)
    else if (fault === 'reset') request.socket.resetAndDestroy()
    else if (fault === 'partial') request.socket.end('HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n')
    else if (typeof fault === 'number') response.writeHead(fault).end('<html>')
    else response.writeHead(fault[0], { 'Retry-After': fault[1] }).end('<html>')
  })
  servers.push(server)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests }
}
