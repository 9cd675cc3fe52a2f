import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'
import { type Play, play } from '../simulator/play.ts'
import { current, type Running } from '../simulator/process/current.ts'
import { loadProgram } from '../simulator/process/load-program.ts'
import { seededRandom } from '../simulator/process/timers.ts'
import { createExpired, slowDown } from './many-expired.ts'

const LATENCY_MS = 100

/**
 * Runs commands at the same time, each in a simulated process of its own. Only for benchmarks: afterwards this process can't run
 * a command on its own any more.
 */
async function runTogether({ run, time }: Play, lines: readonly string[]) {
  const processes = new AsyncLocalStorage<{ running?: Running }>()
  // One sequence for all, because processes with the same random numbers would retry in step.
  const random = seededRandom()
  Object.defineProperty(current, 'running', {
    get: () => processes.getStore()?.running,
    set: (running) =>
      Object.assign(processes.getStore() ?? {}, { running: Object.assign(running, { random }) }),
  })
  const { after, runUntil } = time
  const waits = new Map<() => boolean, () => void>()
  time.after = (milliseconds, fire, owner) => after(milliseconds, AsyncResource.bind(fire), owner)
  // Only one loop may move the time.
  time.runUntil = (isDone) => new Promise((resolve) => waits.set(isDone, resolve))
  time.pass = time.sleep
  let isOver = false
  const results = Promise.all(lines.map((line) => processes.run({}, () => run(line)))).finally(() => {
    isOver = true
  })
  await runUntil(() => {
    for (const [isDone, resolve] of waits) if (isDone() && waits.delete(isDone)) resolve()
    return isOver
  })
  return results
}

/** Starts clusters together with a sweep of expired ones, at AWS's pace and under its rate limits. */
export async function startTogether(clusters: number, expired: number, source?: string) {
  const loaded = await loadProgram(source)
  let isBusy = false
  // Separate processes share no module, and so no pacer.
  const program = {
    ...loaded,
    shared: (isAction: boolean) => (isBusy ? loaded.start() : loaded.shared(isAction)),
  }
  const user = await play({ program, sendsAll: () => isBusy })
  const { account, time, world } = user
  world.quotas.set('L-1216C47A', 5000)
  world.quotas.set('L-69A177A2', 100)
  await createExpired(
    user,
    Array.from({ length: expired }, (_, index) => `old-${index}`),
  )
  const { PutParameter: unthrottled } = account.handlers.ssm
  const counts = slowDown(user)
  const { PutParameter: throttled } = account.handlers.ssm
  // A node's script retries a throttled write, and its mock can't.
  account.handlers.ssm.PutParameter = (input, call) =>
    (call.accessKeyId === world.userKey.accessKeyId ? throttled : unthrottled)(input, call)
  const { serve } = account
  account.serve = (...request) => time.sleep(LATENCY_MS).then(() => serve(...request))
  isBusy = true
  const ups = Array.from(
    { length: clusters },
    (_, index) => `up pr-${index} --servers 3 --agents 1 --checks api --ttl 4h`,
  )
  const [sweep, ...starts] = await runTogether(user, ['sweep', ...ups])
  user.close()
  return { sweep, starts, ...counts }
}
