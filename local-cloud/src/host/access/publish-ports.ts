import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Server } from 'node:net'
import type { BalancerSocket } from '../../machines/balancer.ts'
import { createRelayServer } from '../launcher/relay.ts'
import { IN_HOST_NETWORK } from './host-network.ts'

// A socket stays in the network namespace in which it was opened. The launcher can't open it: ports below 1024 need root.
const LISTEN = `const server = require('net').createServer()
server.on('error', ({ code }) => process.send(code, () => process.exit()))
server.listen(Number(process.argv[1]), '127.0.0.1', () => process.send('', server))`

interface Listener {
  readonly addresses: readonly string[]
  readonly port: number
}

export interface PublishedPorts {
  /** Whether the listener is open. Those of a new load balancer are not until it is active. */
  isOpen(listener: Listener): boolean
  /** Forwards a port of the host's loopback to a listener of a load balancer. @throws Error with the reason, such as EADDRINUSE */
  publish(port: number, listener: Listener): Promise<void>
  /** `127.0.0.1:80`, if the listener is published. */
  endpointOf(listener: Listener): string | undefined
  /** Takes the listeners that exist now, and closes the ports of all others. */
  setListeners(sockets: readonly BalancerSocket[]): void
}

export function createPublishedPorts(): PublishedPorts {
  /** By the path of the listener's socket. */
  const published = new Map<string, { port: number; server: Server }>()
  let listeners: readonly BalancerSocket[] = []
  const socketOf = ({ addresses: [address = ''], port }: Listener) =>
    listeners.find((one) => one.port === port && one.addresses.includes(address))?.socket ?? ''
  return {
    isOpen: (listener) => Boolean(socketOf(listener)),
    async publish(port, listener) {
      const socket = socketOf(listener)
      if (!socket) throw new Error('the load balancer has no such listener')
      if (published.get(socket)?.port === port) return
      const server = createRelayServer(socket).listen(await listenOnHost(port))
      published.get(socket)?.server.close()
      published.set(socket, { port, server })
    },
    endpointOf(listener) {
      const found = published.get(socketOf(listener))
      return found && `127.0.0.1:${found.port}`
    },
    setListeners(sockets) {
      listeners = sockets
      for (const [socket, { server }] of published) {
        if (sockets.some((one) => one.socket === socket)) continue
        server.close()
        published.delete(socket)
      }
    },
  }
}

async function listenOnHost(port: number): Promise<Server> {
  const [program, ...args] = [...IN_HOST_NETWORK, process.execPath, '-e', LISTEN, String(port)] as const
  const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'ignore', 'ipc'] })
  const ended = once(child, 'close').then(() => ['the local cloud does not run as root'])
  const [fault, server] = await Promise.race([once(child, 'message'), ended])
  child.kill()
  await ended
  if (fault) throw new Error(fault)
  return server
}
