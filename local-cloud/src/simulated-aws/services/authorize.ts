import { models } from '../wire/models.ts'
import { SIGNING_NAMES } from '../wire/router.ts'
import { AwsFault, type Call, type ServiceName } from '../wire/service.ts'
import { type Rights, rightsOf, userRights } from '../world/customer-policy.ts'
import { type Answer, decide, decideWithin, type Question } from '../world/policy.ts'
import type { World } from '../world/world.ts'
import type { Demand } from './authorization/demand.ts'
import { OPEN, rules } from './authorization/rules.ts'
import { accountUser, type Principal, principalOf } from './principal.ts'

/**
 * Checks a call against the caller's policies. The account's user may do everything unless it has a policy.
 * @throws AwsFault AccessDenied, in the service's own format, also for operations without authorization rules
 */
export function authorize(world: World, call: Call, input: Readonly<Record<string, unknown>>): void {
  // The prefix of a service's actions is its signing name.
  const action = `${SIGNING_NAMES[call.service]}:${call.operation}`
  if (OPEN.includes(action)) return
  const session = principalOf(world, call)
  const rights = session ? rightsOf(world, session.roleName) : userRights(world)
  const rule = rules[call.service][call.operation]
  if (!rights && !(rule && world.orgPolicy)) return
  if (!rule)
    throw accessDenied(call.service, `the local cloud can't evaluate ${action} against a role's policies`)
  const principal = session ?? accountUser(world)
  for (const demand of rule(world, input)) grant(world, call, principal, rights, { action, ...demand })
}

/** The same for one action of S3, which has no model here. @throws AwsFault AccessDenied */
export function authorizeAction(
  world: World,
  call: Pick<Call, 'accessKeyId' | 'region'>,
  action: string,
  resource: string,
  keys: Question['keys'] = {},
): void {
  const session = principalOf(world, call)
  const rights = session ? rightsOf(world, session.roleName) : userRights(world)
  const principal = session ?? accountUser(world)
  const question = { action, resource, keys: { ...keys, ...commonKeys(world, call, principal) } }
  const decision = decideFor(world, rights, question)
  if (decision.answer !== 'allowed')
    throw new AwsFault('AccessDenied', sentence(principal, question, decision), { status: 403 })
}

const KINDS = {
  organization: 'service control policy',
  boundary: 'permissions boundary',
  policy: 'identity-based policy',
}

interface Decision {
  readonly answer: Answer
  readonly by: keyof typeof KINDS
}

/** The organization's policy comes first. @param rights undefined for a caller that may do everything else */
function decideFor({ orgPolicy }: World, rights: Rights | undefined, question: Question): Decision {
  const answer = orgPolicy ? decide([orgPolicy], question) : 'allowed'
  if (answer !== 'allowed' || !rights) return { answer, by: 'organization' }
  return decideWithin(rights.policies, rights.boundary, question)
}

function grant(
  world: World,
  call: Call,
  principal: Principal,
  rights: Rights | undefined,
  { or, ...demand }: Demand & { action: string },
): void {
  const question = { ...demand, keys: { ...demand.keys, ...commonKeys(world, call, principal) } }
  const decision = decideFor(world, rights, question)
  const isAllowed = (action: string) => decideFor(world, rights, { ...question, action }).answer === 'allowed'
  if (decision.answer !== 'allowed' && !(or && isAllowed(or)))
    throw accessDenied(call.service, sentence(principal, question, decision))
  // From now on the service-linked role exists.
  if (demand.action === 'iam:CreateServiceLinkedRole')
    for (const service of demand.keys['iam:awsservicename'] ?? []) world.linkedServices.add(service)
}

const commonKeys = (
  { account, roles }: World,
  { region, service }: { region: string; service?: ServiceName },
  { arn, userId, roleName }: Principal,
) => ({
  'aws:requestedregion': [region],
  'aws:principalaccount': [account],
  // For a session this is the ARN of its role (IAM user guide, "aws:PrincipalArn").
  'aws:principalarn': [roles.get(roleName ?? '')?.arn ?? arn],
  'aws:securetransport': ['true'],
  'aws:viaawsservice': ['false'],
  'aws:userid': [userId],
  ...(service === 'ec2' && { 'ec2:region': [region] }),
})

/** "Access denied error message examples" of the IAM user guide. */
function sentence({ arn }: Principal, { action, resource }: Question, { answer, by }: Decision): string {
  const kind = KINDS[by]
  const because =
    answer === 'denied'
      ? `with an explicit deny in ${by === 'policy' ? 'an' : 'a'} ${kind}`
      : `because no ${kind} allows the ${action} action`
  return `User: ${arn} is not authorized to perform: ${action} on resource: ${resource} ${because}`
}

function accessDenied(service: ServiceName, message: string): AwsFault {
  if (service === 'ec2')
    return new AwsFault(
      'UnauthorizedOperation',
      `You are not authorized to perform this operation. ${message}. Encoded authorization failure message: ${encodeMessage(message)}`,
      { status: 403 },
    )
  const json = models[service].protocol === 'json'
  return new AwsFault(json ? 'AccessDeniedException' : 'AccessDenied', message, { status: json ? 400 : 403 })
}

/** On AWS only sts:DecodeAuthorizationMessage can decode it; here it is plain base64. */
const encodeMessage = (message: string) => Buffer.from(message).toString('base64url')
