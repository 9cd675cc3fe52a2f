import { rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { BalancerSocket } from '../../machines/balancer.ts'
import { openRelay, type Relay } from './relay.ts'

/** Where the host can reach a load balancer's listener. */
interface BalancerEndpoint {
  addresses: string[]
  port: number
  /** `127.0.0.1:40123` */
  endpoint: string
}

export const ENDPOINTS_FILE = 'balancers.json'

/** Opens a loopback port for each listener, keeps it for the listener's lifetime, and writes the list to a file. */
export function createBalancerRelays(state: string) {
  const relays = new Map<string, Relay>()
  return async (sockets: readonly BalancerSocket[]): Promise<void> => {
    for (const [socket, relay] of relays) {
      if (sockets.some((one) => one.socket === socket)) continue
      relay.close()
      relays.delete(socket)
    }
    const endpoints: BalancerEndpoint[] = []
    for (const { addresses, port, socket } of sockets) {
      const relay = relays.get(socket) ?? (await openRelay(socket, 0))
      relays.set(socket, relay)
      endpoints.push({ addresses, port, endpoint: `127.0.0.1:${relay.port}` })
    }
    const file = join(state, ENDPOINTS_FILE)
    await writeFile(`${file}.part`, JSON.stringify(endpoints))
    await rename(`${file}.part`, file)
  }
}
