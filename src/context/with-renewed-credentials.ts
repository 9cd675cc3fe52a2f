import { allowRenewalOfCaller, hasIdentityToken } from '../platform/github/renew-credentials.ts'
import { DETAIL } from '../runtime/events.ts'
import { step } from '../runtime/next-step.ts'
import type { Context } from './context.ts'

const testsContinue = () =>
  `If they expire, the tests continue in the cluster but their result is not collected. In that case, run ${step('verify-ha')} again.`

/** Runs work that takes hours, although a job's credentials last one hour. Expired credentials are renewed if the job is allowed to. */
export async function withRenewedCredentials<Result>(
  context: Context,
  env: NodeJS.ProcessEnv,
  work: () => Promise<Result>,
  consequence = testsContinue(),
): Promise<Result> {
  const { aws, log } = context
  if (env['AWS_SESSION_TOKEN'] && !hasIdentityToken(env))
    log.notice(
      `${env['GITHUB_ACTIONS'] ? 'without the permission id-token: write, ' : ''}this run can’t renew its credentials. ${consequence}`,
      DETAIL,
    )
  await allowRenewalOfCaller(aws, { env, log, consequence })
  return work()
}
