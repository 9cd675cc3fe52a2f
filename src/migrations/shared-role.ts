import type { Context } from '../context/context.ts'
import { roleNames } from '../decisions/state/names.ts'
import type { Role } from '../decisions/state/nodes.ts'
import { findRole } from '../platform/aws/roles.ts'

/**
 * The names of the IAM roles of a cluster's servers and of its other machines. A cluster of release 2e1b13ca or earlier keeps its one role for both,
 * because policies of buckets and registries may name that role.
 */
export async function findNodeRoles(
  { aws, spec }: Pick<Context, 'aws' | 'spec'>,
  hasMachines: boolean,
): Promise<Record<Role, string>> {
  const roles = roleNames(spec.clusterName, aws.region)
  const isShared =
    hasMachines && !(await findRole(aws.iam, roles.agent)) && (await findRole(aws.iam, roles.server))
  return isShared ? { ...roles, agent: roles.server } : roles
}

/** Each role once: a shared role counts as that of the servers. */
export const distinctRoles = ({ server, agent }: Record<Role, string>): { role: Role; name: string }[] => [
  { role: 'server', name: server },
  ...(agent === server ? [] : [{ role: 'agent', name: agent } as const]),
]
