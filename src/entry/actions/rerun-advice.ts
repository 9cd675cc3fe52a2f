import { UserError } from '../../runtime/errors.ts'

const MISSING_CLUSTER = ['cluster-missing', 'kubeconfig-missing', 'no-machines']

/** "Re-run failed jobs" skips the job that has created a cluster, although the first attempt has deleted it since. */
export function withRerunAdvice(error: unknown, env: NodeJS.ProcessEnv): unknown {
  const isRerun = Number(env['GITHUB_RUN_ATTEMPT']) > 1
  if (!isRerun || !(error instanceof UserError) || !MISSING_CLUSTER.includes(error.code ?? '')) return error
  const rerun =
    'This is a re-run. If another job creates the cluster, choose “Re-run all jobs”: “Re-run failed jobs” skips that job, and the earlier attempt may have deleted the cluster.'
  const { code, message, hint, cause } = error
  return new UserError(message, { code, cause, hint: hint ? `${rerun} ${hint}` : rerun })
}
