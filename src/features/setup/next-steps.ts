import { PULL_REQUEST_PREFIX, setupNames } from '../../decisions/permissions/repository.ts'
import { describeBudget } from './budget-notes.ts'
import {
  type Deployment,
  deployCommand,
  describeIdLookup,
  pullRequestWorkflow,
  roleArn,
  sweepWorkflow,
  terraformResource,
} from './instructions.ts'
import { DEFAULT_BRANCH } from './template.ts'
import { trustedSubjects } from './trust.ts'

type Paragraphs = (deployment: Deployment) => string[]

/** What `setup` prints: how to deploy the template, and how to use its roles. */
export function describeNextSteps(deployment: Deployment): string {
  const workflows = deployment.gitlab ? gitlabWorkflows : githubWorkflows
  const sections = [summary, deploy, workflows, variables, roles, terraform]
  return `${sections.flatMap((section) => section(deployment)).join('\n\n')}\n`
}

/** The protections that need a boundary of the stack's own. */
export const WITH_COMPANY_BOUNDARY = `a role has only one permissions boundary, so yours takes the place of the stack’s. It can’t give these protections:
  - Jobs write the policies of their nodes. A pull request can therefore get whatever your boundary allows, which may include the secrets of other clusters, and disks beyond its budget. Use the role for pull requests only in an account without production.
  - The sweep can’t tell who has created a cluster. It deletes every cluster that is named ${PULL_REQUEST_PREFIX}… and has this boundary after PullRequestHours, even a protected one.`

const summary: Paragraphs = (deployment) => {
  const { file, path, gitlab, branch = DEFAULT_BRANCH } = deployment
  const subjects = [...trustedSubjects(deployment, branch), ...trustedSubjects(deployment)]
  return [
    `Wrote ${file}, with the roles for ${path}. Nothing has changed in AWS yet.`,
    `The roles trust jobs whose OIDC token has one of these subjects. AWS is case-sensitive, so check that ${gitlab ? 'GitLab' : 'GitHub'} spells the name exactly like this:`,
    subjects.map((subject) => `  ${subject}`).join('\n'),
    describeBudget(),
  ]
}

const deploy: Paragraphs = (deployment) => {
  const ofAccount = deployment.account ? ` of the account ${deployment.account.account}` : ''
  return [
    `1. Deploy the template as an administrator${ofAccount}. The same command updates the stack.${describeIdLookup(deployment)}`,
    deployCommand(deployment),
  ]
}

const ABOUT_SWEEP =
  'The sweep deletes what has expired, and enforces PullRequestHours. Each region needs its own.'

const CHECK_REFERENCE =
  'Both use the tag v1 of org/rke2-action. If your copy of rke2-action has another owner, write that name instead. If it has no release yet, replace v1 with a commit SHA. Otherwise both fail before their first step.'

const githubWorkflows: Paragraphs = (deployment) => {
  const test = pullRequestWorkflow(deployment)
  const sweep = sweepWorkflow(deployment)
  return [
    `2. Save this as ${test.path}, and open a pull request. Then replace the comments with your own build and tests.`,
    test.text,
    `3. Save this as ${sweep.path} on the default branch. ${ABOUT_SWEEP}`,
    sweep.text,
    CHECK_REFERENCE,
    'If your organization requires actions to be pinned to a commit, replace @v1 in both files with the commit in the release notes. Otherwise the sweep never starts.',
  ]
}

const gitlabWorkflows: Paragraphs = (deployment) => {
  const test = pullRequestWorkflow(deployment)
  const sweep = sweepWorkflow(deployment)
  return [
    `2. Save this as ${test.path}, and open a merge request.`,
    test.text,
    `3. Add this to the include of ${sweep.path}, and schedule an hourly pipeline for the default branch. ${ABOUT_SWEEP}`,
    sweep.text,
    CHECK_REFERENCE,
    'GitLab can include that address only from a public repository. For a private one, see "A private copy" in workflows/README.md.',
  ]
}

/** With a known account, the workflows have the values instead of variables. */
const variables: Paragraphs = (deployment) => {
  const { account, region, gitlab } = deployment
  if (account) return []
  const regionVariable = gitlab ? 'RKE2_REGION' : 'AWS_REGION'
  const andRegion = region ? '' : `, and ${regionVariable}`
  const inRegion = region ? ` --region ${region}` : ''
  const lines = [
    `Set the variables RKE2_PR_ROLE and RKE2_ROLE for this${andRegion}. With AWS credentials and --aws-region, setup fills in the values.`,
    `To print the roles: aws cloudformation describe-stacks --stack-name ${setupNames(deployment).stack}${inRegion} --query 'Stacks[0].Outputs'`,
  ]
  return [lines.join('\n')]
}

const roles: Paragraphs = (deployment) => {
  const { branch, gitlab } = deployment
  const { mainRole, pullRequestRole } = setupNames(deployment)
  const toArn = (role: string) => roleArn(deployment, role) ?? role
  const mainBranch = branch
    ? `the branch ${branch}`
    : `the default branch (${DEFAULT_BRANCH}, unless you set --branch)`
  const main = `Runs on ${mainBranch} use the role ${toArn(mainRole)}. Our workflows read its ARN from the variable RKE2_ROLE.`
  const pullRequests = `Pull requests use the role ${toArn(pullRequestRole)}. Our workflows read its ARN from RKE2_PR_ROLE, and the region from AWS_REGION.`
  return gitlab ? [main] : [main, pullRequests]
}

const terraform: Paragraphs = (deployment) => [
  'With Terraform, deploy it like this instead, with any other limit in parameters. If the account already has the OIDC provider, add the parameter ProviderOwner = "other".',
  terraformResource(deployment),
]
