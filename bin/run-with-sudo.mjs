import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { cache, root } from './set-up.mjs'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP']

/** Where the tests and kubectl write, and npm, pip and Go when they fetch tools. */
function writtenFolders() {
  const { npm_config_cache, GOPATH, GOMODCACHE, GOCACHE } = process.env
  const inHome = ['.cache', '.config', '.kube', '.npm', 'go'].map((name) => join(homedir(), name))
  const folders = [root, cache, dirname(cache), ...inHome, npm_config_cache, GOPATH, GOMODCACHE, GOCACHE]
  // One of these may be shared with others, such as /tmp.
  return folders.filter(
    (folder) => folder && (!existsSync(folder) || statSync(folder).uid === process.getuid()),
  )
}

/**
 * Runs Node as root, with this user's environment. It is one call of sudo, which asks at most once, and needs no ticket afterwards.
 * @returns the exit code, or undefined if sudo refused
 */
export async function runWithSudo(args) {
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-sudo-'))
  const request = join(directory, 'request.json')
  // In a file, because sudo-rs has no -E, and arguments are logged: the address of a proxy may contain a password.
  writeFileSync(request, JSON.stringify({ args, env: process.env, folders: writtenFolders() }))
  const sudo = spawn('sudo', [process.execPath, join(root, 'bin/under-sudo.mjs'), request], {
    stdio: ['pipe', 'inherit', 'inherit'],
  })
  let isInterrupted = false
  const interrupt = () => {
    isInterrupted = true
    // A user may not signal root's processes, so these end when the pipe closes. The signal is for a sudo that still asks.
    sudo.stdin.destroy()
    if (existsSync(request)) sudo.kill()
  }
  sudo.on('error', () => undefined)
  for (const signal of SIGNALS) process.on(signal, interrupt)
  const status = await new Promise((resolve) => sudo.on('close', resolve))
  for (const signal of SIGNALS) process.off(signal, interrupt)
  const isRefused = existsSync(request) && !isInterrupted
  rmSync(directory, { recursive: true, force: true })
  return isRefused ? undefined : (status ?? 1)
}
