import { appendFileSync } from 'node:fs'

// STAND_IN_TRUST has each role's trust policy by ARN. If calls reach a local cloud, STAND_IN_SESSIONS has its credentials.
const { env } = process
const [role, region] = [env['INPUT_ROLE-TO-ASSUME'], env['INPUT_AWS-REGION']]

// The default subject of a job (github/docs, "OpenID Connect reference"). For a schedule, act has no ref.
// act doesn't tell a step its job's environment, so a test passes STAND_IN_ENVIRONMENT.
const trigger =
  env.GITHUB_EVENT_NAME === 'pull_request' ? 'pull_request' : `ref:${env.GITHUB_REF || 'refs/heads/main'}`
const context = env.STAND_IN_ENVIRONMENT ? `environment:${env.STAND_IN_ENVIRONMENT}` : trigger
const claims = {
  aud: 'sts.amazonaws.com',
  sub: `repo:${env.GITHUB_REPOSITORY}:${context}`,
  // As in test/security/stack.ts.
  repository_id: '4711',
}

const isLike = (claim, pattern) =>
  new RegExp(`^${pattern.split('*').map(RegExp.escape).join('.*')}$`).test(claim)
const OPERATORS = {
  StringEquals: (claim, values) => values.includes(claim),
  StringLike: (claim, values) => values.some((pattern) => isLike(claim, pattern)),
  StringNotLike: (claim, values) => !OPERATORS.StringLike(claim, values),
}
const allows = ({ Effect, Action, Condition }) =>
  Effect === 'Allow' &&
  [Action].flat().includes('sts:AssumeRoleWithWebIdentity') &&
  Object.entries(Condition).every(([operator, keys]) =>
    Object.entries(keys).every(([key, values]) =>
      OPERATORS[operator](claims[key.replace('token.actions.githubusercontent.com:', '')], [values].flat()),
    ),
  )

if (!region) throw new Error('Input required and not supplied: aws-region')
if (![JSON.parse(env.STAND_IN_TRUST)[role]?.Statement ?? []].flat().some(allows))
  throw new Error(
    `Not authorized to perform sts:AssumeRoleWithWebIdentity: '${role}' does not trust ${claims.sub}`,
  )

const {
  AccessKeyId = 'AKIAOFTHESTANDIN0000',
  SecretAccessKey = 'secret-of-the-stand-in',
  SessionToken = '',
} = env.STAND_IN_SESSIONS ? JSON.parse(env.STAND_IN_SESSIONS)[role] : {}
console.log(`assumed ${role}`)
appendFileSync(
  env.GITHUB_ENV,
  `AWS_REGION=${region}\nAWS_ACCESS_KEY_ID=${AccessKeyId}\nAWS_SECRET_ACCESS_KEY=${SecretAccessKey}\nAWS_SESSION_TOKEN=${SessionToken}\n`,
)
