import type { Writable } from 'node:stream'

/** Joins the writes that follow in this tick into one system call. With thousands of small messages a second, those calls are most of the work. */
export function batchWrites(stream: Writable): void {
  if (stream.writableCorked) return
  stream.cork()
  process.nextTick(() => stream.uncork())
}
