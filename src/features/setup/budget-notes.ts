import { overrideOf } from '../../decisions/permissions/budget.ts'
import { BUDGET_PARAMETERS, type BudgetParameter } from './budget-template.ts'

// The largest volume and the most IOPS that EBS has.
const WITHOUT_LIMITS: readonly { parameter: BudgetParameter; value: string }[] = [
  { parameter: 'PullRequestRegions', value: '*' },
  { parameter: 'PullRequestInstanceTypes', value: '*' },
  { parameter: 'PullRequestVolumeSize', value: '65536' },
  { parameter: 'PullRequestVolumeIops', value: '256000' },
  { parameter: 'PullRequestAnyVolume', value: 'true' },
  { parameter: 'PullRequestPublicBalancer', value: 'true' },
  { parameter: 'PullRequestEcr', value: 'true' },
  { parameter: 'PullRequestHours', value: '0' },
]

/** The limits of the stack and how to change them, for the user to read before deploying it. */
export function describeBudget(): string {
  const gpu = {
    parameter: 'PullRequestInstanceTypes',
    value: `${BUDGET_PARAMETERS.PullRequestInstanceTypes.Default},g4dn.xlarge`,
  } as const
  const rows = Object.entries(BUDGET_PARAMETERS).map(
    ([name, { Default, Description }]) => `  ${name}=${Default}\n    ${Description}`,
  )
  return [
    'Pull requests get no dedicated hardware, and a budget with these defaults:',
    rows.join('\n'),
    `To change a limit, append it to the command below. Later updates keep it. For GPU nodes: ${overrideOf(gpu)}`,
    `To lift all limits, append: ${WITHOUT_LIMITS.map(overrideOf).join(' ')}`,
  ].join('\n\n')
}
