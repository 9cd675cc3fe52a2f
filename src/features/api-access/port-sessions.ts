import {
  ResumeSessionCommand,
  type SSMClient,
  StartSessionCommand,
  TerminateSessionCommand,
} from '@aws-sdk/client-ssm'
import { ignoreErrors } from '../../platform/aws/errors.ts'
import { required } from '../../runtime/required.ts'

/** Where the client of a session connects, and with which token. The token is secret, and only valid for a short time. */
export interface SessionAddress {
  readonly id: string
  readonly url: string
  readonly token: string
}

/** Starts a session that forwards to a port on a machine, as seen from the machine itself. */
export async function startPortSession(
  ssm: SSMClient,
  options: { instanceId: string; port: number; reason: string },
): Promise<SessionAddress> {
  const { SessionId, StreamUrl, TokenValue } = await ssm.send(
    new StartSessionCommand({
      Target: options.instanceId,
      DocumentName: 'AWS-StartPortForwardingSession',
      Parameters: { portNumber: [String(options.port)] },
      Reason: options.reason,
    }),
  )
  return {
    id: required(SessionId, 'the id of the new session'),
    url: required(StreamUrl, 'the URL of the new session'),
    token: required(TokenValue, 'the token of the new session'),
  }
}

/** Gets a new address for a session; undefined if the session has ended. */
export async function resumeSession(ssm: SSMClient, id: string): Promise<SessionAddress | undefined> {
  const answer = await ignoreErrors(['DoesNotExist'], ssm.send(new ResumeSessionCommand({ SessionId: id })))
  if (!answer?.TokenValue) return undefined
  return { id, url: required(answer.StreamUrl, 'the URL of the resumed session'), token: answer.TokenValue }
}

export async function terminateSession(ssm: SSMClient, id: string): Promise<void> {
  await ignoreErrors(['DoesNotExist'], ssm.send(new TerminateSessionCommand({ SessionId: id })))
}
