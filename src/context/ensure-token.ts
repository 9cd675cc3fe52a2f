import { randomBytes } from 'node:crypto'
import { names } from '../decisions/state/names.ts'
import type { ClusterNodes } from '../decisions/state/nodes.ts'
import type { Tags } from '../decisions/state/tags.ts'
import { ensureSecret, listParameters, replaceSecret } from '../platform/aws/parameters.ts'
import { DETAIL } from '../runtime/events.ts'
import { storeSettings } from '../settings/store-settings.ts'
import type { ResolvedContext } from './context.ts'
import { restoreTokens } from './restore-tokens.ts'
import { tokenSecret } from './token-secret.ts'

/** Stores the cluster's settings, and generates the tokens that servers and agents join with. All of them are kept in Parameter Store only. */
export async function ensureToken(
  context: ResolvedContext,
  tags: Tags,
  existing: ClusterNodes,
): Promise<void> {
  await storeSettings(context)
  if (context.copy) return context.copy.begin(context, tags)
  // Servers may have a token already. `confirmTokens` asks them, once they respond.
  if (!existing.servers.length) await createTokens(context, tags)
}

/** Gives a cluster with servers its tokens back, if their parameters were deleted. @throws UserError if no server answers */
export async function confirmTokens(context: ResolvedContext, tags: Tags): Promise<void> {
  if (!context.copy && !(await restoreTokens(context, tags))) await createTokens(context, tags)
}

async function createTokens(context: ResolvedContext, tags: Tags): Promise<void> {
  const { aws, spec, log, changes } = context
  const { clusterName: cluster } = spec
  const isNew = changes.progress === 'new'
  const stored = changes.view.exists === false ? [] : await listParameters(aws.ssm, names.parameters(cluster))
  for (const name of [names.token(cluster), ...(isNew ? [names.agentToken(cluster)] : [])]) {
    const found = stored.find((one) => one.name === name)
    // A run that failed before there were servers may have had another key.
    if (found && (!isNew || found.kmsKey === spec.kmsKey)) continue
    const secret = tokenSecret(context, { name, value: randomBytes(24).toString('hex'), tags })
    if (found) await replaceSecret(aws.ssm, secret)
    else if (await ensureSecret(aws.ssm, secret)) log.info(`join token stored in ${name}`, DETAIL)
  }
}
