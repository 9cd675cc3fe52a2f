import { spawnSync } from 'node:child_process'
import { isatty } from 'node:tty'
import { CLOUD_PROGRAMS, TEST_PROGRAMS } from './fetch-test-tools.mjs'
import { has } from './set-up.mjs'

// What this user can do on this machine, for plan-stages.mjs.

const works = (program, ...args) => spawnSync(program, args, { stdio: 'ignore' }).status === 0

export function probeRights() {
  const isRoot = process.getuid() === 0
  // Root in a container may lack the capabilities.
  const root = isRoot && works('unshare', '--mount', '--net', 'true')
  // With the mapping, because Ubuntu allows the namespace itself and refuses everything in it.
  const userNamespaces = works('unshare', '--map-root-user', '--mount', '--net', 'true')
  return {
    root,
    namespaces: root || userNamespaces,
    'user namespaces': userNamespaces,
    'cloud packages': isRoot || Object.keys(CLOUD_PROGRAMS).every(has),
    'system packages': isRoot || Object.keys(TEST_PROGRAMS).every(has),
  }
}

/** Call it only if root is needed: sudo logs each attempt, and may report it to the administrator. */
export function probeSudo() {
  if (process.platform !== 'linux') return 'not Linux'
  if (process.getuid() === 0) return 'is root'
  if (!has('sudo')) return 'missing'
  if (works('sudo', '-n', 'true')) return 'ready'
  return isatty(0) ? 'asks' : 'no terminal'
}
