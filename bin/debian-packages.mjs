import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { has, run, say } from './set-up.mjs'

// Packages of Debian or Ubuntu for contributors' tools; users of the actions never come here.

const aptGet = (args, options) => run('apt-get', args, { stdio: ['ignore', 'ignore', 'inherit'], ...options })

function requireApt(name) {
  if (!has('apt-get')) throw new Error(`${name} is missing: install it, then run again`)
}

/** Installs the packages of the programs that are missing. It does nothing for other users than root. */
export function installIfRoot(packagesByProgram) {
  const names = Object.entries(packagesByProgram).flatMap(([program, name]) => (has(program) ? [] : name))
  if (process.getuid() !== 0 || !names.length) return
  requireApt(names.join(', '))
  say(`installing ${names.join(', ')} with apt-get`)
  const install = ['install', '-y', '--no-install-recommends', ...names]
  try {
    aptGet(install, { stdio: 'ignore' })
  } catch {
    aptGet(['update', '-qq'])
    aptGet(install)
  }
}

/** Puts the files of a package into a folder. Needs no root. */
export const unpackPackage = (name, folder) => unpack(name, folder, ['download', name])

/** The same for several packages, with the libraries that this machine lacks for them. */
export function unpackWithDependencies(names, folder) {
  const install = ['install', '-y', '--download-only', '--reinstall', '--no-install-recommends']
  unpack(names.join(', '), folder, ['-o', 'Debug::NoLocking=1', ...install, ...names])
}

function unpack(name, folder, command) {
  requireApt(name)
  say(`fetching ${name} (Debian package, unpacked into the cache, not installed)`)
  const scratch = mkdtempSync(join(tmpdir(), 'rke2-action-apt-'))
  try {
    download(command, scratch)
    const archives = readdirSync(scratch, { recursive: true }).filter((file) => file.endsWith('.deb'))
    if (!archives.length) throw new Error(`apt-get downloaded no file for ${name}`)
    for (const archive of archives) run('dpkg-deb', ['-x', join(scratch, archive), folder])
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

function download(command, cwd) {
  const ownCache = ['-qq', '-o', `Dir::Cache=${cwd}`]
  try {
    aptGet([...ownCache, ...command], { cwd, stdio: 'ignore' })
  } catch {
    // The machine's package lists are missing or old, and only root may update those.
    mkdirSync(join(cwd, 'lists/partial'), { recursive: true })
    const ownLists = [...ownCache, '-o', `Dir::State::Lists=${cwd}/lists`]
    aptGet([...ownLists, 'update'])
    aptGet([...ownLists, ...command], { cwd })
  }
}
