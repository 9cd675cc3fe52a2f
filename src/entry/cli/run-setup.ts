import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, statSync } from 'node:fs'
import * as z from 'zod'
import { describeBudget } from '../../decisions/setup/budget-notes.ts'
import {
  type Deployment,
  deployCommand,
  describeIdLookup,
  pullRequestWorkflow,
  sweepWorkflow,
  terraformResource,
} from '../../decisions/setup/instructions.ts'
import { type Repository, setupNames } from '../../decisions/setup/repository.ts'
import { DEFAULT_BRANCH, setupTemplate, templateDescription } from '../../decisions/setup/template.ts'
import { idKeyOf, trustedSubjects } from '../../decisions/setup/trust.ts'
import { awsClients } from '../../platform/aws/clients.ts'
import { callerIdentity, type Identity } from '../../platform/aws/identity.ts'
import { UserError } from '../../runtime/errors.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import { writeTextFile } from '../../runtime/write-fault.ts'
import type { CommandCall } from './commands.ts'
import { exitCodes } from './exit-codes.ts'
import { printRecord } from './output.ts'
import { setupInputs } from './setup-inputs.ts'

/** Writes the template for a repository, and prints how to use it. Changes nothing in AWS. */
export async function runSetup(call: CommandCall): Promise<number> {
  const { env } = process
  const inputs = parseInputs(z.object(setupInputs), {
    'aws-region': env['AWS_REGION'] || env['AWS_DEFAULT_REGION'] || '',
    ...call.values,
  })
  const { repository: path, gitlab, branch, 'backup-bucket': backupBucket, 'aws-region': region } = inputs
  const repository = { path, gitlab }
  validateRepository(repository, inputs['repository-id'])
  const { stack } = setupNames(repository)
  const file = `${stack}.json`
  if (
    existsSync(file) &&
    !(statSync(file).isFile() && readFileSync(file, 'utf8').includes(templateDescription(repository)))
  )
    throw new UserError(`${file} already exists, and was not written by setup`, {
      code: 'file-exists',
      hint: 'Move the file away, or run setup in another directory.',
    })
  await writeTextFile(file, setupTemplate(repository))

  const account = region ? await findAccount(region) : undefined
  const deployment = {
    ...repository,
    file,
    branch,
    backupBucket,
    region,
    account,
    repositoryId: inputs['repository-id'],
  }
  // Not wrapped, because people paste it.
  if (call.output !== 'json') process.stdout.write(instructions(deployment))
  // The warning comes last, where the user sees it.
  const spelling = findOtherSpelling(repository)
  if (spelling)
    process.stderr.write(
      `\nwarning: this clone’s remote is ${spelling}, but the roles trust ${path}, and AWS is case-sensitive. If ${gitlab ? 'GitLab' : 'GitHub'} spells it ${spelling}, run setup again with that name.\n`,
    )
  const outputs = {
    'template-path': file,
    stack,
    command: deployCommand(deployment),
    workflow: pullRequestWorkflow(deployment).text,
    'sweep-workflow': sweepWorkflow(deployment).text,
    budget: describeBudget(),
    terraform: terraformResource(deployment),
  }
  printRecord(call, 'result', { exitCode: exitCodes.done, outputs })
  return exitCodes.done
}

function validateRepository(repository: Repository, id: string | undefined): void {
  const { path, gitlab } = repository
  if (!gitlab && !/^[\w-]+\/[^/]+$/.test(path))
    throw new UserError(`repository: ${path} is not a GitHub repository in the form OWNER/NAME`, {
      code: 'invalid-repository',
      hint: 'Leave out the host name. For a project on GitLab, add --gitlab gitlab.com.',
    })
  if (path.toLowerCase().startsWith(`${gitlab}/`) || path.includes('/-/'))
    throw new UserError(`repository: ${path} is a URL, and not the path of a project`, {
      code: 'invalid-repository',
      hint: 'Leave out the host name, and anything from /-/ on.',
    })
  if (id && !idKeyOf(repository))
    throw new UserError(`repository-id: AWS can’t check the id of a project on ${gitlab}`, {
      code: 'invalid-repository',
      hint: 'Remove it, and delete the stack before you rename or delete the project.',
    })
}

const ACCOUNT_MS = 5000

/** The account of the credentials at hand. It only saves the user a variable, so any failure is ignored. */
const findAccount = (region: string): Promise<Identity | undefined> =>
  new Promise((resolve) => {
    setTimeout(resolve, ACCOUNT_MS, undefined).unref()
    callerIdentity(awsClients(region).sts).then(resolve, () => resolve(undefined))
  })

function instructions(deployment: Deployment): string {
  const { file, path, branch, account, region, gitlab } = deployment
  const { stack, mainRole, pullRequestRole } = setupNames(deployment)
  const workflow = pullRequestWorkflow(deployment)
  const sweep = sweepWorkflow(deployment)
  const variables = [
    `Set the variables RKE2_PR_ROLE and RKE2_ROLE for this${region ? '' : `, and ${gitlab ? 'RKE2_REGION' : 'AWS_REGION'}`}. With AWS credentials and --aws-region, setup fills in the values.`,
    `To print the roles: aws cloudformation describe-stacks --stack-name ${stack}${region ? ` --region ${region}` : ''} --query 'Stacks[0].Outputs'`,
  ]
  const subjects = [...trustedSubjects(deployment, branch ?? DEFAULT_BRANCH), ...trustedSubjects(deployment)]
  const arnOf = (role: string) =>
    account ? `arn:${account.partition}:iam::${account.account}:role/${role}` : role
  return `${[
    `Wrote ${file}, with the roles for ${path}. Nothing has changed in AWS yet.`,
    `The roles trust jobs whose OIDC token has one of these subjects. AWS is case-sensitive, so check that ${gitlab ? 'GitLab' : 'GitHub'} spells the name exactly like this:`,
    subjects.map((subject) => `  ${subject}`).join('\n'),
    describeBudget(),
    `1. Deploy the template as an administrator${account ? ` of the account ${account.account}` : ''}. The same command updates the stack.${describeIdLookup(deployment)}`,
    deployCommand(deployment),
    `2. Save this as ${workflow.path}, and open a ${gitlab ? 'merge' : 'pull'} request.${gitlab ? '' : ' Then replace the comments with your own build and tests.'}`,
    workflow.text,
    `3. ${gitlab ? `Add this to the include of ${sweep.path}, and schedule an hourly pipeline for the default branch` : `Save this as ${sweep.path} on the default branch`}. The sweep deletes what has expired, and enforces PullRequestHours. Each region needs its own.`,
    sweep.text,
    gitlab
      ? 'GitLab can include that address only from a public repository. For a private one, see "A private copy" in workflows/README.md.'
      : 'If your organization requires actions to be pinned to a commit, replace @v1 in both files with the commit in the release notes. Otherwise the sweep never starts.',
    ...(account ? [] : [variables.join('\n')]),
    `Runs on ${branch ? `the branch ${branch}` : `the default branch (${DEFAULT_BRANCH}, unless you set --branch)`} use the role ${arnOf(mainRole)}. Our workflows read its ARN from the variable RKE2_ROLE.`,
    ...(gitlab
      ? []
      : [
          `Pull requests use the role ${arnOf(pullRequestRole)}. Our workflows read its ARN from RKE2_PR_ROLE, and the region from AWS_REGION.`,
        ]),
    'With Terraform, deploy it like this instead, with any other limit in parameters. If the account already has the OIDC provider, add the parameter ProviderOwner = "other".',
    terraformResource(deployment),
  ].join('\n\n')}\n`
}

// Both https://user@host:443/path.git and git@host:path.git.
const REMOTE = /^(?:\w+:\/\/)?(?:[^/]*@)?([^/:]+)(?::\d+\/|[:/])(.+?)(?:\.git)?\/?$/

/** The repository's name in a remote of the current directory, if it differs only in case. Undefined outside a clone, or without Git. */
function findOtherSpelling({ path, gitlab = 'github.com' }: Repository): string | undefined {
  const { stdout } = spawnSync('git', ['remote', '--verbose'], { encoding: 'utf8', timeout: 5000 })
  const spellings = (stdout ?? '').split(/\s+/).flatMap((word) => {
    const [, host, name] = REMOTE.exec(word) ?? []
    return host?.toLowerCase() === gitlab && name?.toLowerCase() === path.toLowerCase() ? [name] : []
  })
  return spellings.includes(path) ? undefined : spellings[0]
}
