import { readFileSync } from 'node:fs'
import * as z from 'zod'
import { entriesOf } from './host-records.ts'

/** What a cloud may turn on for the whole machine. Other programs can begin to use it, so it is not always turned off again. */
export const hostSettings = z.object({
  modules: z.array(z.string()),
  /** Enabled at the root of cgroup v2. */
  controllers: z.array(z.string()),
  inotifyInstances: z.string(),
  /** Interfaces that don't forward IPv4. */
  notForwarding: z.array(z.string()),
  interfaces: z.array(z.string()),
})
export type HostSettings = z.output<typeof hostSettings>

/** A file of /proc or /sys; empty if this kernel has none, or its subject has just gone. */
export function readKernelFile(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}

const CONF = '/proc/sys/net/ipv4/conf'

export function readHostSettings(): HostSettings {
  const interfaces = entriesOf(CONF).filter((name) => !['all', 'default', 'lo'].includes(name))
  return {
    modules: readKernelFile('/proc/modules').match(/^\S+/gm) ?? [],
    controllers: readKernelFile('/sys/fs/cgroup/cgroup.subtree_control').match(/\S+/g) ?? [],
    inotifyInstances: readKernelFile('/proc/sys/fs/inotify/max_user_instances').trim(),
    notForwarding: interfaces.filter((name) => readKernelFile(`${CONF}/${name}/forwarding`).trim() === '0'),
    interfaces,
  }
}

/** A real RKE2 loads about forty. */
const NAMED_MODULES = 6

/**
 * Says what `hostResidue` has looked for without finding it, and what is no longer as it was.
 * @param place "this machine" or "this runner"
 */
export function describeCleanup(
  place: string,
  { before, after, hasUplink }: { before: HostSettings; after: HostSettings; hasUplink: boolean },
): string {
  const added = (kind: 'modules' | 'controllers') =>
    after[kind].filter((name) => !before[kind].includes(name)).sort()
  const modules = added('modules')
  const more = modules.length > NAMED_MODULES ? ` and ${modules.length - NAMED_MODULES} more` : ''
  const forwarding = before.notForwarding.filter(
    (name) => after.interfaces.includes(name) && !after.notForwarding.includes(name),
  )
  const changes = [
    modules.length && `kernel modules ${modules.slice(0, NAMED_MODULES).join(', ')}${more}`,
    added('controllers').length && `cgroup controllers ${added('controllers').join(', ')}`,
    before.inotifyInstances !== after.inotifyInstances &&
      `fs.inotify.max_user_instances=${after.inotifyInstances}`,
    hasUplink && forwarding.length && `IP forwarding on ${forwarding.join(', ')}`,
  ].filter(Boolean)
  const kinds = `processes, mounts, temporary files, cgroups${hasUplink ? ', loop devices or firewall rules' : ' or loop devices'}`
  return [
    `The local cloud left no ${kinds} on ${place}.`,
    ...(changes.length
      ? [
          `These were turned on meanwhile, and stay because other programs may use them: ${changes.join('; ')}.`,
        ]
      : []),
  ].join('\n')
}
