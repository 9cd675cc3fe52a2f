import { findCreator } from '../../context/assert-owner.ts'
import type { Context } from '../../context/context.ts'
import { needingOnlyEc2 } from '../../context/needing-only-ec2.ts'
import { clusterPlace } from '../../context/open-context.ts'
import { readOwnership } from '../../context/ownership.ts'
import { launchFailure } from '../../decisions/failures/launch-failure.ts'
import { nodePolicy } from '../../decisions/permissions/node-policy.ts'
import { roleNames } from '../../decisions/state/names.ts'
import type { Role } from '../../decisions/state/nodes.ts'
import { clusterTags } from '../../decisions/state/tags.ts'
import { awaitReady } from '../../phases/nodes/await-ready.ts'
import { awsCode, ignoreErrors } from '../../platform/aws/errors.ts'
import { findSetup } from '../../platform/aws/find-setup.ts'
import { ensureHybridRole, findRolesOfMachines } from '../../platform/aws/hybrid-nodes.ts'
import { ensureInstanceProfile } from '../../platform/aws/instance-profile.ts'
import { findInstances, type TaggedInstance } from '../../platform/aws/instances.ts'
import { replaceProfile } from '../../platform/aws/profile-associations.ts'
import { retry } from '../../platform/aws/retry.ts'
import { fetchStatements } from '../../platform/aws/role-statements.ts'
import { findProfile } from '../../platform/aws/roles.ts'
import { readSettings } from '../../platform/aws/settings.ts'
import { skipOutages, warnIfSkipped } from '../../platform/aws/skip-outages.ts'
import { surveyCluster } from '../../platform/aws/survey.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { parseSettings } from '../../settings/stored/kept-settings.ts'
import { specOf } from '../../settings/table/spec.ts'

/** A role of the cluster that its machines can't use: it, its policy or its instance profile was deleted. */
interface BrokenRole {
  readonly role: Role
  readonly name: string
  /** None for the user's own machines. */
  readonly instances: readonly TaggedInstance[]
}

// IAM may not show a role yet that is younger than this.
const VISIBLE_MS = 5 * 60_000

async function findBrokenRoles({ aws, clock, spec }: Context): Promise<BrokenRole[]> {
  const all = await findInstances(aws.ec2, { cluster: spec.clusterName })
  const rolesOfOwnMachines = all.length
    ? []
    : await ignoreErrors(['AccessDenied'], findRolesOfMachines(aws.ssm, spec.clusterName))
  const isBroken = async ({ name, instances }: BrokenRole) => {
    const isOld = instances.some(({ firstLaunchedAt }) => firstLaunchedAt < clock.now() - VISIBLE_MS)
    if (!isOld && !rolesOfOwnMachines?.includes(name)) return false
    if ((await fetchStatements(aws.iam, name))?.length === 0) return true
    if (!isOld) return false
    const profile = (await findProfile(aws.iam, name))?.InstanceProfile
    return !profile?.Roles?.length || withOtherProfile(instances, profile.InstanceProfileId).length > 0
  }
  const roles = Object.entries(roleNames(spec.clusterName, aws.region)).map(([role, name]) => ({
    role: role as Role,
    name,
    instances: all.filter(({ profile }) => profile?.endsWith(`/${name}`)),
  }))
  const broken = await Promise.all(roles.map(isBroken))
  return roles.filter((_, index) => broken[index])
}

const tryFindBrokenRoles = (context: Context, aws: Context['aws']) =>
  findBrokenRoles({ ...context, aws }).catch(
    warnIfSkipped(context.log, 'could not check whether the machines still have their roles'),
  )

const withOtherProfile = (instances: readonly TaggedInstance[], id: string | undefined) =>
  instances.filter(({ state, profileId }) => state === 'running' && profileId !== id)

/** @throws UserError if machines of the cluster have lost their role, so that they would answer no command */
export async function assertRolesExist(context: Context): Promise<void> {
  const broken = await tryFindBrokenRoles(context, skipOutages(context.aws, ['iam']))
  if (broken?.length)
    throw new UserError(
      `the role ${broken.map(({ name }) => name).join(' and ')}, its policy or its instance profile was deleted, so its machines can’t receive commands`,
      { code: 'role-missing', hint: `Nothing was changed. To create it again, run ${step('cluster')}.` },
    )
}

/** Creates the roles again that machines of the cluster have lost. It comes before the plan, which needs the servers' answers. */
export async function repairRoles(context: Context): Promise<void> {
  const { aws, log, spec: given } = context
  const skipping = needingOnlyEc2({ aws, cluster: given.clusterName }, ['iam'])
  const broken = await tryFindBrokenRoles(context, skipping)
  if (!broken?.length) return
  const [text, place, { view }, setup] = await Promise.all([
    readSettings(aws.ssm, given.clusterName),
    clusterPlace(context),
    surveyCluster(aws, given.clusterName),
    findSetup(aws),
  ])
  const spec =
    text === undefined ? given : specOf({ ...parseSettings(text), 'cluster-name': given.clusterName })
  // On the user's own machines, the deleted role is what named the owner.
  const owner = {
    ...(await readOwnership(context, { view })),
    ...(await findCreator(aws, given.clusterName)),
  }
  const common = {
    ...place,
    tags: clusterTags({ ...owner, expiresAt: view.expiresAt || owner.expiresAt }),
    boundary: spec.permissionsBoundary ?? setup.boundary,
    path: spec.iamPath,
  }
  for (const { role, name, instances } of broken) {
    const options = { ...common, name, policy: nodePolicy(place, spec, role) }
    if (instances.length) {
      await ensureInstanceProfile(aws.iam, options, true)
      await associate(context, name, instances)
    } else await ensureHybridRole(aws.iam, options)
    log.notice(`the role ${name}, its policy or its instance profile was missing, and was created again`)
  }
  const running = broken.flatMap(({ instances }) => instances).filter(({ state }) => state === 'running')
  const runningNodes = running.flatMap(({ node }) => node ?? [])
  if (running.length) await awaitReady(context, runningNodes, [])
}

// As for a launch: EC2 knows a new instance profile after 5 to 10 s, rarely only after 2 minutes.
const PROFILE_SECONDS = 180

async function associate(
  context: Context,
  name: string,
  instances: readonly TaggedInstance[],
): Promise<void> {
  const { aws } = context
  const id = (await findProfile(aws.iam, name))?.InstanceProfile?.InstanceProfileId
  const wait = {
    ...context,
    what: `EC2 to recognize the instance profile ${name}`,
    withinSeconds: PROFILE_SECONDS,
    next: `Run ${thisStep()} again.`,
  }
  const isUnknown = (error: unknown) => launchFailure(awsCode(error), messageOf(error)) === 'not yet known'
  for (const instance of withOtherProfile(instances, id))
    await retry(wait, isUnknown, () => replaceProfile(aws.ec2, instance.id, name))
}
