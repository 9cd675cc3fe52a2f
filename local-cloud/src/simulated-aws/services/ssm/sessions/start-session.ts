import type { StartSessionRequest, StartSessionResponse } from '@aws-sdk/client-ssm'
import { AwsFault, type Call } from '../../../wire/service.ts'
import { type NodeSession, newSessionId } from '../../../world/node-session.ts'
import type { World } from '../../../world/world.ts'
import type { Cloud } from '../../cloud.ts'
import { accountUser, principalOf } from '../../principal.ts'
import { isRegistered } from '../registration.ts'
import type { SessionChannels } from './channels.ts'
import { checkSessionParameters, sessionDocumentOf } from './session-documents.ts'

const SHELL = 'SSM-SessionManagerRunShell'

/** @throws AwsFault InvalidDocument, InvalidParameters, TargetNotConnected */
export function startSession({ world, channels }: Cloud, input: StartSessionRequest, call: Call) {
  const { Target: target = '', DocumentName: documentName = SHELL, Parameters: parameters = {} } = input
  const document = sessionDocumentOf(documentName)
  checkSessionParameters(documentName, document, parameters)
  checkTarget(world, channels, target)
  const { arn: owner, userId: ownerId } = principalOf(world, call) ?? accountUser(world)
  const session: NodeSession = {
    id: newSessionId(owner.split('/').at(-1) ?? ''),
    target,
    documentName,
    parameters,
    owner,
    ownerId,
    reason: input.Reason,
    status: 'Connecting',
    details: '',
    startedAt: world.clock.now(),
    endedAt: undefined,
  }
  world.nodeSessions.set(session.id, session)
  channels.begin(session, document)
  return connectionFor(channels, session.id, call)
}

function checkTarget(world: World, channels: SessionChannels, target: string): void {
  if (!isRegistered(world, target) || !channels.isConnected(target))
    throw new AwsFault('TargetNotConnected', `${target} is not connected.`)
}

/** A one-time token for a client to join a session. The stream URL has the same host as the request. */
export function connectionFor(channels: SessionChannels, id: string, { host }: Call): StartSessionResponse {
  return {
    SessionId: id,
    TokenValue: channels.tokenFor(id, 'client'),
    StreamUrl: `ws://${host}/v1/data-channel/${id}?role=publish_subscribe`,
  }
}
