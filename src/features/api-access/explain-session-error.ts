import { awsCode, isRetryable } from '../../platform/aws/errors.ts'
import { UserError } from '../../runtime/errors.ts'

/** Whether a retry may help: the machine may still register, or the network recover. */
export const mayConnectLater = (error: unknown) =>
  awsCode(error) === 'TargetNotConnected' || isRetryable(error)

/** Explains why a session could not be started. Returns an unknown error unchanged. */
export function explainSessionError(error: unknown, name: string): unknown {
  const hint = hintOf(awsCode(error), error instanceof Error ? error.message : '')
  if (!hint) return error
  return new UserError(`can’t start a session with ${name}: ${(error as Error).message}`, {
    code: 'session-refused',
    hint,
    cause: error,
  })
}

function hintOf(code: string, message: string): string | undefined {
  if (code === 'TargetNotConnected')
    return 'Its SSM agent is not connected to Session Manager. Check that the machine is running, that its role allows ssmmessages:* (policies/node.json), and that its subnet can reach ssmmessages.'
  if (/Quota|Limit|TooMany/i.test(code) || /maximum number|too many sessions/i.test(message))
    return 'The account has reached its limit for sessions. Terminate unused sessions (aws ssm describe-sessions --state Active, aws ssm terminate-session), or set api-access: balancer.'
  return undefined
}
