import { tryEnsurePolicies } from '../../actions/provision-nodes/ensure-policies.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { clusterPlace } from '../../context/open-context.ts'
import { nodePolicy } from '../../decisions/permissions/node-policy.ts'
import type { Role } from '../../decisions/state/nodes.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { distinctRoles, findNodeRoles } from '../../migrations/shared-role.ts'
import { ensureHybridRole } from '../../platform/aws/hybrid-nodes.ts'

/** Creates the roles that Systems Manager gives to the user's own machines, and sets their policies. @returns their names */
export async function ensureHybridRoles(
  context: ResolvedContext,
  { tags, hasMachines }: { tags: Tags; hasMachines: boolean },
): Promise<Record<Role, string>> {
  const { aws, spec } = context
  const [roles, place] = await Promise.all([findNodeRoles(context, hasMachines), clusterPlace(context)])
  for (const { role, name } of distinctRoles(roles))
    await ensureHybridRole(
      aws.iam,
      {
        ...place,
        name,
        policy: nodePolicy(place, spec, role),
        boundary: spec.permissionsBoundary,
        path: spec.iamPath,
        tags,
      },
      !hasMachines,
    )
  if (hasMachines) await tryEnsurePolicies(context, roles)
  return roles
}
