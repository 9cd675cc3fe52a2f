import * as z from 'zod'
import { withBalancerLimits } from '../../migrations/stack-budget.ts'
import type { Tags } from '../state/tags.ts'
import { setupRoleIn, setupTags } from './repository.ts'

const amount = z.string().min(1).transform(Number).pipe(z.number().nonnegative())

const budgetSchema = z.object({
  /** 0 means no limit. */
  hours: amount,
  instanceTypes: z.string().transform((text) => text.replaceAll('+', '*').split(' ')),
  volumeSize: amount,
  vpc: z.string().transform((id) => (id === 'any' ? undefined : id)),
  ecr: z.stringbool(),
  publicBalancer: z.stringbool(),
  balancerSubnets: z.string().transform((ids) => (ids === 'any' ? undefined : ids.split(' '))),
})

/** What the stack allows a pull request. IAM enforces it; a run only reads it to refuse early. */
export type CostBudget = z.output<typeof budgetSchema>

/** The budget in the tags of a role; undefined if it has none, like the main role. */
export function budgetOf(roleTags: Tags): CostBudget | undefined {
  const tags = withBalancerLimits(roleTags)
  const values = Object.entries(setupTags).map(([name, key]) => [name, tags[key]])
  return budgetSchema.safeParse(Object.fromEntries(values)).data
}

/** What machines use, or would use. */
export interface Usage {
  readonly instanceTypes: readonly string[]
  /** The size of the largest disk, in GiB. */
  readonly volumeSize: number
  /** Undefined for a VPC of the cluster's own. */
  readonly vpc?: string | undefined
  readonly ecr?: boolean
  readonly publicBalancer?: boolean
  /** The subnets of a new load balancer; `new` if the run creates them. */
  readonly balancerSubnets?: readonly string[] | 'new'
}

/** Something beyond the budget, and the value of a parameter that would allow it. */
export interface Excess {
  readonly what: string
  readonly parameter: keyof typeof SETTINGS
  readonly value: string
}

const fits = (type: string, pattern: string) =>
  new RegExp(`^${pattern.replace(/[^\w*]/g, '\\$&').replaceAll('*', '.*')}$`).test(type)

/** Everything in the usage that the budget does not allow. */
export function excessOf(usage: Usage, budget: CostBudget): Excess[] {
  const { volumeSize, vpc, ecr } = usage
  const types = [...new Set(usage.instanceTypes)].filter(
    (type) => !budget.instanceTypes.some((pattern) => fits(type, pattern)),
  )
  const excess = (
    isBeyond: unknown,
    what: string,
    parameter: Excess['parameter'],
    value: unknown,
  ): Excess[] => (isBeyond ? [{ what, parameter, value: String(value) }] : [])
  return [
    ...excess(types.length, types.join(', '), 'PullRequestInstanceTypes', [
      ...budget.instanceTypes,
      ...types,
    ]),
    ...excess(
      volumeSize > budget.volumeSize,
      `a disk of ${volumeSize} GiB`,
      'PullRequestVolumeSize',
      volumeSize,
    ),
    ...excess(
      vpc && budget.vpc && vpc !== budget.vpc,
      `${vpc}, but only ${budget.vpc}`,
      'PullRequestVpc',
      vpc,
    ),
    ...excess(ecr && !budget.ecr, 'ECR, for image-credential-provider-config', 'PullRequestEcr', true),
    ...excess(
      usage.publicBalancer && !budget.publicBalancer,
      'an internet-facing load balancer',
      'PullRequestPublicBalancer',
      true,
    ),
    ...excessSubnets(usage, budget),
  ]
}

function excessSubnets(
  { balancerSubnets: used = [] }: Usage,
  { balancerSubnets: allowed }: CostBudget,
): Excess[] {
  const parameter = 'PullRequestBalancerSubnets'
  if (!allowed) return []
  if (used === 'new') return [{ what: 'a load balancer with create-vpc', parameter, value: '' }]
  const others = used.filter((id) => !allowed.includes(id))
  const what = `a load balancer in ${others.join(', ')}, but only in ${allowed.join(', ')}`
  return others.length ? [{ what, parameter, value: [...allowed, ...others].join(',') }] : []
}

/** Formats a parameter as an argument of `--parameter-overrides`. */
export const overrideOf = ({ parameter, value }: { parameter: string; value: string }): string =>
  `'${parameter}=${value}'`

/** What the user can change, by the stack's parameter that refuses a run. */
const SETTINGS = {
  PullRequestInstanceTypes: 'Choose other instance types',
  PullRequestVolumeSize: 'Choose a smaller volume-size or image',
  PullRequestVpc: 'Set vpc-id or create-vpc',
  PullRequestEcr: 'Remove that setting',
  PullRequestPublicBalancer: 'Set load-balancer to internal',
  PullRequestBalancerSubnets: 'Set subnet-ids to the stack’s subnets',
}

/** Why a run is refused, and what to do about it. */
export const describeExcess = (excess: Excess) => ({
  message: `the stack’s ${excess.parameter} does not let pull requests use ${excess.what}`,
  hint: `${SETTINGS[excess.parameter]}, or have an administrator deploy the stack of rke2-action setup with ${overrideOf(excess)} in --parameter-overrides.`,
})

const BY_RESOURCE: Readonly<Record<string, string>> = {
  instance: 'the instance types in the stack’s parameter PullRequestInstanceTypes, and no dedicated hardware',
  volume:
    'disks within the stack’s parameters PullRequestVolumeSize, PullRequestVolumeIops and PullRequestAnyVolume',
  subnet:
    'subnets that no other cluster owns, in the VPC of the stack’s parameter PullRequestVpc if that is set',
  vpc: 'a VPC without dedicated tenancy that no other cluster owns, and only that of the stack’s parameter PullRequestVpc if it is set',
}

/**
 * The hint for an error of EC2 that denies the role for pull requests a launch or a security group; undefined for any other.
 * @param types the kinds of resources that count
 */
export function budgetHint(message: string, types = Object.keys(BY_RESOURCE)): string | undefined {
  const denial =
    /ec2:(?:RunInstances|CreateSecurityGroup) on resource: \S+:([a-z-]+)\/.* explicit deny in an identity/
  const [, type = ''] = denial.exec(message) ?? []
  if (setupRoleIn(message) !== 'pull-request' || !types.includes(type)) return undefined
  return `Pull requests may only use ${BY_RESOURCE[type]}. docs/aws-account.md says how to change a parameter.`
}
