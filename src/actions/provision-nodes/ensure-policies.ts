import type { ResolvedContext } from '../../context/context.ts'
import { clusterPlace } from '../../context/open-context.ts'
import { retryUntilVisible } from '../../context/retry-until-visible.ts'
import { nodePolicy } from '../../decisions/permissions/node-policy.ts'
import { revokesAccess, statementsToWrite } from '../../decisions/permissions/statements-to-write.ts'
import type { Role } from '../../decisions/state/nodes.ts'
import { distinctRoles, findNodeRoles } from '../../migrations/shared-role.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { putPolicy } from '../../platform/aws/instance-profile.ts'
import { fetchStatements, parseStatements } from '../../platform/aws/role-statements.ts'
import { skipOutages, warnIfSkipped } from '../../platform/aws/skip-outages.ts'
import { describeError, firstLineOf, hintOf, UserError } from '../../runtime/errors.ts'
import { DETAIL } from '../../runtime/events.ts'
import { parseSettings } from '../../settings/stored/kept-settings.ts'
import { specOf } from '../../settings/table/spec.ts'

/**
 * Gives each existing role of the cluster the policy that all its settings need. No other code changes these
 * policies. A role of the user's own is not changed.
 */
export async function ensurePolicies(context: ResolvedContext, given?: Record<Role, string>): Promise<void> {
  const { aws, spec, changes, log } = context
  if (spec.instanceProfile) return
  if (changes.progress !== 'started' || needsOtherPolicies(context)) return writePolicies(context, given)
  // This only repairs, which is not worth waiting for an outage.
  await writePolicies({ ...context, aws: skipOutages(aws, ['iam', 'sts']) }, given).catch(
    warnIfSkipped(log, 'could not check whether the nodes’ roles have what the settings need'),
  )
}

/** Whether the settings of this run need other permissions than the stored ones. */
function needsOtherPolicies({ aws, changes, spec }: ResolvedContext): boolean {
  if (changes.stored === undefined) return true
  if (changes.after === changes.stored) return false
  const former = specOf({ ...parseSettings(changes.stored), 'cluster-name': spec.clusterName })
  const place = { cluster: spec.clusterName, region: aws.region, account: '', partition: 'aws' }
  return (['server', 'agent'] as const).some(
    (role) => nodePolicy(place, spec, role) !== nodePolicy(place, former, role),
  )
}

async function writePolicies(
  context: ResolvedContext,
  given: Record<Role, string> | undefined,
): Promise<void> {
  const { aws, spec, changes, log } = context
  const [roles, place] = await Promise.all([given ?? findNodeRoles(context, true), clusterPlace(context)])
  for (const { role, name } of distinctRoles(roles))
    await retryUntilVisible(context, name, async () => {
      const desired = parseStatements(nodePolicy(place, spec, role, changes.formers))
      const current = await fetchStatements(aws.iam, name)
      const Statement = statementsToWrite(desired, current, changes.isComplete)
      if (!Statement) return
      const policy = JSON.stringify({ Version: '2012-10-17', Statement })
      await putPolicy(aws.iam, { name, policy }).catch((error: unknown) => {
        const isRefused = awsCode(error) === 'AccessDenied'
        throw isRefused && revokesAccess(Statement, current) ? accessKept(name, error) : error
      })
      if (current) log.info(`the policy of the role ${name} now has what the settings need`, DETAIL)
    })
}

/** The error for access that could not be revoked. With a `cause`, `tryEnsurePolicies` would tolerate it. */
const accessKept = (role: string, refusal: unknown) =>
  new UserError(
    `the role ${role} still reaches a bucket or registry that the settings don’t name: ${firstLineOf(refusal)}`,
    {
      code: 'role-keeps-access',
      hint: hintOf(refusal),
    },
  )

/**
 * Like `ensurePolicies`, but only warns if IAM denies the change, so that the run can do its other work.
 * For example, a role can't be changed if it lacks the boundary of a stack that was deployed later.
 */
export const tryEnsurePolicies = (context: ResolvedContext, roles?: Record<Role, string>): Promise<void> =>
  ensurePolicies(context, roles).catch((error: unknown) => {
    if (awsCode(error) !== 'AccessDenied') throw error
    context.log.warning(
      `the nodes’ role may lack permissions that the settings need: ${describeError(error)}`,
    )
  })
