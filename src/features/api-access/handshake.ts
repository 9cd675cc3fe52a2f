import * as z from 'zod'
import { UserError } from '../../runtime/errors.ts'
import { CLIENT_VERSION } from './open-websocket.ts'

const request = z.object({
  AgentVersion: z.string(),
  RequestedClientActions: z.array(z.object({ ActionType: z.string() })).nullish(),
})

// Newer agents support many connections in one session.
const LAST_WITHOUT_STREAMS = '3.0.196.0'

const DONE = 1
const UNSUPPORTED = 3

/** The answer to the agent's first message. @throws UserError if the agent is too old to support more than one connection */
export function answerHandshake(payload: Buffer): Buffer {
  const { AgentVersion, RequestedClientActions } = request.parse(JSON.parse(String(payload)))
  if (!isLater(AgentVersion, LAST_WITHOUT_STREAMS))
    throw new UserError(`its SSM agent ${AgentVersion} is too old to forward several connections`, {
      code: 'ssm-agent-too-old',
      hint: `Update the agent to a version after ${LAST_WITHOUT_STREAMS} (document AWS-UpdateSSMAgent), or use a newer image.`,
    })
  const answers = (RequestedClientActions ?? []).map(({ ActionType }) =>
    ActionType === 'SessionType'
      ? { ActionType, ActionStatus: DONE, ActionResult: null, Error: '' }
      : {
          ActionType,
          ActionStatus: UNSUPPORTED,
          ActionResult: null,
          Error: `${ActionType} is not supported`,
        },
  )
  return Buffer.from(
    JSON.stringify({ ClientVersion: CLIENT_VERSION, ProcessedClientActions: answers, Errors: null }),
  )
}

/** Compares versions such as 3.3.3572.0. */
function isLater(version: string, than: string): boolean {
  const [own, other] = [version, than].map((one) => one.split('.').map(Number))
  const at = own?.findIndex((part, index) => part !== (other?.[index] ?? 0)) ?? -1
  return at >= 0 && (own?.[at] ?? 0) > (other?.[at] ?? 0)
}
