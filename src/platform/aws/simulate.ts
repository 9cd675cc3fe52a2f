import {
  type ContextEntry,
  type ContextKeyTypeEnum,
  type EvaluationResult,
  GetRoleCommand,
  type IAMClient,
  paginateSimulateCustomPolicy,
  paginateSimulatePrincipalPolicy,
} from '@aws-sdk/client-iam'
import { requestValues, type SimulatedRequest } from '../../decisions/permissions/simulated-request.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { systemClock } from '../../runtime/clock.ts'
import { ignoreErrors } from './errors.ts'
import { allPages } from './pages.ts'

/** An action that is denied, and the resource. */
interface Denied {
  readonly action: string
  readonly resource: string
  /** Whether it is denied by a permissions boundary. */
  readonly byBoundary: boolean
}

/** The ARN of a role, including its path; undefined if the caller may not read it. */
export async function findRoleArn(iam: IAMClient, name: string): Promise<string | undefined> {
  const found = await ignoreErrors(['AccessDenied'], iam.send(new GetRoleCommand({ RoleName: name })))
  return found?.Role?.Arn
}

/** An unknown result: it depends on condition keys without a value in the request. */
interface Unclear {
  readonly action: string
  readonly keys: readonly string[]
}

export interface PolicyDecision {
  readonly denied: readonly Denied[]
  readonly unclear: readonly Unclear[]
}

/** Simulates a request by a user or role, including permissions boundaries and organization policies. @param source its ARN */
export async function simulatePrincipal(
  iam: IAMClient,
  source: string,
  request: SimulatedRequest,
): Promise<PolicyDecision> {
  const input = { PolicySourceArn: source, ...(await toSimulationInput(iam, request, source)) }
  const pages = paginateSimulatePrincipalPolicy({ client: iam }, input)
  return evaluateResults(await allPages(pages, 'EvaluationResults'))
}

/** Simulates a request by a role with this policy and permissions boundary, both as JSON. */
export async function simulateBoundary(
  iam: IAMClient,
  { policy, boundary }: { policy: string; boundary: string },
  request: SimulatedRequest,
): Promise<PolicyDecision> {
  const input = {
    PolicyInputList: [policy],
    PermissionsBoundaryPolicyInputList: [boundary],
    ...(await toSimulationInput(iam, request)),
  }
  const pages = paginateSimulateCustomPolicy({ client: iam }, input)
  return evaluateResults(await allPages(pages, 'EvaluationResults'))
}

async function toSimulationInput(iam: IAMClient, request: SimulatedRequest, caller?: string) {
  const known = requestValues(request, { region: await iam.config.region(), caller, now: systemClock.now() })
  return {
    ActionNames: [...request.actions],
    ResourceArns: [...request.resources],
    ContextEntries: Object.entries({ ...known, ...request.context }).map(
      ([ContextKeyName, ContextKeyValues]): ContextEntry => ({
        ContextKeyName,
        ContextKeyValues: [...ContextKeyValues],
        ContextKeyType: TYPES[ContextKeyName] ?? 'string',
      }),
    ),
  }
}

/** Types of the condition keys that are not text. */
const TYPES: Readonly<Record<string, ContextKeyTypeEnum>> = {
  'aws:TagKeys': 'stringList',
  'aws:SecureTransport': 'boolean',
  'aws:ViaAWSService': 'boolean',
  'aws:PrincipalIsAWSService': 'boolean',
  'aws:CurrentTime': 'date',
  'aws:EpochTime': 'numeric',
}

// A simulated request lacks these keys only if the real one sets no tags. The stack's roles have conditions on them for every action.
const OF_TAGGING = ['aws:tagkeys', `aws:requesttag/${tagKeys.cluster}`]

/**
 * Summarizes the results of the simulator. If a statement has conditions on keys without a value, the simulator returns "implicitly
 * denied" with these keys, which only means that the result is unknown. So does an explicit denial with global keys: companies deny requests
 * from other networks, and `NotIpAddress: { aws:SourceIp: … }` holds for a request without an address.
 */
export function evaluateResults(results: readonly EvaluationResult[]): PolicyDecision {
  const refused = results.flatMap(decisionsOf).filter(({ decision }) => decision !== 'allowed')
  const isUnclear = ({ decision, keys }: Decision) =>
    keys
      .filter((key) => !OF_TAGGING.includes(key.toLowerCase()))
      .some((key) => decision !== 'explicitDeny' || key.toLowerCase().startsWith('aws:'))
  return {
    denied: refused
      .filter((one) => !isUnclear(one))
      .map(({ action, resource, byBoundary }) => ({ action, resource, byBoundary })),
    unclear: refused.filter(isUnclear).map(({ action, keys }) => ({ action, keys })),
  }
}

interface Decision extends Denied {
  readonly decision: string | undefined
  readonly keys: readonly string[]
}

/** One decision per resource. With several resources, the missing keys are listed for each resource. */
function decisionsOf(result: EvaluationResult): Decision[] {
  const { EvalActionName: action = '', EvalResourceName: resource = '*' } = result
  const byBoundary = result.PermissionsBoundaryDecisionDetail?.AllowedByPermissionsBoundary === false
  const keys = result.MissingContextValues ?? []
  if (!result.ResourceSpecificResults?.length)
    return [{ action, resource, byBoundary, keys, decision: result.EvalDecision }]
  return result.ResourceSpecificResults.map((one) => ({
    action,
    resource: one.EvalResourceName ?? resource,
    byBoundary,
    keys: [...new Set([...keys, ...(one.MissingContextValues ?? [])])],
    decision: one.EvalResourceDecision,
  }))
}
