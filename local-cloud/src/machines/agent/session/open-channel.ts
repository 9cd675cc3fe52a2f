import { createHash, createHmac, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { SignatureV4 } from '@smithy/signature-v4'
import { WebSocket } from 'ws'
import { agent, httpText } from '../http-text.ts'
import type { Identity } from '../identity.ts'
import { AGENT_VERSION } from '../report-instance.ts'

export interface ChannelOptions {
  /** Endpoint of the AWS APIs, and of the websocket channels. */
  endpoint: string
  identity: Identity
}

const TIMEOUT_MS = 10_000

/** Hashes for the signer, from node's own crypto module. */
class Sha256 {
  private readonly hash
  constructor(secret?: string | ArrayBuffer | ArrayBufferView) {
    this.hash = secret === undefined ? createHash('sha256') : createHmac('sha256', secret as Buffer)
  }
  update(data: Uint8Array | string) {
    this.hash.update(data)
  }
  digest = async () => this.hash.digest()
  reset() {}
}

async function signedHeaders(
  { identity }: ChannelOptions,
  request: { method: 'GET' | 'POST'; url: URL; body?: string },
): Promise<Record<string, string>> {
  const { method, url, body } = request
  const credentials = await identity.credentials()
  const signer = new SignatureV4({
    credentials,
    region: identity.region,
    service: 'ssmmessages',
    sha256: Sha256,
  })
  const { headers } = await signer.sign({
    method,
    protocol: url.protocol,
    hostname: url.hostname,
    path: url.pathname,
    body,
    query: Object.fromEntries(url.searchParams),
    headers: { host: url.host, ...(body === undefined ? {} : { 'content-type': 'application/json' }) },
  })
  return headers
}

/** Requests a token for a channel. @throws Error when the service refuses or does not respond */
async function createChannel(options: ChannelOptions, path: string, input: object): Promise<string> {
  const url = new URL(`${options.endpoint}/v1/${path}`)
  const body = JSON.stringify({ MessageSchemaVersion: '1.0', RequestId: randomUUID(), ...input })
  const headers = await signedHeaders(options, { method: 'POST', url, body })
  const { status, text } = await httpText({
    method: 'POST',
    url: url.href,
    headers,
    body,
    timeoutMs: TIMEOUT_MS,
  })
  const token = text.match(/<TokenValue>(.*?)<\/TokenValue>/)?.[1]
  if (status === 201 && token !== undefined) return token
  // The credentials were rejected, not the role's permissions.
  if (/^<(ExpiredToken|UnrecognizedClient|InvalidSignature)/.test(text)) options.identity.discardCredentials()
  throw new Error(`unexpected response from the service ${text}`)
}

async function openChannel(options: ChannelOptions, path: string, opening: object): Promise<WebSocket> {
  const url = new URL(`${options.endpoint.replace(/^http/, 'ws')}/v1/${path}`)
  const headers = await signedHeaders(options, { method: 'GET', url })
  const socket = new WebSocket(url, {
    headers,
    agent,
    handshakeTimeout: TIMEOUT_MS,
    perMessageDeflate: false,
  })
  await once(socket, 'open')
  socket.send(JSON.stringify({ MessageSchemaVersion: '1.0', RequestId: randomUUID(), ...opening }))
  return socket
}

/** Opens the channel that announces new sessions. @throws Error when the service refuses or does not respond */
export async function openControlChannel(options: ChannelOptions): Promise<WebSocket> {
  const path = `control-channel/${options.identity.nodeId}`
  const TokenValue = await createChannel(options, path, {})
  const opening = { TokenValue, AgentVersion: AGENT_VERSION, PlatformType: 'linux' }
  return openChannel(options, `${path}?role=subscribe&stream=input`, opening)
}

/** Opens the data channel of a session. @throws Error when the service refuses or does not respond */
export async function openDataChannel(
  options: ChannelOptions,
  { sessionId, clientId }: { sessionId: string; clientId: string },
): Promise<WebSocket> {
  const path = `data-channel/${sessionId}`
  const TokenValue = await createChannel(options, path, { ClientId: clientId })
  const opening = { TokenValue, ClientInstanceId: options.identity.nodeId, ClientId: clientId }
  return openChannel(options, `${path}?role=publish_subscribe`, opening)
}
