import type { Context } from '../../context/context.ts'
import { type NewResources, type NewRules, newInterfaces } from '../../decisions/machines/new-resources.ts'
import type { PlannedMachines } from '../../decisions/machines/plan.ts'
import {
  QUOTAS,
  type QuotaName,
  type QuotaUse,
  quotaUse,
  vcpusByQuota,
} from '../../decisions/machines/quota.ts'
import { allNodes, type ClusterNodes } from '../../decisions/state/nodes.ts'
import { optionalClients } from '../../platform/aws/call-options.ts'
import { type AwsClients, quotasClient } from '../../platform/aws/clients.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { describeFailedCall, isUnexpectedRefusal } from '../../platform/aws/fallback.ts'
import {
  countBalancers,
  countEndpoints,
  countGateways,
  countInterfaces,
  countSecurityGroups,
  countTargetGroups,
  countVpcs,
  cpusOfTypes,
  iamQuotas,
  readQuota,
  runningByType,
  sizeOfGp3,
} from '../../platform/aws/usage.ts'
import { messageOf } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'

/** The quotas that a run adds to, and why some or all of them are unknown. Quotas are never guessed. */
export type Quotas = { readonly isUnexpected?: true } & (
  | { readonly quotas: readonly QuotaUse[]; readonly unknown?: string }
  | { readonly unknown: string }
)

export const exceededQuotas = (planned: Quotas): readonly QuotaUse[] =>
  'quotas' in planned ? planned.quotas.filter((quota) => quota.passed) : []

/** What a run adds to a cluster. */
interface Growth {
  readonly launches: readonly PlannedMachines[]
  /** Those of them that are stopped get started. */
  readonly existing: ClusterNodes
  /** Undefined if nothing else is missing. */
  readonly created: NewResources | undefined
  readonly rules: NewRules
}

/** Never throws: `unknown` says what could not be read. */
export async function planQuotas(
  { aws }: Pick<Context, 'aws'>,
  { launches, existing, created, rules }: Growth,
): Promise<Quotas> {
  const clients = optionalClients(aws)
  const client = quotasClient(aws.region)
  const read = (quota: QuotaName) => readQuota(client, quota)
  const settled = await Promise.allSettled([
    vcpuAdditions(clients, { launches, existing }, read).then((additions) =>
      Promise.all(additions.map(inUse)),
    ),
    ...[...(created ? otherAdditions(clients, created, read) : []), ruleAddition(rules, read)]
      .filter(({ needed }) => needed > 0)
      .map(async (addition) => [await inUse(addition)]),
  ])
  const quotas = settled.flatMap((result) => (result.status === 'fulfilled' ? result.value : []))
  const errors = settled.flatMap((result): unknown[] => (result.status === 'rejected' ? [result.reason] : []))
  // Errors are compared by message, because their reasons differ in the request id.
  const distinct = new Map(errors.map((error) => [messageOf(error), reasonOf(error)]))
  const unknown = [...new Set(distinct.values())].join('; ')
  if (!unknown) return { quotas }
  const failure = { unknown, ...(errors.some(isUnexpectedRefusal) && { isUnexpected: true as const }) }
  return quotas.length ? { quotas, ...failure } : failure
}

async function inUse({ quota, needed, used, value }: Addition): Promise<QuotaUse> {
  const [inUseNow, allowed] = await Promise.all([used(), value()])
  return quotaUse(quota, allowed, inUseNow, needed)
}

function reasonOf(error: unknown): string {
  const message = messageOf(error)
  if (awsCode(error) !== 'AccessDenied') return `quotas cannot be read: ${describeFailedCall(error)}`
  const right = /iam:GetAccountSummary/.exec(message)?.[0]
  return right
    ? `the role of this run may not read IAM’s quotas: allow ${right}`
    : 'the role of this run may not read quotas: allow servicequotas:GetServiceQuota and servicequotas:GetAWSDefaultServiceQuota'
}

/** What a run adds to a quota, and how to read the current use. */
interface Addition {
  readonly quota: QuotaName
  readonly needed: number
  used(): Promise<number>
  /** The limit of the account. */
  value(): Promise<number>
}

type Read = (quota: QuotaName) => Promise<number>

const ruleAddition = ({ kept, added, people }: NewRules, read: Read): Addition => ({
  quota: people.length
    ? {
        ...QUOTAS.rules,
        instead: `${QUOTAS.rules.instead}. People have also opened ${people.join(', ')}. To close those, run ${step('cluster')} once without runner in these settings`,
      }
    : QUOTAS.rules,
  needed: added,
  used: async () => kept,
  value: () => read(QUOTAS.rules),
})

/** The vCPUs that new and restarted machines add, by quota. Instance classes without a known quota are skipped. */
async function vcpuAdditions(
  { ec2 }: AwsClients,
  { launches, existing }: Pick<Growth, 'launches' | 'existing'>,
  read: Read,
): Promise<Addition[]> {
  // A spot machine is terminated rather than stopped.
  const restarts = allNodes(existing)
    .filter(({ state }) => state === 'stopped')
    .map(({ instanceType }) => ({ first: { instanceType, capacityType: 'on-demand' as const }, count: 1 }))
  if (!(launches.length || restarts.length)) return []
  const running = await runningByType(ec2)
  const wanted = { 'on-demand': new Map<string, number>(), spot: new Map<string, number>() }
  for (const { first, count } of [...launches, ...restarts]) {
    const market = wanted[first.capacityType]
    market.set(first.instanceType, (market.get(first.instanceType) ?? 0) + count)
  }
  const types = [running, wanted].flatMap((each) => [...each['on-demand'].keys(), ...each.spot.keys()])
  const cpus = await cpusOfTypes(ec2, [...new Set(types)])
  const used = vcpusByQuota(running, cpus)
  return [...vcpusByQuota(wanted, cpus)].map(([quota, needed]) => ({
    quota,
    needed,
    used: async () => used.get(quota) ?? 0,
    value: () => read(quota),
  }))
}

const GIB_PER_TIB = 1024

/** What a run adds to the other quotas. */
function otherAdditions({ ec2, elb, iam }: AwsClients, created: NewResources, read: Read): Addition[] {
  const addition = (quota: QuotaName, needed: number, used: () => Promise<number>): Addition => ({
    quota,
    needed,
    used,
    value: () => read(quota),
  })
  let quotasOfIam: ReturnType<typeof iamQuotas> | undefined
  const ofIam = (kind: 'roles' | 'profiles'): Addition => {
    const iamUsage = async () => {
      quotasOfIam ??= iamQuotas(iam)
      return (await quotasOfIam)[kind]
    }
    return {
      quota: QUOTAS[kind],
      needed: created[kind],
      used: async () => (await iamUsage()).used,
      value: async () => (await iamUsage()).value,
    }
  }
  return [
    addition(QUOTAS.balancers, created.balancers, () => countBalancers(elb)),
    addition(QUOTAS.targetGroups, created.targetGroups, () => countTargetGroups(elb)),
    addition(QUOTAS.securityGroups, created.securityGroups, () => countSecurityGroups(ec2)),
    addition(QUOTAS.vpcs, created.vpcs, () => countVpcs(ec2)),
    addition(QUOTAS.gateways, created.gateways, () => countGateways(ec2)),
    addition(QUOTAS.interfaceEndpoints, created.interfaceEndpoints, () => countEndpoints(ec2, created.vpcId)),
    addition(QUOTAS.gatewayEndpoints, created.gatewayEndpoints, () => countEndpoints(ec2, undefined)),
    {
      ...addition(QUOTAS.gp3, created.gp3Gib, () => sizeOfGp3(ec2)),
      value: async () => GIB_PER_TIB * (await read(QUOTAS.gp3)),
    },
    {
      ...addition(QUOTAS.interfaces, newInterfaces(created), () => countInterfaces(ec2, created.zones)),
      value: async () => created.zones.length * (await read(QUOTAS.interfaces)),
    },
    ofIam('roles'),
    ofIam('profiles'),
  ]
}
