import { setImmediate, setTimeout } from 'node:timers/promises'
import { hasPendingWork } from './process/pending-work.ts'

interface Timer {
  at: number
  readonly owner: unknown
  readonly fire: () => void
}

export type VirtualTime = ReturnType<typeof virtualTime>

/** Most work is done after a few turns of the event loop. For the rest, looking less often saves a core. */
const QUICK_TURNS = 50

/** Time that passes only while nothing else can go on, so a wait costs nothing. `start` is in milliseconds since the epoch. */
export function virtualTime(start: number) {
  let now = start
  const timers = new Set<Timer>()

  /** @returns what cancels it */
  function after(milliseconds: number, fire: () => void, owner?: unknown): () => void {
    const timer = { at: now + Math.max(0, Math.ceil(milliseconds) || 0), owner, fire }
    timers.add(timer)
    return () => void timers.delete(timer)
  }

  async function idle(): Promise<void> {
    await setImmediate()
    for (let turn = 0; hasPendingWork(); turn++) await (turn < QUICK_TURNS ? setImmediate() : setTimeout(1))
  }

  /** Moves on, by default to the next timer, and fires the timers that are due. */
  function advance(to?: number): void {
    let next = Number.POSITIVE_INFINITY
    for (const { at } of timers) next = Math.min(next, at)
    now = Math.max(now, to ?? next)
    for (const timer of timers) if (timer.at <= now && timers.delete(timer)) timer.fire()
  }

  let waiting = 0

  async function runUntil(isDone: () => boolean): Promise<void> {
    waiting++
    try {
      for (await idle(); !isDone(); await idle()) {
        if (!timers.size) throw new Error('nothing is left to wait for')
        advance()
      }
    } finally {
      waiting--
    }
  }

  /** Lets time pass whenever this process is idle, for code that a test calls itself. @returns what stops that */
  function keepRunning(): () => void {
    let isStopped = false
    async function run() {
      for (await idle(); !isStopped; await idle())
        if (timers.size && !waiting) advance()
        else await setTimeout(1)
    }
    void run()
    return () => {
      isStopped = true
    }
  }

  async function pass(milliseconds: number): Promise<void> {
    let isOver = false
    after(milliseconds, () => {
      isOver = true
    })
    await runUntil(() => isOver)
  }

  return {
    now: () => now,
    after,
    advance,
    idle,
    keepRunning,
    runUntil,
    pass,
    /** What is due meanwhile happens once, at the end: a month has millions of health checks. */
    async jump(milliseconds: number) {
      now += milliseconds
      await pass(0)
    },
    cancelAllOf(owner: unknown) {
      for (const timer of timers) if (timer.owner === owner) timers.delete(timer)
    },
    /** @returns what lets the timers go on */
    holdAllOf(owner: unknown) {
      const held = [...timers].filter((timer) => timer.owner === owner && timers.delete(timer))
      return () => {
        for (const timer of held) timers.add(timer)
      }
    },
    sleep: (milliseconds: number, signal?: AbortSignal) =>
      new Promise<void>((resolve, reject) => {
        signal?.throwIfAborted()
        const abort = () => {
          cancel()
          reject(signal?.reason)
        }
        const cancel = after(milliseconds, () => resolve(signal?.removeEventListener('abort', abort)))
        signal?.addEventListener('abort', abort, { once: true })
      }),
  }
}

/** For code that waits for one thing at a time: each sleep moves the time to its end at once. */
export function hurriedClock(start: number) {
  const { now, advance } = virtualTime(start)
  return { now, sleep: async (milliseconds: number) => advance(now() + Math.max(milliseconds, 1)) }
}
