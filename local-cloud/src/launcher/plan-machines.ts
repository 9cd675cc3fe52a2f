import { UserError } from '../../../src/runtime/errors.ts'
import type { Nodes } from './check-memory.ts'

/**
 * Checks that this machine has room for a real cluster. If its size is unknown, only what no cluster fits into is refused.
 * @param plan returns the size of each disk in bytes, or throws a UserError if the nodes don't fit
 * @returns the size of each disk in bytes, if the size of the cluster is known
 */
export async function planMachines(
  { servers, agents }: { servers?: number | undefined; agents: number },
  plan: (nodes: Nodes) => Promise<number>,
  warn: (line: string) => void,
): Promise<number | undefined> {
  if (servers !== undefined) return plan({ servers, agents })
  await plan({ servers: 1, agents })
  await plan({ servers: 3, agents }).catch((error: unknown) => {
    if (!(error instanceof UserError)) throw error
    warn(`warning: one server fits on this machine, but three don't: ${error.message}`)
  })
  return undefined
}
