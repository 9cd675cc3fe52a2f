import { setMaxListeners } from 'node:events'
import type { Socket } from 'node:net'
import type { NodeAddress } from '../../platform/nodes/node-runner.ts'
import { systemClock } from '../../runtime/clock.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import type { Log } from '../../runtime/log.ts'
import type { Tunnel } from './tunnel.ts'

/**
 * Sessions with equivalent servers. New connections use the current server. Its agent sends at most 1 MB/s in each session, so
 * connections that are busy at the same time get a session each.
 */
export interface SessionPool {
  /**
   * Forwards a connection through a session that is not busy. It stays in that session, so it is worth waiting for one.
   * @param mayWait whether to wait for a session that is being opened, rather than share a busy one
   * @returns false if the connection has to wait
   */
  accept(socket: Socket, mayWait: boolean): boolean
  /** Opens more sessions for so many waiting connections, up to the limit. `onChange` is called when each attempt has ended. */
  grow(waiting: number, onChange: () => void): void
  /** Why to connect to another server; undefined if there is no problem. */
  problem(): string | undefined
  /**
   * Tries one server after another, the current one last. Existing connections keep their session.
   * @returns the errors of all servers; empty if one of them works
   */
  connect(): Promise<unknown[]>
  /** Notes which sessions are busy, and closes those that are no longer needed. Call it several times a second. */
  maintain(): void
  /** Also closes sessions that are still being opened. */
  close(): Promise<void>
}

const MAX_SESSIONS = 8
const IDLE_MS = 60_000
// A session is busy for this long after it got a connection, or transferred more than the events of a watch between two checks.
const BUSY_MS = 1_000
const BUSY_BYTES = 32 * 1024
// How long to stop opening sessions after AWS has refused one.
const GROW_PAUSE_MS = 30_000

interface PooledSession<T> {
  readonly tunnel: Tunnel
  readonly target: T
  /** Its connections, with the bytes that each had transferred at the last check. */
  readonly sockets: Map<Socket, number>
  acceptedAt: number
  transferredAt: number
  usedAt: number
}

const noServer = () =>
  new UserError('no server of the cluster is running', {
    code: 'no-running-server',
    hint: 'Start a server, or run the cluster action again, which starts or replaces stopped servers.',
  })

export function createSessionPool<T extends NodeAddress>({
  targets,
  open,
  log,
  now = systemClock.steady,
}: {
  /** Fetches the servers to choose from. Called before each attempt. */
  targets(): Promise<readonly T[]>
  /** `signal` is aborted when the pool is closed. */
  open(target: T, signal: AbortSignal): Promise<Tunnel>
  log: Log
  now?: () => number
}): SessionPool {
  const sessions = new Set<PooledSession<T>>()
  /** The sessions for new connections. They have the same server. */
  let current = new Set<PooledSession<T>>()
  /** Sessions that are being opened or closed. */
  const pending = new Set<Promise<unknown>>()
  const closed = new AbortController()
  setMaxListeners(0, closed.signal)
  let growing = 0
  let growFrom = 0

  const track = <Result>(work: Promise<Result>): Promise<Result> => {
    pending.add(work)
    return work.finally(() => pending.delete(work))
  }

  const drop = (session: PooledSession<T>) => {
    if (!sessions.delete(session)) return
    current.delete(session)
    const { tunnel } = session
    const warn = (error: unknown) =>
      log.warning(
        `session ${tunnel.sessionId} could not be closed, and stays open until its idle timeout: ${firstLineOf(error)}`,
      )
    void track(tunnel.close().catch(warn))
  }

  const add = async (target: T): Promise<PooledSession<T>> => {
    closed.signal.throwIfAborted()
    const tunnel = await open(target, closed.signal)
    const session = { tunnel, target, sockets: new Map(), acceptedAt: 0, transferredAt: 0, usedAt: now() }
    sessions.add(session)
    void tunnel.ended.then((reason) => {
      if (sessions.has(session)) log.info(`the session with ${target.name} has ended: ${reason}`)
      drop(session)
    })
    if (closed.signal.aborted) drop(session)
    return session
  }

  const isTransferring = ({ sockets, transferredAt }: PooledSession<T>) =>
    sockets.size > 0 && now() - transferredAt < BUSY_MS
  const isBusy = (session: PooledSession<T>) =>
    isTransferring(session) || (session.sockets.size > 0 && now() - session.acceptedAt < BUSY_MS)
  const room = () => (now() < growFrom ? 0 : MAX_SESSIONS - current.size - growing)

  const problem = () => {
    for (const { tunnel, target } of current) {
      const found = tunnel.problem()
      if (found) return `${target.name}: ${found}`
    }
    return current.size ? undefined : 'there is no session'
  }

  return {
    problem,
    accept(socket, mayWait) {
      if (problem()) return false
      // Take the first free session, so that the later ones become idle.
      const free = [...current].find((one) => !isBusy(one))
      if (!free && mayWait && (growing > 0 || room() > 0)) return false
      const session = free ?? [...current].reduce((a, b) => (b.sockets.size < a.sockets.size ? b : a))
      session.sockets.set(socket, 0)
      session.acceptedAt = session.usedAt = now()
      socket.once('close', () => session.sockets.delete(socket))
      session.tunnel.accept(socket)
      return true
    },
    grow(waiting, onChange) {
      const group = current
      const [first] = group
      if (!first || problem()) return
      // With a spare session, a request does not wait behind downloads.
      const wanted = waiting || Number([...group].every(isTransferring))
      for (let more = Math.min(wanted - growing, room()); more > 0; more--) {
        growing++
        void track(add(first.target))
          .then((session) => sessions.has(session) && group.add(session))
          .catch((error: unknown) => {
            if (now() >= growFrom && !closed.signal.aborted)
              log.warning(
                `connections share sessions, because no more could be opened: ${firstLineOf(error)}`,
              )
            growFrom = now() + GROW_PAUSE_MS
          })
          .finally(() => {
            growing--
            onChange()
          })
      }
    },
    async connect() {
      const [last] = current
      const isCurrent = ({ instanceId }: NodeAddress) => Number(instanceId === last?.target.instanceId)
      const failures: unknown[] = []
      for (const target of (await targets()).toSorted((a, b) => isCurrent(a) - isCurrent(b))) {
        try {
          const session = await track(add(target))
          current = new Set(sessions.has(session) ? [session] : [])
          log.info(`new connections use ${target.name} (session ${session.tunnel.sessionId})`)
          return []
        } catch (error) {
          if (!closed.signal.aborted) log.warning(`${target.name}: ${firstLineOf(error)}`)
          failures.push(error)
        }
      }
      return failures.length ? failures : [noServer()]
    },
    maintain() {
      const [first] = current
      const keepsSpare = [...current].some(isTransferring)
      for (const session of sessions) {
        if (newBytes(session.sockets) > BUSY_BYTES) session.transferredAt = now()
        // The tunnel may still be sending for a socket that is closed.
        if (session.tunnel.connections()) session.usedAt = now()
        else if (!current.has(session)) drop(session)
        else if (session !== first && !keepsSpare && now() - session.usedAt > IDLE_MS) drop(session)
      }
    },
    async close() {
      closed.abort()
      for (const session of sessions) drop(session)
      while (pending.size) await Promise.allSettled([...pending])
    },
  }
}

/** The bytes that the connections have transferred since the last call. */
function newBytes(sockets: Map<Socket, number>): number {
  let sum = 0
  for (const [socket, before] of sockets) {
    const total = socket.bytesRead + socket.bytesWritten
    sockets.set(socket, total)
    sum += total - before
  }
  return sum
}
