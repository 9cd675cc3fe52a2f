import { endOfLimit } from '../state/age-limit.ts'
import { nodeNamesOf } from '../state/nodes.ts'
import { type CostBudget, type Excess, excessOf, overrideOf, type Usage } from './budget.ts'
import { BUDGET_PARAMETERS, type BudgetParameter } from './budget-template.ts'

const { PullRequestInstanceTypes, PullRequestVolumeSize, PullRequestHours } = BUDGET_PARAMETERS

/** What an update gives a stack that has no budget yet. */
const DEFAULT_BUDGET: CostBudget = {
  hours: PullRequestHours.Default,
  instanceTypes: PullRequestInstanceTypes.Default.split(','),
  volumeSize: PullRequestVolumeSize.Default,
  vpc: undefined,
  ecr: false,
  publicBalancer: false,
  balancerSubnets: undefined,
}

// The largest volume and the most IOPS that EBS has.
const WITHOUT_LIMITS: readonly Pick<Excess, 'parameter' | 'value'>[] = [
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
    value: `${PullRequestInstanceTypes.Default},g4dn.xlarge`,
  } as const
  const rows = Object.entries(BUDGET_PARAMETERS).map(
    ([name, { Default, Description }]) => `  ${name}=${Default}\n    ${Description}`,
  )
  return [
    'Pull requests get no dedicated hardware, and a budget with these defaults:',
    rows.join('\n'),
    `To change a limit, append it to the command below. Later updates keep it. For GPU nodes: ${overrideOf(gpu)}`,
    `If the stack exists, the update adds the limits that it lacks. To lift them all, append: ${WITHOUT_LIMITS.map(overrideOf).join(' ')}`,
  ].join('\n\n')
}

/** What the pull requests of a stack are using. */
export interface CurrentUse extends Usage {
  /** The regions in which their clusters have roles. */
  readonly regions: readonly string[]
  /** The clusters in the stack's region, with times in milliseconds since the epoch. */
  readonly clusters: readonly { readonly name: string; readonly createdAt: number; readonly endsAt: number }[]
}

/** The warning for a stack without a budget: what the update takes away, and how to keep it. @param region the stack's region */
export function describeUpdate(use: CurrentUse, region: string): string {
  const elsewhere = use.regions.filter((one) => one !== region)
  const old = use.clusters.filter(({ createdAt, endsAt }) => endsAt > endOfLimit(createdAt, DEFAULT_BUDGET))
  const loss = (
    names: readonly string[],
    what: string,
    parameter: BudgetParameter,
    value: string,
  ): Excess[] => (names.length ? [{ what, parameter, value }] : [])
  const losses = [
    ...loss(
      elsewhere,
      `${elsewhere.join(', ')}, where setup has not looked at instance types, disks and lifetimes`,
      'PullRequestRegions',
      [region, ...elsewhere].join(','),
    ),
    ...excessOf(use, DEFAULT_BUDGET),
    ...loss(
      nodeNamesOf(old),
      `${old.map(({ name }) => name).join(', ')}, which the sweep would delete at an age of ${DEFAULT_BUDGET.hours} hours`,
      'PullRequestHours',
      '0',
    ),
  ]
  const update = 'this update gives the pull requests of the stack a budget'
  const unseen =
    'Also check your workflows: setup sees only the clusters that exist now, and not whether they use ECR or more IOPS.'
  if (!losses.length) return `${update}. ${unseen}`
  return [
    `${update}, and takes away what they are using:`,
    ...losses.map((one) => `  ${one.what}. To keep that, append ${overrideOf(one)}`),
    unseen,
  ].join('\n')
}
