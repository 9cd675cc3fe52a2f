import type { ResolvedContext } from '../../context/context.ts'
import { clusterPlace } from '../../context/open-context.ts'
import { ownerTags } from '../../context/ownership.ts'
import type { PolicyRole } from '../../decisions/permissions/permission.ts'
import { policySource } from '../../decisions/permissions/policy-source.ts'
import { setupRoleIn } from '../../decisions/permissions/repository.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { callerIdentity } from '../../platform/aws/identity.ts'
import { findRoleArn, type PolicyDecision, simulatePrincipal } from '../../platform/aws/simulate.ts'
import { skipOutages } from '../../platform/aws/skip-outages.ts'
import { batches } from '../../runtime/batches.ts'
import { messageOf } from '../../runtime/errors.ts'
import { simulatedRequests, unboundedRoleRequest } from './needed-requests.ts'

/**
 * The permissions that the caller lacks for a run, by IAM's policy simulator, and which of our policies were checked; or why the
 * simulator could not be used.
 */
export type SimulatedRights =
  ({ readonly policies: readonly PolicyRole[] } & PolicyDecision) | { readonly unknown: string }

// IAM throttles its simulator at a low rate.
const CONCURRENCY = 4

const withoutWaiting = (context: ResolvedContext): ResolvedContext => ({
  ...context,
  aws: skipOutages(context.aws, ['iam', 'sts']),
})

/** Never throws: `unknown` says why the simulator could not be used. */
export async function simulateRights(given: ResolvedContext): Promise<SimulatedRights> {
  const context = withoutWaiting(given)
  const { aws, spec } = context
  try {
    const { arn, source, place } = await findCaller(context)
    if (!source) return { unknown: `${arn} has no policies to simulate` }
    const policies: readonly PolicyRole[] = [
      'deploy',
      ...(spec.createVpc || spec.createEndpoints ? (['network'] as const) : []),
      ...(spec.teardown === 'never' ? [] : (['teardown'] as const)),
    ]
    // The role for pull requests has a condition on this tag for every action, which would make each denial unclear.
    const ofOwnCluster = setupRoleIn(arn) === 'pull-request' && {
      [`aws:ResourceTag/${tagKeys.cluster}`]: [spec.clusterName],
    }
    const requests = simulatedRequests(policies, {
      ownRole: !spec.instanceProfile,
      endpoints: spec.createEndpoints,
      place,
    }).map((request) => ({ ...request, context: { ...ofOwnCluster, ...request.context } }))
    const verdicts: PolicyDecision[] = []
    for (const batch of batches(requests, CONCURRENCY))
      verdicts.push(
        ...(await Promise.all(batch.map((request) => simulatePrincipal(aws.iam, source, request)))),
      )
    return {
      policies,
      denied: verdicts.flatMap(({ denied }) => denied),
      unclear: verdicts.flatMap(({ unclear }) => unclear),
    }
  } catch (error) {
    return { unknown: reasonOf(error) }
  }
}

/** `source` is the user or role whose policies apply; undefined for the root user. */
async function findCaller(context: ResolvedContext) {
  const { aws, spec } = context
  const { arn } = await callerIdentity(aws.sts)
  const caller = policySource(arn)
  const source = (caller?.role && (await findRoleArn(aws.iam, caller.role))) ?? caller?.arn
  const own = { iamPath: spec.iamPath, boundary: spec.permissionsBoundary, tags: await ownerTags(context) }
  return { arn, source, place: { ...(await clusterPlace(context)), ...own } }
}

/** Whether the caller is known to be allowed to create a role without a permissions boundary. Never throws. */
export async function createsUnboundedRoles(given: ResolvedContext): Promise<boolean> {
  const context = withoutWaiting(given)
  try {
    const { arn, source, place } = await findCaller(context)
    if (!source) return arn.endsWith(':root')
    const { denied, unclear } = await simulatePrincipal(context.aws.iam, source, unboundedRoleRequest(place))
    return !denied.length && !unclear.length
  } catch {
    // The plan already says why the simulator can't be used.
    return false
  }
}

function reasonOf(error: unknown): string {
  if (awsCode(error) === 'AccessDenied')
    return 'the role of this run may not simulate its own policies: allow iam:SimulatePrincipalPolicy'
  if (awsCode(error) === 'NoSuchEntity')
    return 'IAM’s simulator can’t find the role of this run, because the role’s path is not / and the credentials don’t include the path. Allow iam:GetRole on the role'
  return `IAM’s simulator cannot be used: ${messageOf(error)}`
}

/** Drops the denials of calls that EC2 allowed with DryRun: EC2 checks the whole request, the simulator only a part. */
export function withoutRefuted(
  rights: SimulatedRights,
  calls: readonly { readonly call: string; readonly allowed: boolean | undefined }[],
): SimulatedRights {
  if (!('denied' in rights)) return rights
  const isRefuted = ({ action }: { action: string }) => {
    const tried = calls.filter(({ call }) => call.split(' ')[0] === action)
    return tried.length > 0 && tried.every(({ allowed }) => allowed)
  }
  return { ...rights, denied: rights.denied.filter((one) => !isRefuted(one)) }
}
