import { compact } from '../../runtime/compact.ts'
import { type CheckedMachine, eachNode, machineName, type Site, type SiteCheck } from './machine-facts.ts'

/** What a machine must have. Memory and disks are a little smaller than their names say, hence the tolerance. */
const MINIMUM = {
  server: { cores: 4, memoryGb: 8, diskGb: 50 },
  agent: { cores: 2, memoryGb: 4, diskGb: 20 },
} as const
const TOLERANCE = 0.9
const GB = 1e9
/** Free space for the artifacts, images and logs of a node without workloads. */
const FREE_GB = 10

/** etcd's heartbeat is 500 ms in RKE2: with a slower disk the leader changes all the time. */
const SYNC_MS = 100
/** etcd's own advice (documentation, "Hardware recommendations"). */
const GOOD_SYNC_MS = 10

const gb = (bytes: number) => `${(bytes / GB).toFixed(0)} GB`

/** Less hardware than the minimum, one line for all machines that lack the same. */
export function smallMachines({ machines }: Site): string[] {
  const names = new Map<string, string[]>()
  for (const machine of machines) {
    const lacks = lacksOf(machine)
    if (!lacks.length) continue
    const fault = `too small for ${machine.role === 'agent' ? 'an agent' : 'a server'}: ${lacks.join(', ')}`
    names.set(fault, [...(names.get(fault) ?? []), machineName(machine)])
  }
  return [...names].map(([fault, of]) => `${of.join(', ')}: ${fault}`)
}

function lacksOf({ facts, role }: CheckedMachine): string[] {
  // nginx and keepalived run on any machine.
  if (role === 'balancer') return []
  const { cores, memoryGb, diskGb } = MINIMUM[role]
  return compact([
    facts.cores < cores && `${facts.cores} cores instead of ${cores}`,
    facts.memory < memoryGb * GB * TOLERANCE && `${gb(facts.memory)} of memory instead of ${memoryGb} GB`,
    facts.disk < diskGb * GB * TOLERANCE && `a disk of ${gb(facts.disk)} instead of ${diskGb} GB`,
    facts.free < FREE_GB * GB && `${gb(facts.free)} free on the disk, and RKE2 needs ${FREE_GB} GB`,
  ])
}

export const unsupportedProcessor = eachNode(
  ({ facts: { arch } }) => !['x86_64', 'aarch64'].includes(arch) && `RKE2 has no release for ${arch}`,
)

export const diskTooSlowForEtcd = eachNode(
  ({ facts: { syncMs } }) =>
    syncMs !== null &&
    syncMs > SYNC_MS &&
    `its disk takes ${syncMs} ms to store a write, and etcd needs less than ${SYNC_MS}: use an SSD`,
)

/** Servers whose disk is slower than etcd's documentation advises, but quick enough to work. */
export const slowDisks: SiteCheck = ({ machines }) => {
  const slow = machines
    .filter(({ facts: { syncMs } }) => syncMs !== null && syncMs > GOOD_SYNC_MS && syncMs <= SYNC_MS)
    .map(({ facts }) => `${facts.hostname} (${facts.syncMs} ms)`)
  return compact([
    slow.length && `slow disks for etcd: ${slow.join(', ')}. Writes may be slow under load. An SSD helps.`,
  ])
}
