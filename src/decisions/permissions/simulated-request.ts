import { iamRegion } from '../values/partitions.ts'

/** A request for IAM's policy simulator: are these actions allowed on these resources, with this context? */
export interface SimulatedRequest {
  readonly actions: readonly string[]
  /** ARNs, or `*` alone. */
  readonly resources: readonly string[]
  /** Condition key → values. */
  readonly context: Readonly<Record<string, readonly string[]>>
}

export const isIam = (action: string) => action.startsWith('iam:')

/**
 * The context keys that AWS sets on every request. Company policies often have conditions on them, and the simulator treats a missing value as a different
 * one.
 * @param caller ARN of the user or role, if it is known
 */
export function requestValues(
  { actions }: Pick<SimulatedRequest, 'actions'>,
  { region, caller, now }: { region: string; caller: string | undefined; now: number },
): Record<string, readonly string[]> {
  const [, , , , account = ''] = caller?.split(':') ?? []
  return {
    'aws:RequestedRegion': [actions.every(isIam) ? iamRegion(region) : region],
    'aws:SecureTransport': ['true'],
    'aws:ViaAWSService': ['false'],
    'aws:PrincipalIsAWSService': ['false'],
    'aws:CurrentTime': [new Date(now).toISOString()],
    'aws:EpochTime': [String(Math.floor(now / 1000))],
    ...(caller && {
      'aws:PrincipalArn': [caller],
      'aws:PrincipalAccount': [account],
      'aws:PrincipalType': [caller.includes(':user/') ? 'User' : 'AssumedRole'],
      'aws:ResourceAccount': [account],
    }),
  }
}
