import { randomUUID } from 'node:crypto'
import type { SSMClient } from '@aws-sdk/client-ssm'
import { SignatureV4 } from '@smithy/signature-v4'
import { WebSocket } from 'ws'
import { isRetryable } from '../../platform/aws/errors.ts'
import { batchWrites } from '../../runtime/batch-writes.ts'
import { systemClock } from '../../runtime/clock.ts'
import { UserError } from '../../runtime/errors.ts'
import { explainTlsError } from '../../runtime/explain-tls-error.ts'
import { proxyAgent, publicAgent } from '../../runtime/proxy-agent.ts'
import type { SessionAddress } from './port-sessions.ts'

/** The version of AWS's plugin that this client behaves like. The agent adapts to it. */
export const CLIENT_VERSION = '1.2.764.0'

const TIMEOUT_MS = 10_000
// The agent sends messages of about 1 kB.
const MAX_BYTES = 1024 * 1024

/** Connects to a session's data channel and authenticates. @throws UserError if the service or a proxy refuses */
export async function openWebSocket(
  ssm: SSMClient,
  { url, token }: SessionAddress,
  { clientId, onMessage }: { clientId: string; onMessage: (bytes: Buffer) => void },
): Promise<WebSocket> {
  const address = new URL(url)
  const headers = address.searchParams.has('X-Amz-Signature') ? {} : await signedHeaders(ssm, address)
  const httpUrl = url.replace(/^ws/, 'http')
  const socket = new WebSocket(url, {
    headers,
    agent: publicAgent(httpUrl),
    handshakeTimeout: TIMEOUT_MS,
    maxPayload: MAX_BYTES,
    perMessageDeflate: false,
    skipUTF8Validation: true,
  })
  // Each message is acknowledged, and several arrive together.
  socket.once('upgrade', ({ socket: tcp }) =>
    socket.once('open', () => tcp.prependListener('data', () => batchWrites(tcp))),
  )
  // AWS's plugin treats text and binary messages alike (communicator/websocketchannel.go).
  socket.on('message', (data) => onMessage(data as Buffer))
  await new Promise<void>((resolve, reject) => {
    socket.once('open', resolve)
    socket.once('error', (error) => reject(explainTlsError(error, address.host)))
    socket.once('unexpected-response', (_, { statusCode = 0 }) => {
      reject(websocketError(address.host, statusCode, proxyAgent(httpUrl) !== undefined))
      socket.terminate()
    })
  })
  socket.on('error', () => {})
  const authentication = {
    MessageSchemaVersion: '1.0',
    RequestId: randomUUID(),
    TokenValue: token,
    ClientId: clientId,
    ClientVersion: CLIENT_VERSION,
  }
  socket.send(JSON.stringify(authentication))
  return socket
}

/** AWS requires a signature since version 1.2.764 of its plugin. It covers the host header only. */
async function signedHeaders({ config }: SSMClient, url: URL): Promise<Record<string, string>> {
  const signer = new SignatureV4({
    service: 'ssmmessages',
    region: config.region,
    credentials: config.credentials,
    sha256: config.sha256,
    applyChecksum: false,
  })
  const { headers } = await signer.sign(
    {
      method: 'GET',
      protocol: 'https:',
      hostname: url.hostname,
      path: url.pathname,
      query: Object.fromEntries(url.searchParams),
      headers: { host: url.host },
    },
    { signingDate: new Date(systemClock.now()) },
  )
  const { host: _, ...signed } = headers
  return signed
}

function websocketError(host: string, status: number, throughProxy: boolean): UserError {
  // As in an error of the SDK, the status decides whether the call is retried.
  const cause = { $metadata: { httpStatusCode: status } }
  const proxy = `This machine uses a proxy: allow websockets to ${host} there, or add that host to NO_PROXY if it can be reached directly. `
  const next = isRetryable(cause)
    ? 'AWS may be throttling this account, or having an outage. Try again later.'
    : 'Check that the role allows ssmmessages:OpenDataChannel (policies/access.json), and that its credentials are still valid.'
  const hint = `${throughProxy ? proxy : ''}${next}`
  return new UserError(`the websocket to ${host} was refused with status ${status}`, {
    code: 'websocket-refused',
    hint,
    cause,
  })
}
