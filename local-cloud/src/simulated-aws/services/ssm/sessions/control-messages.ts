import { randomUUID } from 'node:crypto'
import * as z from 'zod'
import {
  decodeMessage,
  encodeMessage,
  jsonPayload,
} from '../../../../machines/agent/session/session-message.ts'
import type { NodeSession } from '../../../world/node-session.ts'

/** The message that tells an agent to start a session. Its payload is JSON inside JSON (amazon-ssm-agent 3.3, `MGSPayload`). */
export function startMessage(session: NodeSession, document: object): Buffer {
  const { id, documentName, parameters, owner } = session
  const task = {
    DocumentName: documentName,
    DocumentContent: document,
    SessionId: id,
    Parameters: Object.fromEntries(Object.entries(parameters).map(([name, [value]]) => [name, value])),
    RunAsUser: '',
    SessionOwner: owner,
  }
  const payload = {
    Content: JSON.stringify(task),
    TaskId: id,
    SchemaVersion: 1,
    Topic: 'aws.ssm.startSession',
  }
  return encodeMessage({ type: 'interactive_shell', payload: jsonPayload(payload) })
}

/** The message about the end of a session, for the agent and the client. The client prints `output`. */
export function closedMessage({ id, target }: NodeSession, output: string): Buffer {
  const payload = {
    MessageType: 'channel_closed',
    MessageId: randomUUID(),
    CreatedDate: new Date().toISOString(),
    DestinationId: target,
    SessionId: id,
    SchemaVersion: 1,
    Output: output,
  }
  return encodeMessage({ type: 'channel_closed', payload: jsonPayload(payload) })
}

const TaskComplete = z.object({ TaskId: z.string(), FinalTaskStatus: z.string(), Output: z.string() })

/** Parses the agent's message about the end of a session. */
export const readTaskComplete = (message: Buffer) =>
  TaskComplete.parse(JSON.parse(decodeMessage(message).payload.toString()))

export const publication = (type: 'start_publication' | 'pause_publication'): Buffer =>
  encodeMessage({ type, payload: Buffer.alloc(0) })

// The service's own messages to clients deviate from the format (Cyberax/gimlet's README; mmmorris1975/ssm-session-client, agent_message.go).

/** What a client may get first. Its payload length is little-endian, and it has no digest. */
export function greeting(): Buffer {
  const payload = Buffer.from('start_publication')
  const bytes = encodeMessage({ type: 'start_publication', payload }).fill(0, 80, 112)
  bytes.writeUInt32LE(payload.length, 116)
  return bytes
}

/** `channel_closed` has no payload type, so its payload begins where other messages have their length. */
export function withShortHeader(message: Buffer): Buffer {
  const bytes = Buffer.concat([message.subarray(0, 112), message.subarray(116)])
  bytes.writeUInt32BE(112, 0)
  return bytes
}
