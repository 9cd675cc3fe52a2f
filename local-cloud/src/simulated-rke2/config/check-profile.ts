import { readFileSync } from 'node:fs'
import type { Role } from './flags.ts'

/** Machine settings that a profile checks. */
export interface MachineSettings {
  /** A number in /proc/sys. @throws Error when it doesn't exist */
  sysctl(name: string): number
  /** Lines of /etc/passwd and /etc/group. */
  users: readonly string[]
  groups: readonly string[]
}

/** Kernel settings that `profile: cis` requires (rancher/rke2, profile_linux.go). */
const KERNEL: Readonly<Record<string, number>> = {
  'vm.overcommit_memory': 1,
  'vm.panic_on_oom': 0,
  'kernel.panic': 10,
  'kernel.panic_on_oops': 1,
}

/**
 * RKE2's error message when this machine doesn't meet the requirements of `profile`, or undefined. Kernel settings are checked first, for every role;
 * the user and group of etcd only on servers, and only when the kernel settings are correct.
 */
export function profileFault(
  profile: string | undefined,
  role: Role,
  settings: MachineSettings,
): string | undefined {
  if (profile === undefined) return undefined
  const faults = profile === 'cis' ? kernelFaults(settings) : []
  return text(faults) ?? text(role === 'server' ? etcdFaults(settings) : [])
}

const text = (faults: readonly string[]) =>
  faults.length ? faults.map((fault) => `${fault}\n`).join('') : undefined

const kernelFaults = ({ sysctl }: MachineSettings): string[] =>
  Object.entries(KERNEL).flatMap(([name, expected]) => {
    const value = sysctl(name)
    return value === expected
      ? []
      : [`invalid kernel parameter value ${name}=${value} - expected ${expected}`]
  })

function etcdFaults({ users, groups }: MachineSettings): string[] {
  const has = (lines: readonly string[]) => lines.some((line) => line.startsWith('etcd:'))
  return [
    ...(has(users) ? [] : ['missing required: user: unknown user etcd']),
    ...(has(groups) ? [] : ['missing required: group: unknown group etcd']),
  ]
}

/** Reads this machine's settings. A sandbox shares kernel settings with its host. */
export function readMachineSettings(): MachineSettings {
  const lines = (file: string) => readFileSync(file, 'utf8').split('\n')
  return {
    sysctl: (name) => Number(readFileSync(`/proc/sys/${name.replaceAll('.', '/')}`, 'utf8')),
    users: lines('/etc/passwd'),
    groups: lines('/etc/group'),
  }
}
