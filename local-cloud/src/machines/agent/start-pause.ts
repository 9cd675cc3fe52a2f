import { AgentApiError, isCredentialsError } from './call-aws.ts'

/** Seconds, from the real agent's credential refresher; for other errors as recorded. */
const REFUSED = 300
const ROLE_TOKEN_DENIED = 25 * 60
const HYBRID_DENIED = 24 * 3600
const MOST_DOUBLINGS = 6

/**
 * How long an agent that can't start waits before it retries. It doesn't notice a new role for up to half an hour, so after
 * attaching one, restart the agent.
 * @param attempt number of failed attempts before this one
 * @param random 0 to 1
 */
export function startPause(error: unknown, nodeId: string, attempt: number, random: number): number {
  if (!(error instanceof AgentApiError)) return backoffSeconds(attempt, random)
  const hybrid = nodeId.startsWith('mi-')
  if (hybrid && /AccessDenied|FingerprintDoesNotMatch/.test(error.code)) return HYBRID_DENIED + random * 7200
  const aboutToken = error.message.startsWith('RequestManagedInstanceRoleToken')
  if (aboutToken && error.code.includes('AccessDenied')) return ROLE_TOKEN_DENIED + random * 300
  return isCredentialsError(error) ? REFUSED : backoffSeconds(attempt, random)
}

function backoffSeconds(attempt: number, random: number): number {
  const seconds = 2 ** Math.min(attempt, MOST_DOUBLINGS)
  return seconds * (1 + random / 5)
}
