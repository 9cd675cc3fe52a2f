import { readFileSync } from 'node:fs'
import { UserError } from '../../../../src/runtime/errors.ts'

export interface Nodes {
  servers: number
  agents: number
}

/** MiB used by a node of a real RKE2 v1.35 with Cilium, measured with three servers and one agent. */
const SERVER_MIB = 1.6 * 1024
const AGENT_MIB = 0.7 * 1024
/** The charts that run once in a cluster, such as DNS and Hubble: a server that is the only node used 2.0 GiB. */
const CHARTS_MIB = 0.4 * 1024
/** The local cloud itself. */
const CLOUD_MIB = 300

/** Memory for a real cluster, in MiB. */
export const memoryOf = ({ servers, agents }: Nodes): number =>
  Math.ceil(servers * SERVER_MIB + agents * AGENT_MIB + CHARTS_MIB + CLOUD_MIB)

/**
 * Checks that this machine has the memory for a real cluster, so that the kernel doesn't kill it half-way.
 * @param availableMib memory available to new processes
 * @throws UserError with the memory needed and the memory free
 */
export function checkMemory(nodes: Nodes, availableMib: number = readAvailableMemory()): void {
  const needed = memoryOf(nodes)
  if (needed <= availableMib) return
  const gib = (mib: number) => `${(mib / 1024).toFixed(1)} GiB`
  throw new UserError(
    `${nodes.servers} servers and ${nodes.agents} agents of a real RKE2 need ${gib(needed)} of memory, and ${gib(availableMib)} are free`,
    {
      hint: 'Use fewer nodes (1.6 GiB per server, 0.7 GiB per agent), or free some memory.',
    },
  )
}

/** MemAvailable of proc_meminfo(5), or the container's memory limit if lower, in MiB. */
function readAvailableMemory(): number {
  const kib = Number(/^MemAvailable:\s+(\d+)/m.exec(readFileSync('/proc/meminfo', 'utf8'))?.[1] ?? 0)
  // Without a limit this is 0 or a huge number.
  return Math.min(kib / 1024, process.constrainedMemory() / 1024 ** 2 || Number.POSITIVE_INFINITY)
}
