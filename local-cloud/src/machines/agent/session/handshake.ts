import * as z from 'zod/mini'
import { deferred } from '../../../../../src/runtime/deferred.ts'
import { AGENT_VERSION } from '../report-instance.ts'
import type { DataChannel } from './data-channel.ts'
import { jsonPayload, PAYLOAD, type SessionMessage } from './session-message.ts'

const TIMEOUT_MS = 15_000
const SUCCESS = 1

const Response = z.object({
  ClientVersion: z.string(),
  ProcessedClientActions: z.nullable(
    z.array(z.object({ ActionType: z.string(), ActionStatus: z.number(), Error: z.optional(z.string()) })),
  ),
})

/** Tells the client the type of the session, and gets the client's version. */
export function createHandshake(properties: object) {
  const { promise: response, resolve } = deferred<SessionMessage>()
  return {
    /** Must be called with the client's response. */
    answer: resolve,
    /** @returns the client's version. @throws Error when the client refuses, or doesn't respond within 15 s */
    async perform(channel: DataChannel): Promise<string> {
      const startedAt = Date.now()
      const action = {
        ActionType: 'SessionType',
        ActionParameters: { SessionType: 'Port', Properties: properties },
      }
      const request = { AgentVersion: AGENT_VERSION, RequestedClientActions: [action] }
      channel.send(PAYLOAD.handshakeRequest, jsonPayload(request))
      const version = versionIn(await withTimeout(response))
      const nanoseconds = (Date.now() - startedAt) * 1_000_000
      const complete = { HandshakeTimeToComplete: nanoseconds, CustomerMessage: '' }
      channel.send(PAYLOAD.handshakeComplete, jsonPayload(complete))
      return version
    },
  }
}

function versionIn({ payload }: SessionMessage): string {
  const { ClientVersion, ProcessedClientActions } = Response.parse(JSON.parse(payload.toString()))
  const failed = ProcessedClientActions?.find(({ ActionStatus }) => ActionStatus !== SUCCESS)
  if (failed)
    throw new Error(
      `${failed.ActionType} failed on client with status ${failed.ActionStatus} error: ${failed.Error}`,
    )
  return ClientVersion
}

async function withTimeout<T>(work: Promise<T>): Promise<T> {
  const { promise: late, reject } = deferred<never>()
  const timer = setTimeout(
    () =>
      reject(
        new Error(
          'Handshake timed out. Please ensure that you have the latest version of the session manager plugin.',
        ),
      ),
    TIMEOUT_MS,
  ).unref()
  return Promise.race([work, late]).finally(() => clearTimeout(timer))
}
