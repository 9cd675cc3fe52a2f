import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { UserError } from '../../../../src/runtime/errors.ts'
import { planCgroups } from '../../machines/cgroup-plan.ts'
import type { HostResources } from '../../machines/cgroups.ts'
import type { NamespaceAccess } from './namespace-access.ts'
import hostResourcesScript from './scripts/host-resources.sh'

/**
 * The host resources that a cloud needs when its machines run containers.
 * @throws UserError where no control groups are mounted.
 */
export function planHostResources(name: string): HostResources {
  const read = (file: string) => readFileSync(`/proc/self/${file}`, 'utf8')
  const cgroups = planCgroups(read('mountinfo'), read('cgroup'), name)
  if (!cgroups.length)
    throw new UserError('A real RKE2 requires cgroups, but none are mounted on this machine.', {
      hint: 'Mount them (mount -t cgroup2 cgroup2 /sys/fs/cgroup); in a container: docker run --privileged.',
    })
  return { name, cgroups }
}

/** The same access, for a cloud whose machines run containers. It must be root's. */
export function withHostResources(
  access: NamespaceAccess,
  state: string,
  hostResources: HostResources,
): NamespaceAccess {
  const script = join(state, 'host-resources.sh')
  writeFileSync(script, hostResourcesScript)
  return { ...access, command: [...hostResourcesCommand(script, hostResources), ...access.command] }
}

/**
 * Command prefix that provides the host resources to a command. It must run as root, outlives the command, and restores
 * the host when the command has ended.
 * @param script path of host-resources.sh
 */
export const hostResourcesCommand = (
  script: string,
  { name, cgroups }: HostResources,
): [string, ...string[]] => [
  'bash',
  ...[script, 'run', name, ...cgroups.map(({ directory }) => directory), '--'],
]
