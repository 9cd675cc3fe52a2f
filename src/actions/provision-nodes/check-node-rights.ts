import type { Context, ResolvedContext } from '../../context/context.ts'
import { clusterPlace } from '../../context/open-context.ts'
import { balancerRequests } from '../../decisions/balancer/balancer-policy.ts'
import {
  channelRequests,
  foreignRequest,
  keyRequest,
  nodePolicy,
  parameterRequest,
  registrationRequest,
} from '../../decisions/permissions/node-policy.ts'
import type { SimulatedRequest } from '../../decisions/permissions/simulated-request.ts'
import { volumeRequests } from '../../decisions/permissions/volume-policy.ts'
import { optional } from '../../platform/aws/call-options.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { canFallBack, describeFailedCall, warnOfFallback } from '../../platform/aws/fallback.ts'
import { findSetup, findSetupKey } from '../../platform/aws/find-setup.ts'
import { policyDocument, roleInProfile } from '../../platform/aws/roles.ts'
import { type PolicyDecision, simulateBoundary, simulatePrincipal } from '../../platform/aws/simulate.ts'
import { compact } from '../../runtime/compact.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'

/**
 * Checks that nodes will have the permissions which their SSM agent and RKE2 need, as far as the caller may query IAM. Otherwise a
 * missing permission shows up later, as machines that never answer.
 * @throws UserError when the instance profile, its role or the boundary doesn't exist, or doesn't allow what nodes need
 */
export async function checkNodeRights(context: ResolvedContext): Promise<void> {
  const { spec, log } = context
  // A cluster that has started keeps its roles, which may be older than the boundary of the caller.
  const getsBoundary = spec.permissionsBoundary && context.changes.progress !== 'started'
  if (!spec.instanceProfile && !getsBoundary) return
  const check = spec.instanceProfile ? checkProfile : checkBoundary
  if (spec.instanceProfile && spec.agents)
    log.notice(
      'instance-profile: the agents share it with the servers, so they can read the servers’ token and the kubeconfig',
    )
  const finding = await check(context).catch((error: unknown) => skipCheck(context, error))
  if (finding) throw finding
}

/** Logs that the check could not run. The cluster is created without it. @throws `error` after a cancellation, or without credentials */
function skipCheck(context: Context, error: unknown): undefined {
  if (!canFallBack(error, context.signal)) throw error
  const unchecked = `${context.spec.instanceProfile ? 'instance-profile' : 'permissions-boundary'} could not be checked`
  if (awsCode(error) === 'AccessDenied') context.log.info(`${unchecked}: ${messageOf(error)}`)
  else warnOfFallback(context, `${unchecked}, and is used as it is`, describeFailedCall(error))
}

async function checkProfile({ aws, spec, log }: Context): Promise<UserError | undefined> {
  const { instanceProfile: name = '' } = spec
  const role = await roleInProfile(optional(aws.iam), name)
  if (role === undefined)
    return new UserError(`instance-profile: ${name} does not exist in this account`, {
      code: 'instance-profile-missing',
      hint: 'Choose one from aws iam list-instance-profiles, or remove the setting to have one created. Nothing was changed.',
    })
  if (!role)
    return new UserError(`instance-profile: ${name} has no role`, {
      code: 'instance-profile-without-role',
      hint: `Add one: aws iam add-role-to-instance-profile --instance-profile-name ${name} --role-name ROLE. Nothing was changed.`,
    })
  const verdicts = await evaluateNodeRights({ aws, spec }, (request) =>
    simulatePrincipal(optional(aws.iam), role, request),
  )
  const denied = deniedOf(log, 'instance-profile', verdicts)
  if (denied)
    return new UserError(`instance-profile: the role ${role} does not allow ${denied}`, {
      code: 'node-role-insufficient',
      hint: `Attach ${policyFiles(spec)} to the role, and check that its permissions boundary allows it. Nothing was changed.`,
    })
  await warnAboutProfile({ aws, spec, log }, role)
  return undefined
}

async function warnAboutProfile(
  { aws, spec, log }: Pick<Context, 'aws' | 'spec' | 'log'>,
  role: string,
): Promise<void> {
  const place = await clusterPlace({ aws, spec })
  const foreign = await simulatePrincipal(optional(aws.iam), role, foreignRequest(place))
  if (!foreign.denied.length && !foreign.unclear.length)
    log.warning(
      `instance-profile: the role ${role} may read the parameters of other clusters, such as their kubeconfigs. Restrict the role as in policies/node.json. AmazonSSMManagedInstanceCore allows all parameters`,
    )
  // This is only a warning, because the simulator does not see the policy of the key.
  const denied = spec.kmsKey
    ? deniedActions([await simulatePrincipal(optional(aws.iam), role, keyRequest(place, spec.kmsKey))])
    : []
  if (denied.length)
    log.warning(
      `instance-profile: the role ${role} does not allow ${denied.join(', ')} for kms-key, so nodes might fail to read their token. Attach policies/node-kms.json to the role, unless the key policy allows the role`,
    )
}

async function checkBoundary({ aws, spec, log }: Context): Promise<UserError | undefined> {
  const { permissionsBoundary: arn = '' } = spec
  const boundary = await policyDocument(optional(aws.iam), arn)
  if (boundary === undefined)
    return new UserError(`permissions-boundary: the policy ${arn} does not exist`, {
      code: 'boundary-missing',
      hint: 'Choose one from aws iam list-policies. Nothing was changed.',
    })
  const policy = nodePolicy(await clusterPlace({ aws, spec }), spec)
  const verdicts = await evaluateNodeRights({ aws, spec }, (request) =>
    simulateBoundary(optional(aws.iam), { policy, boundary }, request),
  )
  const denied = deniedOf(log, 'permissions-boundary', verdicts)
  if (!denied) return undefined
  // The setup stack's boundary is made from the nodes' policy, and the user can't choose another. So a denial
  // is more likely a mistake of the simulator than a real one.
  const setup = await findSetup(aws)
  if (spec.cloudProvider !== 'aws' && setup.boundary === arn && !setup.isBoundaryForeign)
    return void warnOfFallback(
      { aws, log },
      'the boundary of the stack is used as it is. If machines never respond, run setup and deploy the stack again',
      `IAM’s simulator says that ${arn} does not allow ${denied}`,
    )
  return new UserError(`permissions-boundary: ${arn} does not allow ${denied}, which nodes need`, {
    code: 'boundary-insufficient',
    hint: `Add the permissions in ${policyFiles(spec)} to the boundary, or choose another boundary.${spec.cloudProvider === 'aws' ? ' The boundaries of rke2-action setup can’t allow cloud-provider: aws, see docs/aws-account.md.' : ''} Nothing was changed.`,
  })
}

const policyFiles = ({ storage, cloudProvider, kmsKey }: Context['spec']) =>
  compact([
    'policies/node.json',
    kmsKey && 'policies/node-kms.json',
    storage === 'ebs' && 'policies/node-ebs.json',
    cloudProvider === 'aws' && 'policies/node-balancers.json',
  ]).join(' and ')

/** A result for each task of a node. One of the two message channels of Systems Manager is enough. */
async function evaluateNodeRights(
  { aws, spec }: Pick<Context, 'aws' | 'spec'>,
  simulate: (request: SimulatedRequest) => Promise<PolicyDecision>,
): Promise<PolicyDecision[]> {
  const place = await clusterPlace({ aws, spec })
  const [registration, parameters, ...channels] = await Promise.all(
    [registrationRequest, parameterRequest(place), ...channelRequests].map(simulate),
  )
  // If both the key and the role are the user's, the key policy may grant access. A stack's key relies on IAM.
  const needsKeyInRole =
    spec.kmsKey &&
    (!spec.instanceProfile || spec.kmsKey === (await findSetupKey(aws, await findSetup(aws))).arn)
  const ofSettings = await Promise.all(
    [
      ...(spec.storage === 'ebs' ? volumeRequests(place) : []),
      ...(spec.cloudProvider === 'aws' ? balancerRequests(place) : []),
      ...(spec.kmsKey && needsKeyInRole ? [keyRequest(place, spec.kmsKey)] : []),
    ].map(simulate),
  )
  const channel = channels.find(({ denied }) => !denied.length) ?? channels[0]
  return [registration, channel, parameters, ...ofSettings].filter((verdict) => verdict !== undefined)
}

/** Logs what IAM could not decide. @returns the denied actions; empty if there are none */
function deniedOf(log: Context['log'], input: string, verdicts: readonly PolicyDecision[]): string {
  for (const { action, keys } of verdicts.flatMap(({ unclear }) => unclear))
    log.info(
      `${input}: IAM’s simulator cannot tell whether nodes may call ${action}, because that depends on ${keys.join(', ')}`,
    )
  return deniedActions(verdicts).join(', ')
}

export const deniedActions = (verdicts: readonly PolicyDecision[]): string[] => [
  ...new Set(verdicts.flatMap(({ denied }) => denied.map(({ action }) => action))),
]
