import { AwsFault } from '../../wire/service.ts'
import type { World } from '../../world/world.ts'

interface Request {
  readonly ClientToken?: string | undefined
  readonly DryRun?: boolean | undefined
}

/**
 * Ids of the resources that an earlier request with the same client token created; undefined without such a request.
 * @throws AwsFault IdempotentParameterMismatch when the token was used with different parameters
 */
export function findEarlierResult(
  { clientTokens }: World,
  operation: string,
  input: Request,
): readonly string[] | undefined {
  const earlier = clientTokens.get(`${operation} ${input.ClientToken}`)
  if (!earlier || input.ClientToken === undefined) return undefined
  if (earlier.request === requestOf(input)) return earlier.ids
  throw new AwsFault(
    'IdempotentParameterMismatch',
    'Arguments on this idempotent request are inconsistent with arguments used in previous request(s).',
  )
}

export function rememberResult(
  { clientTokens }: World,
  operation: string,
  input: Request,
  ids: readonly string[],
): void {
  if (input.ClientToken === undefined) return
  clientTokens.set(`${operation} ${input.ClientToken}`, { request: requestOf(input), ids })
}

const requestOf = ({ ClientToken: _, DryRun: __, ...rest }: Request) => JSON.stringify(rest)
