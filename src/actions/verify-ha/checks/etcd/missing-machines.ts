import type { ClusterNodes, MachineCounts, Role } from '../../../../decisions/state/nodes.ts'
import { step } from '../../../../runtime/next-step.ts'
import { isOrAre, pluralize } from '../../../../runtime/pluralize.ts'

/** A placeholder in a finding's `on` and `breaks` for servers that do not exist, and so have no name. */
export const MISSING_SERVERS = 'missing servers'

interface Missing {
  /** One per role with missing machines; empty if there are none, or if the requested number is unknown. */
  readonly faults: readonly string[]
  readonly remedy: string
  readonly lacksServers: boolean
}

/** Compares with the requested number, since AWS no longer lists a deleted machine. */
export function missingMachines({ servers, agents }: ClusterNodes, wanted?: MachineCounts): Missing {
  const counts: { role: Role; actual: number; requested: number }[] = wanted
    ? [
        { role: 'server', actual: servers.length, requested: wanted.servers },
        { role: 'agent', actual: agents.length, requested: wanted.agents },
      ]
    : []
  const short = counts.filter(({ actual, requested }) => actual < requested)
  return {
    faults: short.map(({ role, actual, requested }) => {
      const missing = requested - actual
      return `${pluralize(missing, role)} of ${requested} ${isOrAre(missing)} missing`
    }),
    lacksServers: short.some(({ role }) => role === 'server'),
    // The advice names both counts, because the command line would otherwise use its defaults.
    remedy: `Run ${step(['provision-nodes', ...short.map(({ role }) => `join-${role}s` as const)], { ...wanted })} to create and join the missing machines.`,
  }
}
