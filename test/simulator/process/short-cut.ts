import { current } from './current.ts'
import { ownError } from './own-error.ts'

export const SDK_CLIENT = '@smithy/core/client'

/** Lets the clients of a simulated process try a direct call first. */
export function addShortCut(client): void {
  const { send } = client
  client.send = async function sendOrAsk(command, options) {
    const { running } = current

    const never = new Promise(() => {})
    if (running.hasEnded) return never
    const output = await running
      .shortCut(this, command, options)
      ?.catch((error) => Promise.reject(ownError(error)))
      .finally(() => running.hasEnded && never)
    return output ?? send.call(this, command, options)
  }
}
