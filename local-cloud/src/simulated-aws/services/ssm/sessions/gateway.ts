import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { type WebSocket, WebSocketServer } from 'ws'
import * as z from 'zod'
import { parseJson } from '../../../../../../src/runtime/parse-json.ts'
import type { Reply } from '../../../wire/protocol.ts'
import { answerChannelCall, type ChannelCallOptions, isSigned } from './channel-calls.ts'
import type { SessionChannels } from './channels.ts'

type HttpHandler = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/** Serves `ssmmessages`, which connects agents and clients, at the same address as the other APIs. */
export interface SessionGateway {
  /** Handles channel requests, and passes all others to `next`. */
  before(next: HttpHandler): HttpHandler
  /** Handles a server's `upgrade` event. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void
}

const CHANNEL = /^\/v1\/(?<kind>control|data)-channel\/(?<channelId>[^/?]+)(?:\?|$)/
const OPERATIONS = {
  control: { create: 'CreateControlChannel', open: 'OpenControlChannel' },
  data: { create: 'CreateDataChannel', open: 'OpenDataChannel' },
}
const FIRST_MESSAGE = z.object({ TokenValue: z.string() })
/** An agent's messages have at most 142,000 bytes (amazon-ssm-agent 3.3). */
const LONGEST_MESSAGE = 1_048_576
const NOT_FOUND: Reply = { status: 404, contentType: 'text/plain', body: '' }

export function createSessionGateway(
  options: ChannelCallOptions & { channels: SessionChannels },
): SessionGateway {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: LONGEST_MESSAGE })
  return {
    before: (next) => async (request, response) => {
      const channel = channelOf(request)
      if (!channel || request.method !== 'POST') return next(request, response)
      const { channelId, create: operation } = channel
      const call = { operation, channelId, body: await buffer(request) }
      const { status, contentType, body } = await answerChannelCall(options, request, call)
      response.writeHead(status, { 'content-type': contentType }).end(body)
    },
    async upgrade(request, socket, head) {
      socket.on('error', () => socket.destroy())
      const channel = channelOf(request)
      if (!channel) return rejectUpgrade(socket, NOT_FOUND)
      const { channelId, open: operation } = channel
      // Clients that don't sign need only their token.
      if (isSigned(request)) {
        const call = { operation, channelId, body: Buffer.alloc(0) }
        const reply = await answerChannelCall(options, request, call)
        if (reply.status !== 201) return rejectUpgrade(socket, reply)
      }
      sockets.handleUpgrade(request, socket, head, (opened) =>
        authenticateSocket(options.channels, channelId, opened),
      )
    },
  }
}

function rejectUpgrade(socket: Duplex, { status, contentType, body }: Reply): void {
  const headers = [
    `HTTP/1.1 ${status} Refused`,
    `content-type: ${contentType}`,
    `content-length: ${Buffer.byteLength(body)}`,
    'connection: close',
  ]
  socket.end(`${headers.join('\r\n')}\r\n\r\n${body}`)
}

function channelOf({ url = '' }: IncomingMessage) {
  const { kind, channelId } = CHANNEL.exec(url)?.groups ?? {}
  return channelId && (kind === 'control' || kind === 'data') ? { ...OPERATIONS[kind], channelId } : undefined
}

/** Authenticates a websocket by its first message, which is text with the token. */
function authenticateSocket(channels: SessionChannels, channelId: string, socket: WebSocket): void {
  socket.on('error', () => socket.terminate())
  socket.once('message', (data: Buffer, binary) => {
    const opening = binary ? undefined : FIRST_MESSAGE.safeParse(parseJson(String(data)))
    if (!opening?.success || !channels.join(channelId, opening.data.TokenValue, socket)) socket.close(1008)
  })
}
