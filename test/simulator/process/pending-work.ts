import { subscribe } from 'node:diagnostics_channel'
import fs from 'node:fs/promises'
import { Agent, type ClientRequest } from 'node:http'
import { syncBuiltinESMExports } from 'node:module'
import type { Socket } from 'node:net'
import { setImmediate } from 'node:timers'
import zlib from 'node:zlib'

// What takes real time in this process. Virtual time stands still meanwhile, so the machine's speed changes no result.

/** Node's names for a file operation, a write, a connection attempt, a child process and a module that is being loaded. */
const BUSY = /Req|WriteWrap|ConnectWrap|ProcessWrap|MessagePort/

const requests = new Set<ClientRequest>()
const { addRequest } = Agent.prototype
Agent.prototype.addRequest = function countRequest(request: ClientRequest, ...rest) {
  requests.add(request.once('close', () => requests.delete(request)))
  return addRequest.call(this, request, ...rest)
}

// Node compresses in other threads, and doesn't list that as a resource.
const compressor = Object.getPrototypeOf(Object.getPrototypeOf(zlib.Gzip.prototype))
const { _transform: transform } = compressor
const compressing = new Set<zlib.Gzip>()
compressor._transform = function countChunk(chunk, encoding, done) {
  compressing.add(this)
  transform.call(this, chunk, encoding, (...result) => {
    compressing.delete(this)
    done(...result)
  })
}
/** A stream that nobody reads has stopped working. */
const isCompressing = (stream: zlib.Gzip) => !stream.destroyed && !stream.readableLength

// Nor does it list reading or writing a whole file.
const fileJobs = new Set<Promise<unknown>>()
for (const name of ['readFile', 'writeFile', 'appendFile']) {
  const work = fs[name]
  fs[name] = (...args) => {
    const job = work(...args).finally(() => fileJobs.delete(job))
    fileJobs.add(job)
    return job
  }
}
syncBuiltinESMExports()

const sockets = new Set<Socket>()
for (const channel of ['net.client.socket', 'net.server.socket'])
  subscribe(channel, ({ socket }) => {
    // The kernel would hold small writes back for some real milliseconds.
    sockets.add(socket.setNoDelay().once('close', () => sockets.delete(socket)))
  })

let lastTraffic = 0
let arriving = 0

/** What is sent through loopback is read at the event loop's next poll, so a quiet turn shows that it has arrived. */
function hasTraffic(): boolean {
  if (arriving) return true
  let traffic = sockets.size
  for (const socket of sockets)
    traffic += socket.bytesRead + (socket.bytesWritten ?? 0) + Number(socket.writableEnded)
  if (traffic !== lastTraffic) {
    lastTraffic = traffic
    arriving++
    setImmediate(() => setImmediate(() => arriving--))
  }
  return arriving > 0
}

let answering = 0

/** Runs a server's handler of a request. The handler may sleep, so meanwhile its request doesn't hold the time. */
export async function whileAnswering(work: () => unknown): Promise<unknown> {
  answering++
  try {
    return await work()
  } finally {
    answering = Math.max(0, answering - 1)
  }
}

/** For the start of a test: what earlier ones have left open does not count. */
export function forgetPendingWork(): void {
  requests.clear()
  sockets.clear()
  compressing.clear()
  fileJobs.clear()
  answering = 0
}

export const hasPendingWork = (): boolean =>
  requests.size > answering ||
  fileJobs.size > 0 ||
  hasTraffic() ||
  [...compressing].some(isCompressing) ||
  process.getActiveResourcesInfo().some((name) => BUSY.test(name))
