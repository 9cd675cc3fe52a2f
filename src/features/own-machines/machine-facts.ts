import * as z from 'zod'
import type { MachineRole } from '../../decisions/state/nodes.ts'
import { reportedVersion } from '../../decisions/values/version.ts'
import { compact } from '../../runtime/compact.ts'
import { withoutControlCharacters } from '../../runtime/printable-text.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { networkFacts } from './network-facts.ts'
import { pathFacts } from './path-facts.ts'

/** Without a domain, in lower case, as RKE2 names nodes. */
const hostname = z.string().regex(/^[^./]{0,64}$/)

/** What machine_system.py reports. */
export const systemFacts = z.object({
  /** As `uname -r` prints it. */
  kernel: z.string().max(64).transform(withoutControlCharacters),
  /** Whether the kubelet of Kubernetes 1.35 and newer refuses the control groups of this machine. */
  cgroupV1: z.boolean(),
})
export type SystemFacts = z.output<typeof systemFacts>

/** What check-machine.py reports. */
export const machineFacts = z.object({
  hostname,
  arch: z.string(),
  ...systemFacts.shape,
  cores: z.number(),
  /** Bytes. */
  memory: z.number(),
  /** Seconds ahead of AWS; null when unknown. */
  clock: z.number().nullable(),
  /** Whether firewalld keeps other machines out, as far as its default zone tells. */
  firewalled: z.boolean(),
  /** The node whose data is on the machine, if we installed it. */
  node: z
    .object({ name: hostname, address: z.ipv4(), hasAddress: z.boolean(), version: reportedVersion })
    .nullable()
    .catch(null),
  ...networkFacts.shape,
  ...pathFacts.shape,
})
export type MachineFacts = z.output<typeof machineFacts>

export interface CheckedMachine {
  readonly id: string
  readonly role: MachineRole
  readonly facts: MachineFacts
}

/** What both machines of a load balancer share. */
export interface PairValues {
  /** The floating address. */
  readonly address: string
  readonly routerId: number
}

/** The machines, and the cluster that they are meant for. */
export interface Site {
  readonly machines: readonly CheckedMachine[]
  readonly spec: ClusterSpec
  /** Exact, such as v1.36.6+rke2r1. */
  readonly rke2Version: string
  readonly pair?: PairValues | undefined
}

/** Returns a line for each problem. */
export type SiteCheck = (site: Site) => string[]

type Problem = string | false | 0 | undefined
type MachineCheck = (machine: CheckedMachine, site: Site) => Problem | Problem[]

export const machineName = ({ id, facts }: CheckedMachine): string => facts.hostname || id

/** Runs a check on each machine, and puts the machine's name before its problems. */
export const eachMachine =
  (check: MachineCheck): SiteCheck =>
  (site) =>
    site.machines.flatMap((machine) =>
      compact([check(machine, site)].flat()).map((problem) => `${machineName(machine)}: ${problem}`),
    )

/** The same for servers and agents only. */
export const eachNode = (check: MachineCheck): SiteCheck =>
  eachMachine((machine, site) => machine.role !== 'balancer' && check(machine, site))

/** Machines that have the same value for a fact that must be unique. */
export function duplicates(
  machines: readonly CheckedMachine[],
  key: 'hostname' | 'address',
  remedy: string,
): string[] {
  const values = [...new Set(machines.map(({ facts }) => facts[key]))]
  return values
    .map((value) => [value, machines.filter(({ facts }) => facts[key] === value)] as const)
    .filter(([value, alike]) => value && alike.length > 1)
    .map(
      ([value, alike]) =>
        `${alike.map(({ id }) => id).join(' and ')} have the same ${key} ${value}. ${remedy}`,
    )
}
