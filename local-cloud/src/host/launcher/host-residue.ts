import { readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { planCgroups } from '../../machines/cgroup-plan.ts'
import { entriesOf, HOLDERS, hasStaleUplink } from './host-records.ts'
import { readKernelFile } from './host-settings.ts'
import { DISK_BASE, PREFIX } from './state-directory.ts'

/**
 * Finds what a stopped local cloud left on this machine: processes, mounts, files, cgroups and loop devices with the name of its state
 * directory below `base`. A namespace exists only while a process or a mount uses it. Needs no root.
 * @param hasUplink also look for the firewall rules, which all clouds share
 */
export function hostResidue(pid: number, base: string, { hasUplink = false } = {}): string[] {
  const own = `${PREFIX}${pid}-`
  const ownIn = (directory: string) =>
    entriesOf(directory)
      .filter((name) => name.startsWith(own))
      .map((name) => `${directory}/${name}`)
  const cgroups = planCgroups(
    readKernelFile('/proc/self/mountinfo'),
    readKernelFile('/proc/self/cgroup'),
    own,
  )
  return [
    ...entriesOf('/proc')
      .filter((name) => /^\d+$/.test(name) && readKernelFile(`/proc/${name}/cmdline`).includes(own))
      .map((pid) => `process ${pid}`),
    ...readFileSync('/proc/self/mounts', 'utf8')
      .split('\n')
      .filter((line) => line.includes(own))
      .map((line) => `mount ${line.split(' ')[1]}`),
    ...[...new Set([base, DISK_BASE, HOLDERS])].flatMap(ownIn).map((path) => `file ${path}`),
    ...cgroups.flatMap(({ directory }) => ownIn(dirname(directory))).map((path) => `cgroup ${path}`),
    ...entriesOf('/sys/block')
      .filter((name) => readKernelFile(`/sys/block/${name}/loop/backing_file`).includes(own))
      .map((name) => `loop device /dev/${name}`),
    ...(hasUplink && hasStaleUplink() ? ['firewall rules for rke2up*'] : []),
  ]
}
