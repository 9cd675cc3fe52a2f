import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:net'
import { pipeline } from 'node:stream'

/** A socket stays in the network in which it was opened, also after it has been sent to another process. */
const LISTEN = `require('net').createServer({ pauseOnConnect: true }, (socket) => process.send('connection', socket))
  .listen(process.argv[1], '127.0.0.1', () => process.send('ready'))
process.on('disconnect', () => process.exit())`

/**
 * Lets a server on this process's loopback answer at the same URL in a runner's network namespace.
 * @param enter the command prefix that enters it
 * @returns a function that ends this
 */
export async function relayInto([program, ...args], url) {
  const { port } = new URL(url)
  const child = spawn(program, [...args, process.execPath, '-e', LISTEN, port], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  })
  await once(child, 'message')
  child.on('message', (_, socket) => pipeline(socket, connect(Number(port), '127.0.0.1'), socket, () => {}))
  return () => child.disconnect()
}
