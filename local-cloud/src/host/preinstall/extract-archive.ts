import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { type FileHandle, mkdir } from 'node:fs/promises'
import type { Writable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'
import { promisify } from 'node:util'

const PIECE_BYTES = 1024 ** 2

/**
 * Extracts a .tar.zst that may still be growing, and closes it.
 * @param written settles when the file is complete
 * @throws Error with the output of zstd and tar
 */
export async function extractArchive(file: FileHandle, written: Promise<unknown>, directory: string) {
  try {
    await mkdir(directory, { recursive: true })
    const script = 'set -o pipefail; zstd -dc | tar -x -b 512 --ignore-zeros --no-same-owner -C "$0"'
    const child = spawn('bash', ['-c', script, directory], { stdio: ['pipe', 'ignore', 'pipe'] })
    const [[code], errors] = await Promise.all([
      once(child, 'close'),
      text(child.stderr),
      // A broken pipe only follows from the failure of a program.
      follow(file, written, child.stdin).catch(() => undefined),
    ])
    if (code !== 0) throw new Error(errors.trim().split('\n')[0])
  } finally {
    await file.close()
  }
}

/** With a single buffer: the kernel would have to clear the pages of each new one. */
async function follow(file: FileHandle, written: Promise<unknown>, output: Writable): Promise<void> {
  const buffer = Buffer.allocUnsafe(PIECE_BYTES)
  const write = promisify((piece: Buffer, done: (error?: Error | null) => void) => output.write(piece, done))
  let isComplete = false
  void Promise.allSettled([written]).then(() => (isComplete = true))
  // `write` reports it too.
  output.on('error', () => undefined)
  try {
    for (let position = 0; ;) {
      const wasComplete = isComplete
      const { bytesRead } = await file.read(buffer, 0, PIECE_BYTES, position)
      position += bytesRead
      if (bytesRead) await write(buffer.subarray(0, bytesRead))
      else if (wasComplete) return
      else await setTimeout(20)
    }
  } finally {
    output.end()
  }
}
