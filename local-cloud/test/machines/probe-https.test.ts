import { once } from 'node:events'
import { createServer } from 'node:https'
import { type AddressInfo, createServer as createTcpServer, type Server } from 'node:net'
import { expect, test } from '@jest/globals'
import { issueCertificate } from '../../../test/issue-certificate.ts'
import { probeHttps } from '../../src/machines/probe-https.ts'
import { probeTcp } from '../../src/machines/router.ts'

const tls = { ...issueCertificate(['api']), requestCert: true, rejectUnauthorized: false }
const refuses = (_, response) => response.writeHead(401).end()

test.each<[string, () => Server, number, number]>([
  ['refuses anonymous requests', () => createServer(tls, refuses), 60_000, 401],
  ['speaks only TLS 1.3', () => createServer({ ...tls, minVersion: 'TLSv1.3' }, refuses), 60_000, 0],
  ['never answers a request', () => createServer(tls, () => {}), 20, 0],
  ['never begins TLS', () => createTcpServer((socket) => socket.on('error', () => {}).resume()), 20, 0],
])('a server that %s passes a TCP check, and HTTPS tells more', async (_, create, answerMs, status) => {
  const server = create().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const probe = { from: '127.0.0.1', address: '127.0.0.1', port, timeoutMs: 60_000 }
  const results = [await probeTcp(probe), await probeHttps({ ...probe, path: '/readyz', answerMs })]
  server.close()
  expect(results).toEqual([true, status])
})
