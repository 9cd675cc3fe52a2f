import type { ClusterNodes, MachineCounts, Role } from '../../../decisions/state/nodes.ts'
import { step } from '../../../runtime/next-step.ts'
import { isOrAre, pluralize } from '../../../runtime/pluralize.ts'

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
  const each: [Role, number, number][] = wanted
    ? [
        ['server', servers.length, wanted.servers],
        ['agent', agents.length, wanted.agents],
      ]
    : []
  const short = each.filter(([, count, of]) => count < of)
  return {
    faults: short.map(
      ([role, count, of]) => `${pluralize(of - count, role)} of ${of} ${isOrAre(of - count)} missing`,
    ),
    lacksServers: short.some(([role]) => role === 'server'),
    // The advice names both counts, because the command line would otherwise use its defaults.
    remedy: `Run ${step(['provision-nodes', ...short.map(([role]) => `join-${role}s` as const)], { ...wanted })} to create and join the missing machines.`,
  }
}
