import type { WebSocket } from 'ws'
import { isData, typeOf } from '../../../../machines/agent/session/session-message.ts'
import type { Faults } from '../../../world/faults.ts'

/** Whether to deliver a client's message. If not, an injected fault has closed its connection. */
export function deliversToAgent(faults: Faults, client: WebSocket, message: Buffer): boolean {
  if (!isData(message)) return true
  if (faults.triggers('session-cut:close')) client.close(1000)
  else if (faults.triggers('session-cut:drop')) client.terminate()
  else return true
  return false
}

/** Whether to deliver an agent's message to the client. */
export const deliversToClient = (faults: Faults, message: Buffer): boolean =>
  typeOf(message) !== 'acknowledge' || !faults.triggers('lost-acknowledgement')
