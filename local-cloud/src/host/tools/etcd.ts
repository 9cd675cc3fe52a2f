import { existsSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { UserError } from '../../../../src/runtime/errors.ts'
import { downloadWithApt } from './apt.ts'
import { cacheDirectory } from './cache-directory.ts'
import { onPath } from './on-path.ts'
import { run } from './run.ts'

/** The Debian package of each program. */
const PACKAGES = { etcd: 'etcd-server', etcdctl: 'etcd-client' } as const
type Program = keyof typeof PACKAGES

export type EtcdPrograms = Record<Program, string>

/**
 * Returns the paths of etcd and etcdctl. Debian's packages are unpacked into the cache instead of being installed: an
 * installed etcd-server would start a daemon on this machine.
 * @throws UserError when one is neither on PATH nor available from apt.
 */
export const ensureEtcd = (log: (line: string) => void): EtcdPrograms => ({
  etcd: ensureProgram('etcd', log),
  // Only for restores, which etcd 3.6 has moved to etcdutl, with the same arguments.
  etcdctl: onPath('etcdutl') ?? ensureProgram('etcdctl', log),
})

function ensureProgram(program: Program, log: (line: string) => void): string {
  const installed = onPath(program)
  if (installed) return installed
  const cached = join(cacheDirectory(), program)
  if (existsSync(cached)) return cached
  if (!onPath('apt-get') || !onPath('dpkg-deb'))
    throw new UserError(`set-up: ${program} is missing`, {
      hint: `Put an ${program} ≥ 3.4 on PATH, then run again.`,
    })
  const name = PACKAGES[program]
  log(`downloading ${program} (Debian package ${name}, unpacked into the cache, not installed)`)
  const scratch = mkdtempSync(join(tmpdir(), 'rke2-action-etcd-'))
  try {
    downloadWithApt(['download', name], scratch)
    const archive = readdirSync(scratch).find((file) => file.endsWith('.deb'))
    run('dpkg-deb', ['-x', join(scratch, archive ?? `${name}.deb`), scratch])
    run('cp', [join(scratch, 'usr/bin', program), `${cached}.part`])
    renameSync(`${cached}.part`, cached)
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
  return cached
}
