import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { pipeline } from 'node:stream/promises'
import { createGzip } from 'node:zlib'
import type { Context } from '../../context/context.ts'
import { retry } from '../../platform/aws/retry.ts'
import type { NodeAddress } from '../../platform/nodes/node-runner.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { explainSessionError, mayConnectLater } from './explain-session-error.ts'
import { openTunnel } from './tunnel.ts'

interface Transfer<Result = unknown> {
  /** The reason shown in the session history, such as `restore`. */
  readonly reason: string
  /** What messages call the data, such as `the snapshot`. */
  readonly what: string
  /** What to do if there is no session. */
  readonly next: string
  read(): AsyncIterable<Uint8Array>
  /** Runs the script that listens on this port of the node, greets, and then reads gzip. */
  receive(context: Context, port: string): Promise<Result>
}

const CLOSED = ['EPIPE', 'ECONNRESET', 'ERR_STREAM_PREMATURE_CLOSE']

const waitOf = (context: Context, { what, next }: Transfer) => ({
  ...context,
  what: `a session for ${what}`,
  withinSeconds: 120,
  next,
})

/** Sends data to a node through a port session: commands are too small for it, and stay in the history of the account. */
export async function sendStream<Result>(
  context: Context,
  node: NodeAddress,
  transfer: Transfer<Result>,
): Promise<Result> {
  // The receiver of a run that was killed may still listen.
  const port = randomInt(20_000, 30_000)
  const options = {
    instanceId: node.instanceId,
    port,
    reason: `rke2-action ${transfer.reason}`,
    ssm: () => context.aws.ssm,
    log: context.log,
  }
  const tunnel = await retry(waitOf(context, transfer), mayConnectLater, () => openTunnel(options)).catch(
    (error: unknown) => {
      throw explainSessionError(error, node.name)
    },
  )
  const local = createServer({ pauseOnConnect: true }, tunnel.accept)
  try {
    await once(local.listen(0, '127.0.0.1'), 'listening')
    const received = new AbortController()
    const [result] = await runTogether(context, [
      (own) => transfer.receive(own, String(port)).finally(() => received.abort()),
      async (own) => {
        const signal = anySignal(own.signal, received.signal)
        try {
          const socket = await awaitReceiver(
            { ...own, signal },
            transfer,
            (local.address() as AddressInfo).port,
          )
          await pipeline(transfer.read(), createGzip(), socket, { signal })
        } catch (error) {
          // If the receiver has ended or closed the connection, its answer says why.
          if (!signal.aborted && !CLOSED.includes((error as NodeJS.ErrnoException).code ?? '')) throw error
        }
      },
    ])
    return result
  } finally {
    local.close()
    // AWS ends an idle session by itself.
    await tunnel.close().catch(() => undefined)
  }
}

/** A session accepts connections also while nothing listens behind it, so the receiver speaks first. */
const awaitReceiver = (context: Context, transfer: Transfer, port: number) =>
  waitFor({
    ...waitOf(context, transfer),
    probe: async () => {
      const socket = connect(port, '127.0.0.1')
      const greeted = await new Promise((resolve) => {
        socket.setTimeout(5_000).once('data', resolve)
        for (const event of ['close', 'error', 'timeout']) socket.once(event, () => resolve(false))
      })
      if (greeted) return { done: socket }
      socket.destroy()
      return { notYet: 'the node is not listening yet' }
    },
  })
