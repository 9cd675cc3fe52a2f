import { MAIN, PULL_REQUEST, resolveStack } from '../security/stack.ts'

export const ACCOUNT = '123456789012'
const arnOf = (role: string) => `arn:aws:iam::${ACCOUNT}:role/${role}`

/** The repository variables that name the roles of `setup`. */
export const ROLES = { RKE2_ROLE: arnOf(MAIN), RKE2_PR_ROLE: arnOf(PULL_REQUEST) }

const stack = resolveStack({ account: ACCOUNT, region: 'eu-west-1' }, {}, { path: 'octo/caller' })

/** The trust policies that `setup` writes for the calling repository. */
export const TRUST = {
  [ROLES.RKE2_ROLE]: stack.MainRole.Properties.AssumeRolePolicyDocument,
  [ROLES.RKE2_PR_ROLE]: stack.PullRequestRole.Properties.AssumeRolePolicyDocument,
}
