import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { UserError } from '../../../../src/runtime/errors.ts'
import { downloadWithApt } from './apt.ts'
import { cacheDirectory } from './cache-directory.ts'
import { onPath } from './on-path.ts'
import { run } from './run.ts'

const PACKAGES = ['nginx', 'libnginx-mod-stream', 'keepalived']
/** Packages of older distributions, such as Debian 12, still have files there. */
const LINKS_INTO_USR = ['bin', 'sbin', 'lib']

/**
 * Returns a directory to lay over /usr of the machines that have no cloud, with nginx, its module for TCP, and keepalived. Like etcd, the
 * packages are unpacked into the cache, with the libraries that this host lacks: installed ones would start daemons. Empty on a host
 * without apt that has both programs.
 * @throws UserError when they are neither on PATH nor available from apt.
 */
export function ensureBalancerPrograms(log: (line: string) => void): string {
  if (!onPath('apt-get') || !onPath('dpkg-deb')) {
    if (onPath('nginx') && onPath('keepalived')) return ''
    throw new UserError(
      'set-up: nginx or keepalived is missing. The datacenter topology needs both for its load balancer',
      {
        hint: 'Install keepalived and nginx with its stream module, then try again.',
      },
    )
  }
  const layer = join(cacheDirectory(), `balancer-2-${hostRelease()}`)
  if (existsSync(layer)) return layer
  log('downloading nginx and keepalived (Debian packages, unpacked into the cache, not installed)')
  const scratch = mkdtempSync(`${layer}.part-`)
  try {
    downloadWithApt(['install', '-y', '--download-only', '--no-install-recommends', ...PACKAGES], scratch)
    const [archives, root] = [join(scratch, 'archives'), join(scratch, 'root')]
    // apt downloads nothing if this host has all packages.
    mkdirSync(join(root, 'usr'), { recursive: true })
    for (const file of readdirSync(archives).filter((name) => name.endsWith('.deb')))
      run('dpkg-deb', ['-x', join(archives, file), root])
    for (const name of LINKS_INTO_USR)
      if (existsSync(join(root, name))) run('cp', ['-a', join(root, name), join(root, 'usr')])
    // Debian 13's keepalived does not start without its file of build options. prepare-host.sh adds this folder to /etc.
    if (existsSync(join(root, 'etc/keepalived')))
      run('cp', ['-a', '--parents', 'etc/keepalived', 'usr'], root)
    rmSync(join(root, 'usr/share'), { recursive: true, force: true })
    renameSync(join(root, 'usr'), layer)
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
  return layer
}

/** The libraries are those of one release. */
const hostRelease = () =>
  /^VERSION_CODENAME=(\w+)/m.exec(readFileSync('/etc/os-release', 'utf8'))?.[1] ?? 'any'
