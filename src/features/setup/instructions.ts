import sweepFile from '../../../workflows/scheduled-teardown.yml'
import {
  issuerOf,
  PULL_REQUEST_PREFIX,
  type Repository,
  setupNames,
  setupTags,
} from '../../decisions/permissions/repository.ts'
import { OWN_PATH } from '../../decisions/state/names.ts'
import { userTags } from '../../decisions/state/user-tags.ts'
import { idKeyOf } from './trust.ts'

/** A stack to deploy. What is undefined was not chosen, or is not known. */
export interface Deployment extends Repository {
  readonly file: string
  readonly branch?: string | undefined
  readonly repositoryId?: string | undefined
  readonly backupBucket?: string | undefined
  readonly boundary?: string | undefined
  readonly iamPath?: string | undefined
  /** As key=value. They have no character that a shell or Terraform would interpret in quotes. */
  readonly tags?: readonly string[]
  readonly region?: string | undefined
  readonly account?: { readonly account: string; readonly partition: string } | undefined
}

const chosenParameters = ({ branch, backupBucket, repositoryId, boundary, iamPath }: Deployment) =>
  Object.entries({
    Branch: branch,
    BackupBucket: backupBucket,
    RepositoryId: repositoryId,
    CompanyBoundary: boundary,
    IamPath: iamPath,
  }).filter(([, value]) => value)

/** The ARN of one of the stack's roles; undefined if the account is not known. */
export function roleArn({ account, iamPath = OWN_PATH }: Deployment, role: string): string | undefined {
  const path = iamPath === OWN_PATH ? '/' : iamPath
  return account && `arn:${account.partition}:iam::${account.account}:role${path}${role}`
}

/** A command that prints the repository's id. Undefined if that was given, or if AWS can't check it. */
function idCommand(deployment: Deployment): string | undefined {
  const { path, gitlab, repositoryId } = deployment
  if (repositoryId || !idKeyOf(deployment)) return undefined
  return gitlab ? `glab api projects/${encodeURIComponent(path)} | jq .id` : `gh api repos/${path} --jq .id`
}

export const describeIdLookup = (deployment: Deployment): string =>
  idCommand(deployment)
    ? ` It needs ${deployment.gitlab ? 'glab and jq' : 'gh'}, unless you give setup --repository-id.`
    : ''

/**
 * The command that creates or updates the stack. CloudFormation can't look for a provider, so the command asks IAM which stack it belongs
 * to, and gets "None" for one without our tag. If a call fails, the answer is empty, and the stack keeps its provider.
 */
export function deployCommand(deployment: Deployment): string {
  const { file, region, tags = [] } = deployment
  // The calls to IAM need the region too, because it selects the partition.
  const inRegion = region ? ` --region ${region}` : ''
  const chosen = chosenParameters(deployment).map(([name, value]) => ` '${name}=${value}'`)
  const lookup = idCommand(deployment)
  if (lookup) chosen.push(` "RepositoryId=$(${lookup})"`)
  return [
    `aws cloudformation deploy --stack-name ${setupNames(deployment).stack}${inRegion} \\`,
    `  --template-file ${file} --capabilities CAPABILITY_NAMED_IAM \\`,
    ...(tags.length ? [`  --tags ${tags.map((tag) => `'${tag}'`).join(' ')} \\`] : []),
    `  --parameter-overrides${chosen.join('')} "ProviderOwner=$(aws iam list-open-id-connect-providers${inRegion} --output text |`,
    `    grep -o 'arn:.*/${issuerOf(deployment)}$' |`,
    `    xargs -I{} aws iam get-open-id-connect-provider${inRegion} --open-id-connect-provider-arn {} \\`,
    `      --query "Tags[?Key=='${setupTags.stack}'].Value | [0]" --output text)"`,
  ].join('\n')
}

/** The stack as a Terraform resource. */
export function terraformResource(deployment: Deployment): string {
  const { stack } = setupNames(deployment)
  const chosen = chosenParameters(deployment).map(([name, value]) => `${name} = "${value}"`)
  const lookup = idCommand(deployment)
  if (lookup) chosen.push('RepositoryId = "ID"')
  const tags = Object.entries(userTags(deployment.tags ?? [])).map(([key, value]) => `"${key}" = "${value}"`)
  return [
    ...(lookup ? [`# Replace ID with the output of: ${lookup}`] : []),
    `resource "aws_cloudformation_stack" "${stack}" {`,
    `  name          = "${stack}"`,
    `  template_body = file("${deployment.file}")`,
    '  capabilities  = ["CAPABILITY_NAMED_IAM"]',
    ...(chosen.length ? [`  parameters    = { ${chosen.join(', ')} }`] : []),
    ...(tags.length ? [`  tags          = { ${tags.join(', ')} }`] : []),
    '}',
  ].join('\n')
}

const githubVariable = (name: string) => `\${{ vars.${name} }}`
const ROLE_VARIABLE = githubVariable('RKE2_ROLE')
const REGION_VARIABLE = githubVariable('AWS_REGION')

/** The role and the region for a workflow, with variables for what is not known. */
function loginOf(deployment: Deployment, role: string, roleVariable: string): [string, string] {
  const { gitlab, region } = deployment
  const variable = (name: string) => (gitlab ? `$${name}` : githubVariable(name))
  return [
    roleArn(deployment, role) ?? variable(roleVariable),
    region ?? variable(gitlab ? 'RKE2_REGION' : 'AWS_REGION'),
  ]
}

/** Not test-pull-request: the user may have copied that workflow, which also tests forks. */
const ON_AWS = 'test-on-aws'

/** The file that tests each pull request or merge request. */
export function pullRequestWorkflow(deployment: Deployment): { path: string; text: string } {
  const login = loginOf(deployment, setupNames(deployment).pullRequestRole, 'RKE2_PR_ROLE')
  return deployment.gitlab
    ? { path: '.gitlab-ci.yml', text: gitlabPipeline(...login) }
    : { path: `.github/workflows/${ON_AWS}.yml`, text: githubWorkflow(...login) }
}

/** The file that runs the sweep every hour. On GitLab it is one more entry of the pipeline's `include`. */
export function sweepWorkflow(deployment: Deployment): { path: string; text: string } {
  const login = loginOf(deployment, setupNames(deployment).mainRole, 'RKE2_ROLE')
  return deployment.gitlab
    ? { path: '.gitlab-ci.yml', text: gitlabSweep(...login) }
    : { path: '.github/workflows/scheduled-teardown.yml', text: githubSweep(...login) }
}

const githubLogin = (
  role: string,
  region: string,
) => `      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${role}
          aws-region: ${region}${region.startsWith('cn-') ? '\n          audience: sts.amazonaws.com.cn' : ''}`

/** The shipped workflow, without the comment that says how to copy it. */
const githubSweep = (role: string, region: string) =>
  sweepFile
    .slice(sweepFile.indexOf('name: '))
    .replace(githubLogin(ROLE_VARIABLE, REGION_VARIABLE), () => githubLogin(role, region))
    .replaceAll(REGION_VARIABLE, () => region)
    .trimEnd()

const gitlabSweep = (
  role: string,
  region: string,
) => `  - remote: https://raw.githubusercontent.com/org/rke2-action/v1/templates/rke2-action.yml
    rules: [{ if: '$CI_PIPELINE_SOURCE == "schedule"' }]
    inputs:
      job-name: sweep
      command: sweep
      role-to-assume: ${role}
      aws-region: ${region}`

// The steps of workflows/test-pull-request.yml. The steps for the user's application are commented out, so that the first run passes.
const githubWorkflow = (role: string, region: string) => `name: ${ON_AWS}
on: pull_request
permissions: {}
jobs:
  test:
    if: github.event.pull_request.head.repo.full_name == github.repository && github.event.pull_request.user.login != 'dependabot[bot]'
    runs-on: ubuntu-24.04
    timeout-minutes: 55
    permissions: { contents: read, id-token: write }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      # - run: docker build -t shop:pr .
${githubLogin(role, region)}
      - uses: org/rke2-action@v1
        # with: { images: 'shop:pr', logs-of: shop }
      # - run: helm install shop ./chart --namespace shop --create-namespace --set image.repository=shop,image.tag=pr --wait
      # - run: npm ci && npm test
      #   timeout-minutes: 20`

const gitlabPipeline = (role: string, region: string) => `include:
  - remote: https://raw.githubusercontent.com/org/rke2-action/v1/templates/rke2-action.yml
    rules: [{ if: '$CI_PIPELINE_SOURCE != "schedule"' }]
    inputs:
      command: up ${PULL_REQUEST_PREFIX}$CI_PIPELINE_ID --teardown always
      cleanup: down ${PULL_REQUEST_PREFIX}$CI_PIPELINE_ID
      script-timeout: 40m
      role-to-assume: ${role}
      aws-region: ${region}`
