import { names } from '../decisions/state/names.ts'
import type { Tags } from '../decisions/state/tags.ts'
import { withAgentToken } from '../migrations/shared-token.ts'
import { readSecret, writeSecret } from '../platform/aws/parameters.ts'
import { UserError } from '../runtime/errors.ts'
import { step } from '../runtime/next-step.ts'
import type { Context } from './context.ts'

/** A join token as Parameter Store takes it. Masks its value. */
export function tokenSecret({ log, spec }: Context, token: { name: string; value: string; tags: Tags }) {
  log.secret(token.value)
  return { ...token, description: 'Join token of an RKE2 cluster', kmsKey: spec.kmsKey }
}

interface Tokens {
  readonly token: string
  readonly agentToken: string
}
type Parameters = readonly [token: string, agentToken: string]

/** The tokens of a cluster or a save. @throws UserError if the servers' token is missing */
export async function readTokens({ aws, spec }: Context, parameters: Parameters): Promise<Tokens> {
  const [token, agentToken] = await Promise.all(parameters.map((name) => readSecret(aws.ssm, name)))
  if (!token)
    throw new UserError(`the join token ${parameters[0]} was deleted, and copies need it`, {
      code: 'token-missing',
      hint:
        parameters[0] === names.token(spec.clusterName)
          ? `Run ${step('cluster')}, which reads it back from a server.`
          : 'Save the cluster again.',
    })
  return withAgentToken({ token, agentToken })
}

/** The servers' token comes last, because it proves that a save is complete. */
export async function writeTokens(
  context: Context,
  { token, agentToken }: Tokens,
  [ofServers, ofAgents]: Parameters,
  tags: Tags,
): Promise<void> {
  await writeSecret(context.aws.ssm, tokenSecret(context, { name: ofAgents, value: agentToken, tags }))
  await writeSecret(context.aws.ssm, tokenSecret(context, { name: ofServers, value: token, tags }))
}

export function warnAboutSharedToken({ log, spec }: Context, because: string): void {
  if (spec.agents)
    log.warning(
      `the agents of ${spec.clusterName} hold the servers’ token, because ${because}. Anyone who controls an agent can administer the cluster. A new, empty cluster has a separate token for agents`,
    )
}
