import * as z from 'zod/mini'
import { deferred } from '../../../../../src/runtime/deferred.ts'
import { clientFeatures } from './client-version.ts'
import { type Connections, createConnections } from './connections.ts'
import { createDataChannel, type DataChannel } from './data-channel.ts'
import { createHandshake } from './handshake.ts'
import type { ChannelOptions } from './open-channel.ts'
import { createPump } from './pump.ts'
import { encodeMessage, FLAG, jsonPayload, PAYLOAD } from './session-message.ts'

const Properties = z.object({ portNumber: z.string(), type: z.string(), localPortNumber: z.string() })

/** The service's message about a new session. */
export const PortTask = z.object({
  SessionId: z.string(),
  Parameters: z.record(z.string(), z.string()),
  DocumentContent: z.object({
    sessionType: z.literal('Port'),
    parameters: z.record(z.string(), z.object({ default: z._default(z.string(), '') })),
    properties: z.record(z.string(), z.string()),
  }),
})
type PortTask = z.infer<typeof PortTask>

const KEEP_ALIVE_MS = 10_000

/** Runs a port session until it ends. @throws Error with a message for the service */
export async function runPortSession(options: ChannelOptions, task: PortTask): Promise<void> {
  const properties = propertiesOf(task)
  const handshake = createHandshake(properties)
  const { promise: ended, resolve: end, reject: fail } = deferred<void>()
  let connections: Connections | undefined
  const channel = await createDataChannel({
    ...options,
    sessionId: task.SessionId,
    onEnd: end,
    onMessage(message) {
      if (message.payloadType === PAYLOAD.handshakeResponse) handshake.answer(message)
      else if (
        message.payloadType === PAYLOAD.flag &&
        message.payload.readUInt32BE(0) === FLAG.terminateSession
      )
        end()
      // Data that arrives before the end of the handshake is discarded.
      else if (message.payloadType === PAYLOAD.data && connections) {
        try {
          connections.write(message.payload)
          channel.holdWhile(connections.isFull)
        } catch (error) {
          fail(error)
        }
      }
    },
  })
  channel.sendControl(stateMessage(task.SessionId))
  try {
    const { multiplexes, needsKeepAlive } = clientFeatures(
      await Promise.race([handshake.perform(channel), ended.then(() => '')]),
    )
    if (!multiplexes) throw new Error('the local cloud has no port sessions for clients below 1.1.70')
    connections = openConnections(channel, Number(properties.portNumber))
    const keepAlive = needsKeepAlive ? setInterval(connections.keepAlive, KEEP_ALIVE_MS) : undefined
    await ended.finally(() => clearInterval(keepAlive))
  } finally {
    connections?.close()
    await channel.close()
  }
}

/** Fills the caller's parameters into the document's properties. @throws Error for anything but a port session */
function propertiesOf({ Parameters: values, DocumentContent: { parameters, properties } }: PortTask) {
  const filled = Object.entries(properties).map(([name, text]) => [
    name,
    text.replace(/\{\{ (\w+) \}\}/g, (_, key: string) => values[key] ?? parameters[key]?.default ?? ''),
  ])
  return Properties.parse(Object.fromEntries(filled))
}

const stateMessage = (SessionId: string) =>
  encodeMessage({
    type: 'agent_session_state',
    payload: jsonPayload({ SchemaVersion: 1, SessionState: 'Connected', SessionId }),
  })

function openConnections(channel: DataChannel, port: number): Connections {
  const connectError = Buffer.alloc(4)
  connectError.writeUInt32BE(FLAG.connectToPortError)
  const connections = createConnections({
    port,
    onRefused: () => channel.send(PAYLOAD.flag, connectError),
    onOutput: () => pump(),
  })
  const pump = createPump(channel, connections)
  return connections
}
