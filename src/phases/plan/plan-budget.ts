import { findStackTags } from '../../aws/find-stack-tags.ts'
import { hasCredentialProvider } from '../../cluster/settings/credential-provider.ts'
import { endOfLimit } from '../../cluster/setup/age-limit.ts'
import { budgetOf, describeExcess, excessOf } from '../../cluster/setup/budget.ts'
import { timeFrom } from '../../cluster/state/expiry.ts'
import type { Context } from '../../context/context.ts'
import { firstLineOf, throwAll, UserError } from '../../kit/errors.ts'
import type { Choice } from '../choose/choose-machines.ts'

/** What the launches of a pull request would use beyond the budget of its stack. Warns if the sweep will end the cluster early. */
export async function planBudget(
  { aws, spec, clock, log, changes }: Context,
  { launches, network }: Choice,
): Promise<{ message: string; hint: string }[]> {
  const tags = await findStackTags(aws, 'pull-request').catch((error: unknown) => {
    // IAM enforces it anyway.
    log.info(`the budget of pull requests could not be checked: ${firstLineOf(error)}`)
    return {}
  })
  const budget = budgetOf(tags)
  if (!budget) return []
  const now = timeFrom(clock.now(), 0)
  if (budget.hours && (changes?.expiresAt ?? timeFrom(now, spec.ttl)) > endOfLimit(now, budget))
    log.warning(
      `regardless of ttl and protect, the sweep deletes the cluster of a pull request after ${budget.hours} hours. The stack’s parameter PullRequestHours changes that`,
    )
  if (!launches.length) return []
  const usage = {
    instanceTypes: launches.flatMap(({ instanceTypes }) => instanceTypes),
    volumeSize: Math.max(...launches.flatMap(({ disks }) => disks.map(({ gib }) => gib))),
    vpc: spec.createVpc ? undefined : network.vpcId,
    ecr: hasCredentialProvider(spec),
  }
  return excessOf(usage, budget).map(describeExcess)
}

/** @throws UserError with each parameter of the stack that would refuse a launch */
export async function checkBudget(context: Context, choice: Choice): Promise<void> {
  const refusals = await planBudget(context, choice)
  throwAll(
    refusals.map(({ message, hint }) => new UserError(message, { hint: `${hint} Nothing was created.` })),
  )
}
