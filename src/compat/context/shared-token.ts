import type { Context } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { fetchServerTokens } from '../../context/restore-tokens.ts'
import { tokenSecret, warnAboutSharedToken } from '../../context/token-secret.ts'
import { names } from '../../decisions/state/names.ts'
import { ensureSecret, readSecret } from '../../platform/aws/parameters.ts'

/**
 * Gives a cluster of release 2e1b13ca or earlier the parameter that agents read, with the servers' token. RKE2 has stored that token as the agents'
 * password, and a server with another one fails at its next start (k3s, pkg/cluster/bootstrap.go: "newer than datastore").
 */
export async function ensureAgentToken(context: Context): Promise<void> {
  const { aws, spec } = context
  const name = names.agentToken(spec.clusterName)
  if (await readSecret(aws.ssm, name)) return
  const value = await readSecret(aws.ssm, names.token(spec.clusterName))
  // The node reports a missing token.
  if (!value) return
  // A later release's cluster may have lost the parameter.
  const { agentToken = value } = (await fetchServerTokens(context, name)) ?? {}
  const secret = tokenSecret(context, { name, value: agentToken, tags: await ownerTags(context) })
  if ((await ensureSecret(aws.ssm, secret)) && agentToken === value)
    warnAboutSharedToken(context, 'an earlier release created it')
}
