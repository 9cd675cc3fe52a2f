import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { json } from 'node:stream/consumers'
import { SSMClient } from '@aws-sdk/client-ssm'
import { type WebSocket, WebSocketServer } from 'ws'
import {
  type AgentMessage,
  decodeMessage,
  encodeMessage,
} from '../../../src/features/api-access/agent-message.ts'

/** Faults between the client and the agent. */
interface Faults {
  /** Every nth message of the agent is duplicated, and swapped with the next one. */
  shuffleEvery?: number
  /** Every nth acknowledgement to the client is lost. */
  loseEvery?: number
  /** The agent stops responding. */
  silent?: boolean
  /** The HTTP status for websocket requests. */
  refuse?: number
  /** How many of the next calls of an operation, or of `websocket`, fail with status 500. */
  errors?: Record<string, number>
  /** ResumeSession returns no token. */
  timedOut?: boolean
}

interface Agent {
  id: string
  target: string
  token: string
  socket: WebSocket | undefined
  receive(bytes: Buffer): void
  attach(socket: WebSocket): void
  end(reason: string): void
}

/**
 * A simulated service for port sessions with an agent, on loopback, to inject faults. `port` is the target of the connections. It
 * implements the protocol separately, and only shares the encoding of messages with the client.
 */
export async function startStandIn({
  port,
  version = '3.3.3572.0',
}: {
  port: () => number
  version?: string
}) {
  const agents = new Map<string, Agent>()
  const faults: Faults = {}
  const calls: { name: string; input: Record<string, unknown> }[] = []
  const upgrades: IncomingMessage[] = []
  const refusals = new Map<string, { type: string; message: string }>()

  const addressOf = ({ id, token }: Agent) => ({
    SessionId: id,
    TokenValue: token,
    StreamUrl: `${endpoint.replace('http', 'ws')}/v1/data-channel/${id}?role=publish_subscribe`,
  })
  const answers: Record<string, (input: Record<string, string>) => object | undefined> = {
    StartSession({ Target = '' }) {
      const id = `tester-${randomUUID().replaceAll('-', '').slice(0, 17)}`
      const agent = createAgent({ id, target: Target, port, version, faults })
      agents.set(id, agent)
      return addressOf(agent)
    },
    ResumeSession({ SessionId = '' }) {
      const agent = agents.get(SessionId)
      if (agent) agent.token = randomUUID()
      return agent && (faults.timedOut ? { SessionId } : addressOf(agent))
    },
    TerminateSession({ SessionId = '' }) {
      agents.get(SessionId)?.end('Terminated')
      agents.delete(SessionId)
      return { SessionId }
    },
  }

  const fails = (name: string) => {
    const left = faults.errors?.[name] ?? 0
    if (left) faults.errors = { ...faults.errors, [name]: left - 1 }
    return left > 0
  }

  const server = createServer(async (request, response) => {
    const name = String(request.headers['x-amz-target']).split('.')[1] ?? ''
    const input = (await json(request)) as Record<string, string>
    calls.push({ name, input })
    if (fails(name)) return void response.writeHead(500).end('{"__type":"InternalServerError"}')
    const refusal = refusals.get(input['Target'] ?? '')
    const answer = refusal ? undefined : answers[name]?.(input)
    const failure = refusal ?? { type: 'DoesNotExistException', message: 'no such session' }
    response.writeHead(answer ? 200 : 400, { 'content-type': 'application/x-amz-json-1.1' })
    response.end(JSON.stringify(answer ?? { __type: failure.type, message: failure.message }))
  })
  const websockets = new WebSocketServer({ noServer: true })
  server.on('upgrade', (request, socket: Socket, head) => {
    upgrades.push(request)
    const agent = agents.get(/data-channel\/([^?]+)/.exec(request.url ?? '')?.[1] ?? '')
    if (fails('websocket')) return socket.end('HTTP/1.1 500 No\r\ncontent-length: 0\r\n\r\n')
    if (faults.refuse || !agent)
      return socket.end(`HTTP/1.1 ${faults.refuse ?? 404} No\r\ncontent-length: 0\r\n\r\n`)
    websockets.handleUpgrade(request, socket, head, (websocket) => {
      websocket.once('message', (text) => {
        const { TokenValue } = JSON.parse(String(text)) as { TokenValue: string }
        if (TokenValue === agent.token) agent.attach(websocket)
        else websocket.terminate()
      })
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const credentials = { accessKeyId: 'AKIAX', secretAccessKey: 'x', sessionToken: 'token' }
  const ssm = new SSMClient({ endpoint, region: 'eu-west-1', credentials })

  return {
    ssm,
    faults,
    calls,
    upgrades,
    refusals,
    endpoint,
    sessions: () => [...agents.keys()],
    /** Closes each websocket: by FIN or RST, or with a close frame. */
    cut(how: 'fin' | 'rst' | 'close') {
      for (const { socket } of agents.values()) {
        const tcp = (socket as unknown as { _socket?: Socket } | undefined)?._socket
        if (how === 'close') socket?.close(1000, 'Bye')
        else if (how === 'rst') tcp?.resetAndDestroy()
        else tcp?.destroy()
      }
    },
    endAll(reason: string) {
      for (const agent of agents.values()) agent.end(reason)
      agents.clear()
    },
    async close() {
      for (const agent of agents.values()) agent.end('')
      websockets.close()
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
    },
  }
}

export type StandIn = Awaited<ReturnType<typeof startStandIn>>

function createAgent(options: {
  id: string
  target: string
  port: () => number
  version: string
  faults: Faults
}): Agent {
  const { id, target, port, version, faults } = options
  const unacknowledged = new Map<number, Buffer>()
  const early = new Map<number, AgentMessage>()
  const streams = new Map<number, Socket>()
  let [sent, expected, acknowledged] = [0, 0, 0]
  let bytes = Buffer.alloc(0)
  let isStarted = false
  let isEnded = false
  let heldBack: Buffer | undefined

  const write = (message: Buffer) => {
    if (!faults.silent && agent.socket?.readyState === 1) agent.socket.send(message)
  }
  /** Duplicates some messages, and sends some after the next one. */
  const emit = (message: Buffer, sequence: number) => {
    if (faults.shuffleEvery && sequence % faults.shuffleEvery === 0 && sequence > 2) {
      heldBack = message
      return
    }
    write(message)
    if (!heldBack) return
    write(heldBack)
    write(heldBack)
    heldBack = undefined
  }
  const say = (payloadType: number, payload: Buffer) => {
    const sequence = sent++
    const flags = sequence === 0 ? 1 : 0
    const message = encodeMessage({ type: 'output_stream_data', sequence, flags, payloadType, payload })
    unacknowledged.set(sequence, message)
    emit(message, sequence)
  }
  const frame = (command: number, stream: number, data = Buffer.alloc(0)) => {
    const head = Buffer.from([1, command, 0, 0, 0, 0, 0, 0])
    head.writeUInt16LE(data.length, 2)
    head.writeUInt32LE(stream, 4)
    const whole = Buffer.concat([head, data])
    for (let at = 0; at < whole.length; at += 1024) say(1, whole.subarray(at, at + 1024))
  }
  const dial = (stream: number) => {
    const socket = connect(port(), '127.0.0.1')
    streams.set(stream, socket)
    socket.on('data', (data) => {
      for (let at = 0; at < data.length; at += 32_768) frame(2, stream, data.subarray(at, at + 32_768))
    })
    socket.on('error', ({ code }: NodeJS.ErrnoException) => {
      if (code === 'ECONNREFUSED') say(10, Buffer.from([0, 0, 0, 3]))
    })
    socket.on('close', () => {
      if (streams.delete(stream)) frame(1, stream)
    })
  }
  const readFrames = () => {
    while (bytes.length >= 8) {
      const [, command, length, stream] = [0, bytes[1], bytes.readUInt16LE(2), bytes.readUInt32LE(4)]
      if (bytes.length < 8 + length) return
      const data = bytes.subarray(8, 8 + length)
      bytes = bytes.subarray(8 + length)
      if (command === 0) dial(stream)
      if (command === 1) streams.get(stream)?.end()
      if (command === 2) streams.get(stream)?.write(data)
    }
  }
  const take = ({ payloadType, payload }: AgentMessage) => {
    if (payloadType === 6) say(7, Buffer.from('{"HandshakeTimeToComplete":1,"CustomerMessage":""}'))
    if (payloadType !== 1) return
    bytes = Buffer.concat([bytes, payload])
    readFrames()
  }
  const resending = setInterval(() => {
    const [oldest] = unacknowledged.values()
    if (oldest) write(oldest)
  }, 100)

  const agent: Agent = {
    id,
    target,
    token: randomUUID(),
    socket: undefined,
    attach(socket) {
      agent.socket = socket
      socket.on('message', (data, isBinary) => isBinary && agent.receive(data as Buffer))
      socket.on('error', () => {})
      write(encodeMessage({ type: 'start_publication', payload: Buffer.alloc(0) }))
      if (isStarted) return
      isStarted = true
      const SessionType = { ActionType: 'SessionType', ActionParameters: { SessionType: 'Port' } }
      say(5, Buffer.from(JSON.stringify({ AgentVersion: version, RequestedClientActions: [SessionType] })))
    },
    receive(data) {
      if (faults.silent || isEnded) return
      const message = decodeMessage(data)
      if (message.type === 'acknowledge') {
        const { AcknowledgedMessageSequenceNumber } = JSON.parse(String(message.payload)) as Record<
          string,
          number
        >
        unacknowledged.delete(AcknowledgedMessageSequenceNumber ?? -1)
        return
      }
      const content = {
        AcknowledgedMessageType: message.type,
        AcknowledgedMessageId: message.id,
        AcknowledgedMessageSequenceNumber: message.sequence,
        IsSequentialMessage: true,
      }
      if (!faults.loseEvery || ++acknowledged % faults.loseEvery)
        write(encodeMessage({ type: 'acknowledge', flags: 3, payload: Buffer.from(JSON.stringify(content)) }))
      if (message.sequence < expected) return
      early.set(message.sequence, message)
      for (let next = early.get(expected); next; next = early.get(expected)) {
        early.delete(expected++)
        take(next)
      }
    },
    end(reason) {
      isEnded = true
      clearInterval(resending)
      for (const socket of streams.values()) socket.destroy()
      write(
        encodeMessage({ type: 'channel_closed', payload: Buffer.from(JSON.stringify({ Output: reason })) }),
      )
      agent.socket?.close()
    },
  }
  return agent
}
