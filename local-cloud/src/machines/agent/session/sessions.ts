import { once } from 'node:events'
import type { WebSocket } from 'ws'
import * as z from 'zod/mini'
import { messageOf } from '../../../../../src/runtime/errors.ts'
import { type ChannelOptions, openControlChannel } from './open-channel.ts'
import { PortTask, runPortSession } from './port-session.ts'
import { decodeMessage, encodeMessage, jsonPayload } from './session-message.ts'

/** Waits of the real agent between two attempts to connect. */
const FIRST_PAUSE_SECONDS = 5
const LONGEST_PAUSE_SECONDS = 2_400

/** Its content is JSON inside a JSON string. */
const StartMessage = z.object({ Content: z.string() })

/** Serves sessions until the process ends. `pause` waits for a time given in the real agent's seconds. */
export async function serveSessions(
  options: ChannelOptions,
  pause: (seconds: number) => Promise<void>,
): Promise<never> {
  for (let attempt = 0; ; attempt++) {
    try {
      const control = await openControlChannel(options)
      attempt = 0
      control.on('message', (data: Buffer) => {
        try {
          handle(options, control, data)
        } catch (error) {
          console.error(messageOf(error))
        }
      })
      control.on('error', () => control.terminate())
      await once(control, 'close')
    } catch (error) {
      console.error(messageOf(error))
    }
    await pause(Math.min(FIRST_PAUSE_SECONDS * (1 + Math.random()) * 2 ** attempt, LONGEST_PAUSE_SECONDS))
  }
}

function handle(options: ChannelOptions, control: WebSocket, data: Buffer): void {
  const { type, payload } = decodeMessage(data)
  if (type !== 'interactive_shell') return
  const { Content } = StartMessage.parse(JSON.parse(payload.toString()))
  const task = PortTask.parse(JSON.parse(Content))
  const complete = (status: 'Success' | 'Failed', output: string) => {
    const report = { SchemaVersion: 1, TaskId: task.SessionId, FinalTaskStatus: status, Output: output }
    control.send(encodeMessage({ type: 'agent_task_complete', payload: jsonPayload(report) }))
  }
  runPortSession(options, task).then(
    () => complete('Success', ''),
    (error: unknown) => complete('Failed', messageOf(error)),
  )
}
