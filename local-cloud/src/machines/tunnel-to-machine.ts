import type { IncomingMessage } from 'node:http'
import { connect } from 'node:net'
import type { Duplex } from 'node:stream'
import type { Names } from './resolver.ts'

/** Serves the host as a proxy, so that it reaches the addresses of machines, and names that they know: `CONNECT 192.168.10.5:6443`. */
export const tunnelToMachine =
  (names: () => Names) => (request: IncomingMessage, client: Duplex, head: Buffer) => {
    const [host = '', port] = (request.url ?? '').split(':')
    const machine = connect({ host: names()[host]?.[0] ?? host, port: Number(port) || 0 })
    machine.on('error', () => client.destroy()).on('close', () => client.destroy())
    client.on('error', () => machine.destroy()).on('close', () => machine.destroy())
    machine.once('connect', () => {
      client.write('HTTP/1.1 200 Connection established\r\n\r\n')
      machine.write(head)
      client.pipe(machine).pipe(client)
    })
  }
