import { distinctRoles, findNodeRoles } from '../../compat/context/node-roles.ts'
import type { Context } from '../../context/context.ts'
import { clusterPlace } from '../../context/open-context.ts'
import { retryUntilVisible } from '../../context/retry-until-visible.ts'
import { nodePolicy, nodeRights } from '../../decisions/permissions/node-policy.ts'
import { allNodes, type ClusterNodes, type Role } from '../../decisions/state/nodes.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { ensureInstanceProfile } from '../../platform/aws/instance-profile.ts'

/** Names of the instance profiles for servers and agents: the user's own, or those that are created for this cluster. */
export async function ensureProfiles(
  context: Context,
  { tags, existing }: { tags: Tags; existing: ClusterNodes },
): Promise<Record<Role, string>> {
  const { spec, aws, log } = context
  if (spec.instanceProfile) return { server: spec.instanceProfile, agent: spec.instanceProfile }
  const [roles, place] = await Promise.all([
    findNodeRoles(context, allNodes(existing).length > 0),
    clusterPlace(context),
  ])
  const common = { partition: place.partition, tags, boundary: spec.permissionsBoundary, path: spec.iamPath }
  for (const { role, name } of distinctRoles(roles)) {
    const options = { ...common, name, policy: nodePolicy(place, spec, role) }
    // A run that failed before there were servers, or a cluster that has lost them, may have had other settings.
    const { fresh } = await retryUntilVisible(context, name, () =>
      ensureInstanceProfile(aws.iam, options, !existing.servers.length),
    )
    if (fresh) log.info(`instance profile ${name}, for ${role}s: allows ${nodeRights(spec, role)}`)
  }
  return roles
}
