import * as z from 'zod'
import { policySource } from '../../decisions/permissions/policy-source.ts'
import { setupRoleIn } from '../../decisions/permissions/repository.ts'
import { systemClock } from '../../runtime/clock.ts'
import { firstLineOf, messageOf, UserError } from '../../runtime/errors.ts'
import { fetchWithRetry } from '../../runtime/http-request.ts'
import type { Log } from '../../runtime/log.ts'
import { currentAccount, renewWith } from '../aws/account.ts'
import { optional } from '../aws/call-options.ts'
import { type AwsClients, awsClients } from '../aws/clients.ts'
import { findCallerRole } from '../aws/find-setup.ts'
import { assumeRoleByToken, callerIdentity } from '../aws/identity.ts'
import { outagesOfRun, TIMEOUT_SECONDS } from '../aws/outages.ts'
import { skipOutages } from '../aws/skip-outages.ts'

/** The role of the job's credentials. */
export interface JobRole {
  readonly roleArn: string
  readonly sessionName: string
  readonly audience: string
}

/** Undefined if the credentials are not those of a role. */
export async function findJobRole(aws: AwsClients): Promise<JobRole | undefined> {
  const { arn, partition } = await callerIdentity(aws.sts)
  const { role, arn: withoutPath } = policySource(arn) ?? {}
  if (!role || !withoutPath) return undefined
  // A session's ARN lacks the path of its role. Most roles have none, so the run goes on if IAM doesn't answer.
  const found = await findCallerRole({ ...aws, iam: optional(aws.iam) }).catch(() => undefined)
  const audience = partition === 'aws-cn' ? 'sts.amazonaws.com.cn' : 'sts.amazonaws.com'
  return { roleArn: found?.Arn ?? withoutPath, sessionName: arn.split('/').at(-1) ?? '', audience }
}

const RENEWAL_VARIABLE = 'RKE2_ACTION_RENEW_CREDENTIALS'

/** Whether the job has `id-token: write`. */
export const hasIdentityToken = (env: NodeJS.ProcessEnv) =>
  Boolean(env['ACTIONS_ID_TOKEN_REQUEST_URL'] && env['ACTIONS_ID_TOKEN_REQUEST_TOKEN'])

/**
 * AWS doesn't tell which session policy a job has, so renewed credentials lack it. By default only the roles of `setup` are assumed again, which
 * carry their limits themselves. Any value but `true` turns renewal off, so that a typing error can't widen the job's rights.
 */
export function mayRenew(env: NodeJS.ProcessEnv, { roleArn }: JobRole): boolean {
  const isOfSetup = setupRoleIn(`${roleArn.replace(/:role.*\//, ':assumed-role/')}/`) !== undefined
  const isAllowed = (env[RENEWAL_VARIABLE] || String(isOfSetup)).toLowerCase() === 'true'
  // A local cloud has keys of its own.
  return isAllowed && hasIdentityToken(env) && !currentAccount().endpoint
}

interface RenewalOptions {
  readonly env: NodeJS.ProcessEnv
  readonly log: Log
  /** What a failed renewal means for the user. */
  readonly consequence?: string
}

/** Lets this process assume `role` again with an OIDC token once its credentials have expired. */
export function allowRenewal(
  role: JobRole,
  region: string,
  { env, log, consequence = '' }: RenewalOptions,
): void {
  renewWith(async () => {
    try {
      const token = await identityToken(env, role.audience)
      log.secret(token)
      const outages = outagesOfRun({ env, clock: systemClock })
      const { sts } = awsClients(region, { log, outages, timeout: TIMEOUT_SECONDS })
      const credentials = await assumeRoleByToken(sts, { ...role, token })
      for (const value of Object.values(credentials)) log.secret(value)
      log.notice(
        `the credentials of this job had expired or were removed: assumed ${role.roleArn} again, without any session policy. ${RENEWAL_VARIABLE}=false turns that off.`,
      )
      return credentials
    } catch (error) {
      log.warning(`could not assume ${role.roleArn} again: ${firstLineOf(error)}. ${consequence}`.trim())
      throw error
    }
  })
}

/** Allows renewal in a process that may run longer than the job's credentials are valid. The SDK renews credentials from a profile or a machine by itself. */
export async function allowRenewalOfCaller(aws: AwsClients, options: RenewalOptions): Promise<void> {
  const { env, log } = options
  if (!hasIdentityToken(env) || !env['AWS_SESSION_TOKEN'] || env['AWS_PROFILE']) return
  try {
    const role = await findJobRole(skipOutages(aws, ['sts']))
    if (role && mayRenew(env, role)) allowRenewal(role, aws.region, options)
  } catch (error) {
    log.warning(`the credentials will not be renewed, because their role is unknown: ${firstLineOf(error)}`)
  }
}

const answer = z.object({ value: z.string().min(1) })

/** Requests an OIDC token for the job. @throws UserError if GitHub returns none */
async function identityToken(env: NodeJS.ProcessEnv, audience: string): Promise<string> {
  const url = `${env['ACTIONS_ID_TOKEN_REQUEST_URL']}&audience=${encodeURIComponent(audience)}`
  const headers = { authorization: `Bearer ${env['ACTIONS_ID_TOKEN_REQUEST_TOKEN']}` }
  const failure = (why: string) =>
    new UserError(`GitHub returned no identity token at ${url.split('?')[0]}: ${why}`, {
      code: 'identity-token-unavailable',
    })
  const { status, text } = await fetchWithRetry(url, { method: 'GET', timeoutMs: 10_000, headers }).catch(
    (error) => {
      throw failure(messageOf(error))
    },
  )
  if (status !== 200) throw failure(`status ${status}`)
  return answer.parse(JSON.parse(text)).value
}
