import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

// Plain JavaScript with no package: this runs before anything is installed.

export const root = fileURLToPath(new URL('..', import.meta.url))
export const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'rke2-action')

/** Set by .ci/run: what can't run is an error, and is not left out. */
export const mustRunEverything = Boolean(process.env.TEST_EVERYTHING)

/** A user's PATH often lacks the folders of nft, sysctl and iptables. */
export function addSystemFoldersToPath() {
  const folders = (process.env.PATH ?? '').split(':')
  const missing = ['/usr/local/sbin', '/usr/sbin', '/sbin'].filter((folder) => !folders.includes(folder))
  process.env.PATH = [...folders, ...missing].join(':')
}

/** On standard error, as a program's output may be read by another one. */
export const say = (line) => console.error(`\u001b[2mset-up\u001b[22m  ${line}`)

export function has(command) {
  try {
    execFileSync('sh', ['-c', `command -v "$0"`, command], { stdio: 'ignore' })
    return true
  } catch {
    return false
  }
}

export const run = (command, args, options = {}) =>
  execFileSync(command, args, { cwd: root, stdio: ['ignore', 'inherit', 'inherit'], ...options })

/** Node older than 26 would fail later with a message that helps nobody. */
export function requireNode() {
  if (Number(process.versions.node.split('.')[0]) >= 26) return
  console.error(`rke2-action needs Node.js 26 or newer; this is ${process.version}. See https://nodejs.org`)
  process.exit(1)
}

/** Compares the `packages` of two lock files. Optional ones may be missing, because most are for other platforms. */
export const isInstalled = (locked, installed) =>
  Object.entries(locked).every(([path, { version, optional }]) =>
    installed[path] ? installed[path].version === version : !path || Boolean(optional),
  )

/** `npm ci`, unless npm's own record says that the packages of package-lock.json are installed. */
export function ensurePackages() {
  const [locked, installed] = ['package-lock.json', 'node_modules/.package-lock.json']
    .map((name) => join(root, name))
    .map((file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).packages : {}))
  if (isInstalled(locked, installed)) return
  say('installing npm packages (npm ci)')
  run('npm', ['ci', '--no-audit', '--no-fund', '--loglevel=error'], { stdio: ['ignore', 2, 2] })
}
