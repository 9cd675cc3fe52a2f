import { type ChildProcess, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import * as z from 'zod'
import { deferred } from '../../../../src/runtime/deferred.ts'
import program from './notify-sockets.py'

/** A message sent with sd_notify(3). */
export interface Notification {
  /** Pid of the sender in the cloud's pid namespace; 0 when it has exited in the meantime. */
  pid: number
  /** Lines of `KEY=value`. */
  message: string
}

export interface NotifySockets {
  /** Starts receiving datagrams at this path. Resolves when it listens. */
  listen(path: string, onNotification: (notification: Notification) => void): Promise<void>
  close(path: string): void
}

interface Listener {
  onNotification: (notification: Notification) => void
  listening: Promise<void>
  become: () => void
}

const HelperLine = z.union([z.tuple([z.string(), z.int(), z.string()]), z.tuple([z.string()])])

/**
 * Notification sockets of all services, served by one small helper process. It is started on demand,
 * because most programs need none.
 */
export function createNotifySockets(report: (error: unknown) => void): NotifySockets {
  const listeners = new Map<string, Listener>()
  let helper: ChildProcess | undefined

  const onLine = (line: string) => {
    const [path, pid, message] = HelperLine.parse(JSON.parse(line))
    if (pid === undefined || message === undefined) listeners.get(path)?.become()
    else listeners.get(path)?.onNotification({ pid, message })
  }
  const start = () => {
    const child = spawn('python3', ['-I', '-S', '-u', '-c', program], { stdio: ['pipe', 'pipe', 'inherit'] })
    const ended = (reason: unknown) => {
      helper = undefined
      report(new Error(`the notification helper has exited: ${String(reason)}`))
      for (const { become } of listeners.values()) become()
      listeners.clear()
    }
    child.once('error', ended).once('exit', (code, signal) => ended(signal ?? code))
    child.stdin.on('error', () => {
      // Its exit is reported by the `exit` event.
    })
    createInterface({ input: child.stdout }).on('line', onLine)
    return child
  }
  const order = (path: string, wanted: boolean) => {
    helper ??= start()
    helper.stdin?.write(`${JSON.stringify([path, wanted])}\n`)
  }
  return {
    listen(path, onNotification) {
      const known = listeners.get(path)
      if (known) return known.listening
      const { promise, resolve } = deferred<void>()
      listeners.set(path, { onNotification, become: resolve, listening: promise })
      order(path, true)
      return promise
    },
    close(path) {
      if (listeners.delete(path)) order(path, false)
    },
  }
}
