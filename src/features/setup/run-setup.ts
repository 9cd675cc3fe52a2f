import { existsSync, readFileSync, statSync } from 'node:fs'
import * as z from 'zod'
import { type Repository, setupNames } from '../../decisions/permissions/repository.ts'
import type { CommandCall } from '../../entry/cli/commands.ts'
import { exitCodes } from '../../entry/cli/exit-codes.ts'
import { printRecord } from '../../entry/cli/output.ts'
import { awsClients } from '../../platform/aws/clients.ts'
import { callerIdentity, type Identity } from '../../platform/aws/identity.ts'
import { UserError } from '../../runtime/errors.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import { writeTextFile } from '../../runtime/write-fault.ts'
import { describeBudget } from './budget-notes.ts'
import { findOtherSpelling, validateRepository } from './check-repository.ts'
import {
  type Deployment,
  deployCommand,
  pullRequestWorkflow,
  sweepWorkflow,
  terraformResource,
} from './instructions.ts'
import { describeNextSteps, WITH_COMPANY_BOUNDARY } from './next-steps.ts'
import { setupInputs } from './setup-inputs.ts'
import { setupTemplate, templateDescription } from './template.ts'

/** Writes the template for a repository, and prints how to use it. Changes nothing in AWS. */
export async function runSetup(call: CommandCall): Promise<number> {
  const inputs = readInputs(call)
  const repository = { path: inputs.repository, gitlab: inputs.gitlab }
  validateRepository(repository, inputs['repository-id'])
  const file = await writeTemplate(repository)
  const deployment: Deployment = {
    ...repository,
    file,
    branch: inputs.branch,
    backupBucket: inputs['backup-bucket'],
    repositoryId: inputs['repository-id'],
    boundary: inputs['permissions-boundary'],
    iamPath: inputs['iam-path'],
    tags: inputs.tags,
    region: inputs['aws-region'],
    account: await findAccount(inputs['aws-region']),
  }
  // Not wrapped, because people paste it.
  if (call.output !== 'json') process.stdout.write(describeNextSteps(deployment))
  warnAboutSpelling(repository)
  if (deployment.boundary) process.stderr.write(`\nwarning: ${WITH_COMPANY_BOUNDARY}\n`)
  printRecord(call, 'result', { exitCode: exitCodes.done, outputs: toOutputs(deployment) })
  return exitCodes.done
}

function readInputs({ values }: CommandCall) {
  const region = process.env['AWS_REGION'] || process.env['AWS_DEFAULT_REGION'] || ''
  return parseInputs(z.object(setupInputs), { 'aws-region': region, ...values })
}

/** @returns the name of the file. @throws UserError if another file has that name */
async function writeTemplate(repository: Repository): Promise<string> {
  const file = `${setupNames(repository).stack}.json`
  const isOurs = () =>
    statSync(file).isFile() && readFileSync(file, 'utf8').includes(templateDescription(repository))
  if (existsSync(file) && !isOurs())
    throw new UserError(`${file} already exists, and was not written by setup`, {
      code: 'file-exists',
      hint: 'Move the file away, or run setup in another directory.',
    })
  await writeTextFile(file, setupTemplate(repository))
  return file
}

const ACCOUNT_TIMEOUT_MS = 5000

/** The account of the credentials at hand. It only saves the user a variable, so any failure is ignored. */
async function findAccount(region: string | undefined): Promise<Identity | undefined> {
  if (!region) return undefined
  return await new Promise((resolve) => {
    setTimeout(resolve, ACCOUNT_TIMEOUT_MS, undefined).unref()
    callerIdentity(awsClients(region).sts).then(resolve, () => resolve(undefined))
  })
}

function warnAboutSpelling(repository: Repository): void {
  const spelling = findOtherSpelling(repository)
  if (!spelling) return
  const host = repository.gitlab ? 'GitLab' : 'GitHub'
  process.stderr.write(
    `\nwarning: this clone’s remote is ${spelling}, but the roles trust ${repository.path}, and AWS is case-sensitive. If ${host} spells it ${spelling}, run setup again with that name.\n`,
  )
}

const toOutputs = (deployment: Deployment) => ({
  'template-path': deployment.file,
  stack: setupNames(deployment).stack,
  command: deployCommand(deployment),
  workflow: pullRequestWorkflow(deployment).text,
  'sweep-workflow': sweepWorkflow(deployment).text,
  budget: describeBudget(),
  terraform: terraformResource(deployment),
})
