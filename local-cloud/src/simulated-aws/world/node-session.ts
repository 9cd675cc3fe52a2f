import { randomBytes } from 'node:crypto'

type SessionStatus = 'Connecting' | 'Connected' | 'Disconnected' | 'Terminating' | 'Terminated' | 'Failed'

/** A session of Session Manager. */
export interface NodeSession {
  /** The caller's name, a hyphen, 17 hexadecimal digits. */
  id: string
  /** The node. */
  target: string
  documentName: string
  parameters: Readonly<Record<string, readonly string[]>>
  /** ARN of the caller who started it. */
  owner: string
  /** The caller's `aws:userid`. */
  ownerId: string
  reason: string | undefined
  status: SessionStatus
  /** The reason, if the session ended with an error. */
  details: string
  /** Milliseconds since the epoch. */
  startedAt: number
  endedAt: number | undefined
}

export const newSessionId = (callerName: string) => `${callerName}-0${randomBytes(8).toString('hex')}`

export const hasEnded = ({ endedAt }: NodeSession) => endedAt !== undefined
