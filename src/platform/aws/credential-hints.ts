import type { CredentialFault } from './errors.ts'

const GITHUB =
  'Run aws-actions/configure-aws-credentials before this step, in the same job: credentials are not passed between jobs.'

/** The line to add where the program runs. Sources: the documentation of each system's credentials plugin. */
function loginHint(env: NodeJS.ProcessEnv): string {
  if (env['GITHUB_ACTIONS']) return GITHUB
  if (env['GITLAB_CI'])
    return 'Add `id_tokens: { AWS_ID_TOKEN: { aud: sts.amazonaws.com } }` to the job, write the token to the file that AWS_WEB_IDENTITY_TOKEN_FILE names, and set AWS_ROLE_ARN; or include templates/rke2-action.yml, which does all of that.'
  if (env['BUILDKITE'])
    return 'Add the plugin aws-assume-role-with-web-identity, with your role-arn, to the step.'
  if (env['BUILD_TAG']?.startsWith('jenkins-'))
    return "Wrap the step in withAWS(role: 'ROLE', region: 'eu-west-1') { … } (plugin Pipeline: AWS Steps)."
  return 'Log in (aws sso login or aws login), and set AWS_PROFILE unless you use the default profile.'
}

/** What to do about credentials that are missing, expired or not valid, in the CI system or shell of `env`. */
export function credentialHint(fault: CredentialFault, env: NodeJS.ProcessEnv): string {
  const isGithub = Boolean(env['GITHUB_ACTIONS'])
  if (fault === 'missing') {
    // GitHub sets this variable only if the job has the permission.
    if (isGithub && !env['ACTIONS_ID_TOKEN_REQUEST_URL'])
      return 'Add `permissions: { id-token: write, contents: read }` to the job, and run aws-actions/configure-aws-credentials before this step. Pull requests from forks can’t get this permission.'
    return loginHint(env)
  }
  const again = isGithub
    ? 'Run aws-actions/configure-aws-credentials again just before this step.'
    : `Get new credentials. ${loginHint(env)}`
  if (fault === 'expired')
    return `The AWS credentials have expired. ${again} Role credentials last an hour by default${isGithub ? ' (role-duration-seconds). If the job has no session policy, set RKE2_ACTION_RENEW_CREDENTIALS: true in its env to have them renewed' : ''}.`
  return `The AWS credentials are not valid. ${again} The same error occurs if aws-region is not enabled for the account.`
}

/** How to set the region, in the CI system or shell of `env`. */
export const regionHint = (env: NodeJS.ProcessEnv): string =>
  env['GITHUB_ACTIONS']
    ? 'Set aws-region here, or in aws-actions/configure-aws-credentials before this step.'
    : 'Add --aws-region eu-west-1 to the command, or set AWS_REGION.'
