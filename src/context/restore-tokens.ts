import { names } from '../decisions/state/names.ts'
import type { Tags } from '../decisions/state/tags.ts'
import { ensureSecret, readSecret } from '../platform/aws/parameters.ts'
import { readServerTokens } from '../platform/nodes/repair-scripts.ts'
import { UserError } from '../runtime/errors.ts'
import { step } from '../runtime/next-step.ts'
import type { Context } from './context.ts'
import { askServers } from './running-versions.ts'
import { tokenSecret } from './token-secret.ts'

/**
 * The tokens that the servers accept.
 * @param parameter the one that is missing
 * @returns undefined if no server has ever started
 * @throws UserError if no answer has the token, and a server that may have it doesn't respond
 */
export async function fetchServerTokens(context: Context, parameter: string) {
  const nodes = await context.nodes()
  const answers = await askServers(context, nodes, readServerTokens())
  const found = answers.find(({ token }) => token)
  const decode = (text: string) => Buffer.from(text, 'base64').toString()
  if (found) return { token: decode(found.token), agentToken: decode(found.agentToken || found.token) }
  if (answers.length === nodes.servers.length) return undefined
  throw new UserError(`the parameter ${parameter} is missing, and no server responds that has this token`, {
    code: 'token-missing',
    hint: `A new token would lock the servers out. Start a server, check that it reaches Systems Manager, and run ${step('cluster')} again.`,
  })
}

/**
 * Stores the tokens of a cluster with servers again, if their parameters were deleted.
 * @returns false if the token is missing because no server has ever started
 * @throws UserError if no server answers
 */
export async function restoreTokens(context: Context, tags: Tags): Promise<boolean> {
  const { aws, log, spec } = context
  const [ofServers, ofAgents] = [names.token(spec.clusterName), names.agentToken(spec.clusterName)]
  const [stored, storedOfAgents] = await Promise.all(
    [ofServers, ofAgents].map((name) => readSecret(aws.ssm, name)),
  )
  if (stored && storedOfAgents) return true
  const tokens = await fetchServerTokens(context, stored ? ofAgents : ofServers)
  if (!tokens) return Boolean(stored)
  // Clusters with one shared token have one parameter.
  const values = {
    [ofServers]: tokens.token,
    ...(tokens.agentToken !== tokens.token && { [ofAgents]: tokens.agentToken }),
  }
  for (const [name, value] of Object.entries(values))
    if (await ensureSecret(aws.ssm, tokenSecret(context, { name, value, tags })))
      log.notice(`the parameter ${name} was missing, so the token was read back from a server`)
  return true
}
