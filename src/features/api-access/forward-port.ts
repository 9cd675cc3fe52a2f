import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { systemClock } from '../../runtime/clock.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import type { Log } from '../../runtime/log.ts'
import type { SessionPool } from './session-pool.ts'

export interface Forwarding {
  /** The local port on 127.0.0.1. It does not change when another server takes over. */
  readonly port: number
  /** Closes the port, but not the sessions. */
  close(): void
}

const POLL_EVERY_MS = 250
// Pause before the next failover. It doubles while failovers follow each other quickly.
const FIRST_PAUSE_MS = 500
const LONGEST_PAUSE_MS = 15_000
const CALM_MS = 30_000
// How long a new connection waits while no server is available. kubectl gives up after 10 s.
const MAX_WAIT_MS = 15_000
// How long a connection waits for a session of its own, before it shares a busy one.
const SESSION_WAIT_MS = 3_000

/** Opens a local port that forwards connections to the current server, and fails over to another server if that one has a problem. */
export async function forwardPort(
  pool: SessionPool,
  { log, signal }: { log: Log; signal: AbortSignal },
): Promise<Forwarding> {
  /** Connections that wait for a server or a session, and since when. */
  const held = new Map<Socket, number>()
  const releaseHeld = () => {
    for (const [socket, since] of held) {
      const waited = systemClock.steady() - since
      if (pool.accept(socket, waited < SESSION_WAIT_MS)) held.delete(socket)
      else if (waited > MAX_WAIT_MS) socket.destroy()
    }
    if (!signal.aborted) pool.grow(held.size, releaseHeld)
  }
  const accept = (socket: Socket) => {
    held.set(socket, systemClock.steady())
    socket.on('error', () => {})
    socket.on('close', () => {
      held.delete(socket)
      // Its session may be free now.
      setImmediate(releaseHeld)
    })
    releaseHeld()
  }

  const server = createServer({ pauseOnConnect: true }, accept)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  void supervise(pool, releaseHeld, { log, signal })
  return {
    port: (server.address() as AddressInfo).port,
    close() {
      server.close()
      for (const socket of held.keys()) socket.destroy()
    },
  }
}

async function supervise(
  pool: SessionPool,
  releaseHeld: () => void,
  { log, signal }: { log: Log; signal: AbortSignal },
): Promise<void> {
  let pause = FIRST_PAUSE_MS
  let failedOverAt = Number.NEGATIVE_INFINITY
  while (!signal.aborted) {
    pool.maintain()
    releaseHeld()
    const problem = pool.problem()
    const sinceFailover = systemClock.steady() - failedOverAt
    if (problem && sinceFailover >= pause) {
      log.info(`connecting to another server, because ${problem}`)
      pause = sinceFailover > CALM_MS ? FIRST_PAUSE_MS : Math.min(pause * 2, LONGEST_PAUSE_MS)
      await pool.connect().catch((error: unknown) => log.warning(firstLineOf(error)))
      failedOverAt = systemClock.steady()
    } else await systemClock.sleep(POLL_EVERY_MS, signal).catch(() => undefined)
  }
}
