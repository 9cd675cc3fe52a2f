import { spawnSync } from 'node:child_process'
import { existsSync, rmSync } from 'node:fs'
import { searchPath } from '../tools/on-path.ts'
import { ownCommand } from '../tools/own-command.ts'
import type { Root } from '../tools/root.ts'
import { hasStaleUplink, lingeringUplinks, staleHolders } from './host-records.ts'
import hostResourcesScript from './scripts/host-resources.sh'
import uplinkScript from './scripts/uplink.sh'
import { staleStateDirectories } from './state-directory.ts'

/**
 * Removes what clouds have left that were killed together with their cleanup processes. Running clouds are not touched.
 * @param base the parent of state directories
 * @returns false if something is left that only root can remove, and there is no root
 */
export function cleanHost(base: string, root: Root | undefined, log: (line: string) => void): boolean {
  const sweeps = [
    ...(hasStaleUplink() ? [uplinkScript] : []),
    ...(staleHolders().length ? [hostResourcesScript] : []),
  ]
  if (root) for (const script of sweeps) runAsRoot(root, ['bash', '-c', script, 'bash', 'sweep'])
  reportFirewall(root !== undefined && sweeps.includes(uplinkScript), log)
  const remaining = staleStateDirectories(base).filter((directory) => {
    removeDirectory(directory, root)
    if (existsSync(directory)) return true
    log(`removed ${directory}, left by a cloud that was killed`)
    return false
  })
  return root !== undefined || sweeps.length + remaining.length === 0
}

function reportFirewall(hasSwept: boolean, log: (line: string) => void): void {
  const rules = 'the firewall rules of a cloud that was killed'
  const links = lingeringUplinks()
  if (links.length)
    log(
      `warning: ${rules} stay while its link ${links.join(', ')} exists. The kernel removes that within about two minutes. Then run ${ownCommand('clean')}`,
    )
  else if (hasSwept)
    log(
      hasStaleUplink()
        ? `warning: ${rules} stay, because nft or iptables did not delete them. Look for rke2up in: sudo nft list ruleset`
        : `removed ${rules}`,
    )
}

function removeDirectory(directory: string, root: Root | undefined): void {
  try {
    rmSync(directory, { recursive: true, force: true })
  } catch {
    // A cloud that ran with sudo has written root's files into it.
    if (root) runAsRoot(root, ['rm', '-rf', '--one-file-system', '--', directory])
  }
}

function runAsRoot({ prefix }: Root, command: readonly string[]): void {
  const [program = '', ...args] = [...prefix, ...command]
  spawnSync(program, args, {
    stdio: ['ignore', 'ignore', 'inherit'],
    env: { ...process.env, PATH: searchPath() },
  })
}
