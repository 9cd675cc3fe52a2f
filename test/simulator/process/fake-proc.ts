import { createRequire } from 'node:module'

const { readFileSync, readlinkSync } = createRequire(import.meta.url)('node:fs')

/** Functions of `node:fs` with a /proc that has only what identifies a process: see proc(5). macOS has none at all. */
export function fakeProc(isRunning: (pid: number) => boolean) {
  function read(path: string): string {
    if (path === '/proc/sys/kernel/random/boot_id') return 'a-boot\n'
    if (path === '/proc/self/ns/pid') return 'pid:[4026531836]'
    const [, pid] = /^\/proc\/(\d+)\/stat$/.exec(path) ?? []
    // Field 22 is the start time.
    if (pid && isRunning(Number(pid))) return `${pid} (node) R${' 1'.repeat(19)}`
    throw Object.assign(new Error(`ENOENT: ${path}`), { code: 'ENOENT' })
  }
  const withProc =
    (real) =>
    (path, ...options) =>
      String(path).startsWith('/proc/') ? read(path) : real(path, ...options)
  return { readFileSync: withProc(readFileSync), readlinkSync: withProc(readlinkSync) }
}
