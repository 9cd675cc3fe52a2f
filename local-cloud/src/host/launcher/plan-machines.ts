import { UserError } from '../../../../src/runtime/errors.ts'
import type { Nodes } from './check-memory.ts'

/**
 * Checks that this machine has room for a real cluster. If its size is unknown, only what no cluster fits into is refused.
 * @param plan returns the size of each disk in bytes, or throws a UserError if the nodes don't fit
 * @returns the size of each disk in bytes, if the size of the cluster is known
 */
export function planMachines(
  { servers, agents }: { servers?: number | undefined; agents: number },
  plan: (nodes: Nodes) => number,
  warn: (line: string) => void,
): number | undefined {
  if (servers !== undefined) return plan({ servers, agents })
  plan({ servers: 1, agents })
  try {
    plan({ servers: 3, agents })
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    warn(`warning: one server fits on this machine, but three don't: ${error.message}`)
  }
  return undefined
}
