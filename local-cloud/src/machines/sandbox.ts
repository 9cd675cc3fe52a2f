import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import type { CgroupHierarchy } from './cgroup-plan.ts'
import { cgroupMounts, removeMachineCgroups, unitGroups } from './cgroups.ts'
import { dropCapabilities, type Groups, inCgroups } from './enter.ts'
import type { MachineSpec } from './hypervisor.ts'
import { childOf } from './processes.ts'
import { runCommand } from './run-command.ts'
import { isOnSite } from './site.ts'
import type { Store } from './store.ts'

/** A machine that is powered on: its namespaces, as one process tree. */
export interface Sandbox {
  /** Pid of the machine's init process in the cloud's pid namespace. */
  init: number
  /** Control groups for its processes. */
  groups: Groups | undefined
  /** Resolves when the last process has exited, for whatever reason. */
  ended: Promise<void>
  /** Kills all processes at once, like a power loss. */
  cutPower(): Promise<void>
}

export interface Boot {
  spec: MachineSpec
  store: Store
  disk: string
  /** The machine's control groups; empty unless it runs containers. */
  cgroups: readonly CgroupHierarchy[]
  /** Name of the router's end of the veth, at most 15 characters. Never reused, because the kernel frees names late. */
  link: string
}

export const routedIpOf = ({ routedIp, privateIp }: MachineSpec): string => routedIp ?? privateIp

/** The gateway of a machine: the first address of its /20, as in a default VPC. The router answers there for smaller subnets too. */
export function gatewayOf(address: string): string {
  const [a, b, c = 0] = address.split('.').map(Number)
  return `${a}.${b}.${c & 0xf0}.1`
}

/**
 * Creates the namespaces, network and mounts of a machine, and starts its init process.
 * @throws Error with the output of the failed step.
 */
export async function bootSandbox(options: Boot): Promise<Sandbox> {
  const { store, cgroups, link } = options
  const script = join(store.path, 'join-cgroups.sh')
  const runsContainers = cgroups.length > 0
  const boot = ['bash', join(store.path, 'boot.sh')]
  const directories = cgroups.map(({ directory }) => directory)
  const unshare = spawn(
    'unshare',
    [
      ...['--mount', '--pid', '--uts', '--net', '--ipc', '--fork', '--kill-child', '--'],
      ...dropCapabilities(
        // The root of a cgroup namespace is the groups of its first process, so join them before.
        runsContainers ? inCgroups({ script, directories }, ['unshare', '--cgroup', '--', ...boot]) : boot,
        runsContainers,
      ),
    ],
    { env: environmentOf(options), stdio: ['ignore', 'pipe', 'pipe'] },
  )
  const ended = once(unshare, 'exit').then(() => removeMachineCgroups(cgroups))
  const init = await waitForBoot(unshare)
  const cutPower = async () => {
    process.kill(init, 'SIGKILL')
    await ended
    await runCommand({ argv: ['ip', 'link', 'del', link] }).catch(() => {
      // The kernel has already removed the veth with the namespace.
    })
  }
  const groups = runsContainers ? { script, directories: unitGroups(cgroups) } : undefined
  return { init, groups, ended, cutPower }
}

const environmentOf = ({ spec, store, disk, cgroups, link }: Boot): Record<string, string> => ({
  PATH: process.env['PATH'] ?? '',
  STORE: store.path,
  OVERLAY_OPTIONS: store.overlayOptions,
  DISK: disk,
  CONTROL: join(disk, 'control'),
  CGROUPS: cgroupMounts(cgroups),
  LINK: link,
  ADDRESS: spec.privateIp,
  ROUTED: routedIpOf(spec),
  GATEWAY: gatewayOf(spec.privateIp),
  MACHINE_HOSTNAME: spec.hostname,
  SITE: isOnSite(spec) ? 'yes' : '',
})

/** Waits until the init process prints "up", when everything is mounted. Returns its pid. */
async function waitForBoot(unshare: ChildProcess): Promise<number> {
  let errors = ''
  unshare.stderr?.setEncoding('utf8').on('data', (text: string) => (errors += text))
  const up = await Promise.race([
    once(unshare.stdout as NodeJS.ReadableStream, 'data').then(() => true),
    once(unshare, 'exit').then(() => false),
  ])
  const init = up && unshare.pid !== undefined ? childOf(unshare.pid) : undefined
  if (init === undefined) throw new Error(`the machine did not boot: ${errors.trim()}`)
  return init
}
