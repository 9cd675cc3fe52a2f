import type { ResolvedContext } from '../../context/context.ts'
import { clusterPlace } from '../../context/open-context.ts'
import { retryUntilVisible } from '../../context/retry-until-visible.ts'
import { nodePolicy, nodeRights } from '../../decisions/permissions/node-policy.ts'
import { roleNames } from '../../decisions/state/names.ts'
import { allNodes, type Role } from '../../decisions/state/nodes.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { distinctRoles, findNodeRoles } from '../../migrations/shared-role.ts'
import { findSetup } from '../../platform/aws/find-setup.ts'
import { ensureInstanceProfile } from '../../platform/aws/instance-profile.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import type { Choice } from './choose-machines.ts'
import { assertNoConflicts, forChecks } from './conflicting-resources.ts'
import { tryEnsurePolicies } from './ensure-policies.ts'

type Profiles = Record<Role, string>

/** Names of the instance profiles for servers and agents: the user's own, or those that are created for this cluster. */
export async function ensureProfiles(
  context: ResolvedContext,
  choice: Choice,
  tags: Tags,
): Promise<Profiles> {
  const { spec, aws } = context
  if (spec.instanceProfile) return { server: spec.instanceProfile, agent: spec.instanceProfile }
  if (!aws.policy.outages.hasSkipped()) return createProfiles(context, choice, tags)
  const inUse = await findProfilesInUse(context, choice)
  if (inUse) {
    await tryEnsurePolicies(context)
    return inUse
  }
  // The run has gone on without these two reads, which must precede the creation of a role.
  const [{ boundary }] = await Promise.all([
    findSetup(aws),
    assertNoConflicts(forChecks(context, false), choice),
  ])
  const permissionsBoundary = spec.permissionsBoundary ?? boundary
  return createProfiles({ ...context, spec: { ...spec, permissionsBoundary } }, choice, tags)
}

/** Asks only EC2. Undefined unless the cluster is running, and has a machine with its own profile in each role that gets a new one. */
async function findProfilesInUse(
  { aws, changes, spec }: ResolvedContext,
  { launches }: Choice,
): Promise<Profiles | undefined> {
  if (changes.progress !== 'started') return undefined
  const profiles = roleNames(spec.clusterName, aws.region)
  const instances = await findInstances(aws.ec2, { cluster: spec.clusterName })
  const isInUse = ({ role }: { role: Role }) =>
    instances.some(({ node, profile }) => node?.role === role && profile?.endsWith(`/${profiles[role]}`))
  return launches.every(isInUse) ? profiles : undefined
}

async function createProfiles(context: ResolvedContext, { existing }: Choice, tags: Tags): Promise<Profiles> {
  const { spec, aws, log } = context
  const [roles, place] = await Promise.all([
    findNodeRoles(context, allNodes(existing).length > 0),
    clusterPlace(context),
  ])
  const common = { partition: place.partition, tags, boundary: spec.permissionsBoundary, path: spec.iamPath }
  for (const { role, name } of distinctRoles(roles)) {
    const options = { ...common, name, policy: nodePolicy(place, spec, role) }
    // Without servers, the role may be left from a failed run or from lost servers that had other settings.
    const { fresh } = await retryUntilVisible(context, name, () =>
      ensureInstanceProfile(aws.iam, options, !existing.servers.length),
    )
    if (fresh) log.info(`instance profile ${name}, for ${role}s: allows ${nodeRights(spec, role)}`)
  }
  if (existing.servers.length) await tryEnsurePolicies(context, roles)
  return roles
}
