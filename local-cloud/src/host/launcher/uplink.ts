import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { NamespaceAccess } from './namespace-access.ts'
import uplinkScript from './scripts/uplink.sh'

/** The same access, with a network namespace that reaches the internet through this host. It must be root's. */
export function withUplink(access: NamespaceAccess, state: string): NamespaceAccess {
  const script = join(state, 'uplink.sh')
  writeFileSync(script, uplinkScript)
  const unshare = access.command.filter((word) => word !== '--net')
  return { ...access, command: ['bash', script, 'run', ...unshare] }
}
