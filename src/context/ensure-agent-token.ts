import { names } from '../decisions/state/names.ts'
import { withAgentToken } from '../migrations/shared-token.ts'
import { ensureSecret, readSecret } from '../platform/aws/parameters.ts'
import type { ResolvedContext } from './context.ts'
import { ownerTags } from './ownership.ts'
import { fetchServerTokens } from './restore-tokens.ts'
import { tokenSecret, warnAboutSharedToken } from './token-secret.ts'

/** Recreates the parameter with the agents' token if it is missing. */
export async function ensureAgentToken(context: ResolvedContext): Promise<void> {
  const { aws, spec } = context
  const name = names.agentToken(spec.clusterName)
  if (await readSecret(aws.ssm, name)) return
  const token = await readSecret(aws.ssm, names.token(spec.clusterName))
  // The node reports a missing token.
  if (!token) return
  const { agentToken } = withAgentToken((await fetchServerTokens(context, name)) ?? { token })
  const secret = tokenSecret(context, { name, value: agentToken, tags: await ownerTags(context) })
  if ((await ensureSecret(aws.ssm, secret)) && agentToken === token)
    warnAboutSharedToken(context, 'the cluster was created with one token')
}
