import { randomBytes } from 'node:crypto'
import { names } from '../decisions/state/names.ts'
import type { ClusterNodes } from '../decisions/state/nodes.ts'
import type { Tags } from '../decisions/state/tags.ts'
import { beginCopy } from '../features/saves/context/copy-source.ts'
import { ensureSecret, listParameters, readSecret, replaceSecret } from '../platform/aws/parameters.ts'
import { DETAIL } from '../runtime/events.ts'
import type { Context } from './context.ts'
import { ownerTags } from './ownership.ts'
import { storeSettings } from './resolve-settings.ts'
import { tokenSecret, warnAboutSharedToken } from './token-secret.ts'

/** The secrets that servers and agents join with. They are generated here and stored in Parameter Store only, and so are the settings of the cluster. */
export async function ensureToken(context: Context, tags: Tags, existing: ClusterNodes): Promise<void> {
  const { aws, spec, log, changes } = context
  const { clusterName: cluster } = spec
  await storeSettings(context)
  if (context.copy) return beginCopy(context, context.copy, tags)
  const isNew = !existing.servers.length && (changes?.progress ?? 'new') === 'new'
  const stored = await listParameters(aws.ssm, names.parameters(cluster))
  for (const name of [names.token(cluster), ...(isNew ? [names.agentToken(cluster)] : [])]) {
    const found = stored.find((one) => one.name === name)
    // A run that failed before there were servers may have had another key.
    if (found && (!isNew || found.kmsKey === spec.kmsKey)) continue
    const secret = tokenSecret(context, { name, value: randomBytes(24).toString('hex'), tags })
    if (found) await replaceSecret(aws.ssm, secret)
    else if (await ensureSecret(aws.ssm, secret)) log.info(`join token stored in ${name}`, DETAIL)
  }
}

/**
 * Gives a cluster of an earlier release the parameter that agents read, with the servers' token. RKE2 has stored that token as the agents'
 * password, and a server with another one fails at its next start (k3s, pkg/cluster/bootstrap.go: "newer than datastore").
 */
export async function ensureAgentToken(context: Context): Promise<void> {
  const { aws, spec } = context
  const name = names.agentToken(spec.clusterName)
  if (await readSecret(aws.ssm, name)) return
  const value = await readSecret(aws.ssm, names.token(spec.clusterName))
  // The node reports a missing token.
  if (!value) return
  const secret = tokenSecret(context, { name, value, tags: await ownerTags(context) })
  if (await ensureSecret(aws.ssm, secret)) warnAboutSharedToken(context, 'an earlier release created it')
}
