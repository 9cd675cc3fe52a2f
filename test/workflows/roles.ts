import { readFileSync } from 'node:fs'
import { MAIN, PULL_REQUEST, resolveStack } from '../security/stack.ts'

export const ACCOUNT = '123456789012'
const arnOf = (role: string) => `arn:aws:iam::${ACCOUNT}:role/${role}`

/** The repository variables that name the roles of `setup`. */
export const ROLES = { RKE2_ROLE: arnOf(MAIN), RKE2_PR_ROLE: arnOf(PULL_REQUEST) }

/** The role that workflows/README.md has users create for cluster-in-git's plan. */
export const PLAN_ROLE = {
  name: 'plan',
  arn: arnOf('plan'),
  environment: 'plan',
  policies: ['deploy', 'kms'],
}

const trustOfPlan = readFileSync('policies/trust.json', 'utf8')
  .replaceAll('OWNER/REPOSITORY', 'octo/caller')
  .replaceAll('ref:refs/heads/BRANCH', `environment:${PLAN_ROLE.environment}`)

const stack = resolveStack({ account: ACCOUNT, region: 'eu-west-1' }, {}, { path: 'octo/caller' })

/** The trust policies of the calling repository's roles. */
export const TRUST = {
  [ROLES.RKE2_ROLE]: stack.MainRole.Properties.AssumeRolePolicyDocument,
  [ROLES.RKE2_PR_ROLE]: stack.PullRequestRole.Properties.AssumeRolePolicyDocument,
  [PLAN_ROLE.arn]: JSON.parse(trustOfPlan),
}
