import { existsSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { UserError } from '../../../src/kit/errors.ts'
import { sweepAsRoot } from './host-resources.ts'
import type { NamespaceAccess } from './namespace-access.ts'
import uplinkScript from './scripts/uplink.sh'

/**
 * The same access, with a network namespace that reaches the internet through this host.
 * @throws UserError when this user can't become root on the host.
 */
export function withUplink(access: NamespaceAccess, state: string): NamespaceAccess {
  if (!access.asRoot)
    throw new UserError(
      'Internet access for machines needs firewall rules on the host, which only root can add.',
      {
        hint: 'Run as root, or allow sudo without a password.',
      },
    )
  const script = join(state, 'uplink.sh')
  writeFileSync(script, uplinkScript)
  const unshare = access.command.slice(access.asRoot.length).filter((word) => word !== '--net')
  const [program = 'bash', ...args] = [...access.asRoot, 'bash', script, 'run', ...unshare]
  return { ...access, command: [program, ...args] }
}

/** Restores the host's network after a cloud was killed together with uplink.sh. Does nothing when there is nothing to restore. */
export function releaseUplink(): void {
  if (existsSync(`/run/rke2-local-cloud-uplink.${statSync('/proc/self/ns/net').ino}`))
    sweepAsRoot(uplinkScript)
}
