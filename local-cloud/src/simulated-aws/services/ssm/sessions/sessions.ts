import type {
  DescribeSessionsRequest,
  DescribeSessionsResponse,
  GetConnectionStatusRequest,
  GetConnectionStatusResponse,
  ResumeSessionRequest,
  ResumeSessionResponse,
  Session,
  SessionFilter,
  TerminateSessionRequest,
  TerminateSessionResponse,
} from '@aws-sdk/client-ssm'
import { AwsFault, type Call } from '../../../wire/service.ts'
import { hasEnded, type NodeSession } from '../../../world/node-session.ts'
import type { Cloud } from '../../cloud.ts'
import { paginate } from '../../paginate.ts'
import { connectionFor } from './start-session.ts'

/** @throws AwsFault DoesNotExistException */
export function resumeSession(
  { world, channels }: Cloud,
  { SessionId: id = '' }: ResumeSessionRequest,
  call: Call,
): ResumeSessionResponse {
  const session = world.nodeSessions.get(id)
  if (!session) throw new AwsFault('DoesNotExistException', `Session ${id} does not exist.`)
  if (world.faults.triggers('resume-refused')) channels.end(id, { status: 'Terminated', details: '' })
  // An ended session gets no token, which clients treat as a timeout (session-manager-plugin).
  return hasEnded(world.nodeSessions.get(id) ?? session)
    ? { SessionId: id }
    : connectionFor(channels, id, call)
}

/** Succeeds for ended and unknown sessions. */
export function terminateSession(
  { channels }: Cloud,
  { SessionId: id = '' }: TerminateSessionRequest,
): TerminateSessionResponse {
  channels.end(id, { status: 'Terminated', details: '' })
  return { SessionId: id }
}

export const getConnectionStatus = (
  { channels }: Cloud,
  { Target: target = '' }: GetConnectionStatusRequest,
): GetConnectionStatusResponse => ({
  Target: target,
  Status: channels.isConnected(target) ? 'connected' : 'notconnected',
})

const PAGE = 200

/** @throws AwsFault InvalidNextToken */
export function describeSessions(
  { world }: Cloud,
  { State, Filters = [], MaxResults, NextToken }: DescribeSessionsRequest,
): DescribeSessionsResponse {
  const found = [...world.nodeSessions.values()]
    .filter((session) => hasEnded(session) === (State === 'History'))
    .filter((session) => Filters.every((filter) => matches(session, filter)))
    .sort((one, other) => other.startedAt - one.startedAt)
  const page = paginate(found, MaxResults ?? PAGE, NextToken, 'InvalidNextToken')
  return { Sessions: page.items.map(view), NextToken: page.next }
}

function matches(session: NodeSession, { key, value = '' }: SessionFilter): boolean {
  if (key === 'InvokedAfter') return session.startedAt > Date.parse(value)
  if (key === 'InvokedBefore') return session.startedAt < Date.parse(value)
  const known = {
    Target: session.target,
    Owner: session.owner,
    Status: session.status,
    SessionId: session.id,
    AccessType: 'Standard',
  }
  return key !== undefined && known[key] === value
}

const view = (session: NodeSession): Session => ({
  SessionId: session.id,
  Target: session.target,
  Status: session.status,
  StartDate: new Date(session.startedAt),
  EndDate: session.endedAt === undefined ? undefined : new Date(session.endedAt),
  DocumentName: session.documentName,
  Owner: session.owner,
  Reason: session.reason,
  Details: session.details,
  OutputUrl: {},
  AccessType: 'Standard',
})
