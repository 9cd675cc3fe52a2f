import { createRequire } from 'node:module'

const { readFileSync, readlinkSync } = createRequire(import.meta.url)('node:fs')

/** Functions of `node:fs` with the files that macOS lacks: os-release, and what identifies a process in proc(5). */
export function fakeProc(isRunning: (pid: number) => boolean) {
  function read(path: string): string {
    if (path === '/proc/sys/kernel/random/boot_id') return 'a-boot\n'
    if (path === '/proc/self/ns/pid') return 'pid:[4026531836]'
    if (path === '/etc/os-release') return 'NAME="Ubuntu"\nVERSION_ID="24.04"\n'
    const [, pid] = /^\/proc\/(\d+)\/stat$/.exec(path) ?? []
    // Field 22 is the start time.
    if (Number(pid) > 0 && isRunning(Number(pid))) return `${pid} (node) R${' 1'.repeat(19)}`
    throw Object.assign(new Error(`ENOENT: ${path}`), { code: 'ENOENT' })
  }
  const withProc =
    (real) =>
    (path, ...options) =>
      /^\/proc\/|^\/etc\/os-release$/.test(String(path)) ? read(path) : real(path, ...options)
  return { readFileSync: withProc(readFileSync), readlinkSync: withProc(readlinkSync) }
}
