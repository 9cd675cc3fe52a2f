import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { accountVariables } from '../../platform/aws/account.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { type BackgroundProcess, lastLinesOf } from '../../runtime/background-process.ts'
import { UserError } from '../../runtime/errors.ts'
import { programInDist, startInBackground } from '../../runtime/start-in-background.ts'
import { SESSION_OPTIONS, type SessionOptions, sessionMessage } from './session-options.ts'

const READY_SECONDS = 60

/**
 * Starts a process that keeps running after this step, and returns the local port that it forwards to the cluster's API.
 * @param log file for its output
 * @throws UserError if it can't connect
 */
export async function startSession(
  options: SessionOptions,
  { log, signal, program = programInDist('session') }: { log: string; signal: AbortSignal; program?: string },
): Promise<BackgroundProcess & { port: number }> {
  const env = { ...process.env, ...accountVariables(), [SESSION_OPTIONS]: JSON.stringify(options) }
  const { child, started } = await startInBackground({ program, env, log, hasChannel: true })
  try {
    const message = await firstMessage(child, signal, log)
    if ('port' in message) {
      // The connection to this process stays open until this process ends.
      if (options.endsWithParent) child.channel?.unref()
      else child.disconnect()
      return { ...started, port: message.port }
    }
    throw new UserError(message.failure, { code: 'session-failed' })
  } catch (error) {
    // On SIGTERM the process closes its sessions first.
    child.kill('SIGTERM')
    if (child.connected) child.disconnect()
    throw error
  } finally {
    child.unref()
  }
}

/** Waits for the message of the process. @throws UserError with the end of its log if there is none in time */
async function firstMessage(child: ChildProcess, signal: AbortSignal, log: string) {
  const over = new AbortController()
  const timeout = anySignal(signal, over.signal, AbortSignal.timeout(READY_SECONDS * 1000))
  const startError = (how: string) =>
    new UserError(`the connection to the API ${how}:\n${lastLinesOf(log)}`, {
      code: 'session-failed',
      hint: `The full log is in ${log}.`,
    })
  try {
    return await Promise.race([
      once(child, 'message', { signal: timeout }).then(([message]) => sessionMessage.parse(message)),
      once(child, 'exit', { signal: timeout }).then(() => {
        throw startError('ended unexpectedly')
      }),
    ])
  } catch (error) {
    signal.throwIfAborted()
    throw timeout.aborted ? startError(`was not ready within ${READY_SECONDS} s`) : error
  } finally {
    over.abort()
  }
}

/** Whether the log shows more than the first connection: failures, or a change of the server. */
export function hasEvents({ log }: Pick<BackgroundProcess, 'log'>): boolean {
  return lastLinesOf(log).includes('\n')
}
