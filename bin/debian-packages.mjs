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
export function unpackPackage(name, folder) {
  requireApt(name)
  say(`fetching ${name} (Debian package, unpacked into the cache, not installed)`)
  const scratch = mkdtempSync(join(tmpdir(), 'rke2-action-apt-'))
  try {
    download(name, scratch)
    const archive = readdirSync(scratch).find((file) => file.endsWith('.deb'))
    if (!archive) throw new Error(`apt-get downloaded no file for ${name}`)
    run('dpkg-deb', ['-x', join(scratch, archive), folder])
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

function download(name, cwd) {
  try {
    aptGet(['download', '-qq', name], { cwd, stdio: 'ignore' })
  } catch {
    // The machine's package lists are missing or old, and only root may update those.
    mkdirSync(join(cwd, 'lists/partial'), { recursive: true })
    const ownLists = ['-qq', '-o', `Dir::State::Lists=${cwd}/lists`, '-o', `Dir::Cache=${cwd}`]
    aptGet([...ownLists, 'update'])
    aptGet([...ownLists, 'download', name], { cwd })
  }
}
