import { connect, createServer, type Socket } from 'node:net'
import { log } from '../log.ts'
import { readSavedServers, saveServers } from './saved-servers.ts'

export interface LoadBalancer {
  /** Whether it has started with the servers from before a restart. */
  readonly isRestored: boolean
  /** Sets the known servers as `host:port`. Failed ones are tried last. */
  setServers(addresses: readonly string[]): void
}

// RKE2's load balancer checks its servers every second (recorded on etcd and RKE2).
const CHECK_MS = 1_000
const DIAL_MS = 1_000

/**
 * Forwards TCP from 127.0.0.1:`port` to the first healthy server, and closes the connections of a server that fails.
 * `first` is the server from the configuration, and the last resort.
 */
export function startLoadBalancer(name: string, port: number, first: string): LoadBalancer {
  const saved = readSavedServers(name, first)
  let servers = saved.length ? saved : [first]
  const failed = new Set<string>()
  const open = new Map<Socket, string>()

  const serve = async (client: Socket) => {
    client.on('error', () => client.destroy())
    const byHealth = servers.toSorted((a, b) => Number(failed.has(a)) - Number(failed.has(b)))
    for (const address of new Set([...byHealth, first])) {
      const server = await dial(address)
      if (!server) continue
      open.set(client, address)
      client.once('close', () => {
        open.delete(client)
        server.destroy()
      })
      server.once('close', () => client.destroy())
      client.pipe(server).pipe(client)
      return
    }
    client.destroy()
  }
  const check = async (address: string) => {
    const socket = await dial(address)
    socket?.destroy()
    if (socket) failed.delete(address)
    else if (!failed.has(address)) {
      failed.add(address)
      log.info(`Server ${address}@ACTIVE->FAILED from failed health check`)
      for (const [client, to] of open) if (to === address) client.destroy()
    }
  }
  setInterval(() => {
    for (const address of servers) void check(address)
  }, CHECK_MS)
  createServer((client) => void serve(client)).listen(port, '127.0.0.1')
  log.info(`Running load balancer ${name} 127.0.0.1:${port} -> [] [default: ${first}]`)
  return {
    isRestored: saved.length > 0,
    setServers(addresses) {
      const next = addresses.length ? [...addresses].sort((a, b) => a.localeCompare(b)) : [first]
      if (next.join() === [...servers].sort((a, b) => a.localeCompare(b)).join()) return
      servers = next
      saveServers(name, first, next)
      log.info(`Updated load balancer ${name} server addresses -> [${next.join(' ')}] [default: ${first}]`)
    },
  }
}

/** Connects to a server; undefined when that takes more than a second. */
function dial(address: string): Promise<Socket | undefined> {
  const [host = '', port] = address.split(/:(?=\d+$)/)
  return new Promise((resolve) => {
    const socket = connect({ host, port: Number(port) })
    const giveUp = () => {
      socket.destroy()
      resolve(undefined)
    }
    socket.setTimeout(DIAL_MS, giveUp)
    socket.once('error', giveUp)
    socket.once('connect', () => {
      socket.setTimeout(0)
      socket.off('error', giveUp).on('error', () => socket.destroy())
      resolve(socket)
    })
  })
}
