import { refusalsOf, type TriedCall } from '../../actions/provision-nodes/plan-permissions.ts'
import { exceededQuotas } from '../../actions/provision-nodes/plan-quotas.ts'
import { usdText } from '../../decisions/price/price.ts'
import { neverExpires } from '../../decisions/state/expiry.ts'
import { code, plain, table } from '../../runtime/markdown-table.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { describeBursting } from './hourly-cost.ts'
import type { ClusterPlan } from './plan-cluster.ts'

const MARKS = { create: '+', keep: '=', start: '▶', extra: '!' } as const
const DESCRIPTIONS = {
  create: 'creates it',
  keep: 'keeps it',
  start: 'starts it',
  extra: 'keeps it, although it exceeds the requested size',
} as const

/** The plan as Markdown for the job summary. */
export function planMarkdown(plan: ClusterPlan): string {
  const obstacles = obstaclesOf(plan).map((one) => `- ❌ ${plain(one)}`)
  return [
    `## Plan: ${plain(headlineOf(plan))}`,
    `RKE2 ${plan.rke2Version} in ${plan.region}, ${plain(plan.vpc)}, until ${plan.expiresAt}. Nothing was created.`,
    ...bakedImages(plan),
    ...(obstacles.length ? [obstacles.join('\n')] : []),
    resourcesTable(plan),
    zonesTable(plan),
    timeTable(plan),
    costTable(plan),
    quotasTable(plan),
    callsTable(plan),
    rightsTable(plan),
  ].join('\n\n')
}

/** What a run would do, or how many problems would make it fail. */
export function headlineOf(plan: ClusterPlan): string {
  const { cluster, exists, resources } = plan
  const obstacles = obstaclesOf(plan).length
  if (obstacles) return `this would fail for ${cluster}: ${pluralize(obstacles, 'problem')} to fix first`
  if (!exists) return `this would create the new cluster ${cluster}`
  const cilium = plan.ciliumChanges.join(', ')
  const changes = cilium && `, and would change Cilium on all nodes: ${cilium}`
  const steps = plan.steps?.length
    ? `, and would change what exists in ${pluralize(plan.steps.length, 'step')}`
    : ''
  return `this would add ${describeAdded(resources) || 'nothing'} to ${cluster}${changes}${steps}`
}

/** `3 machines and 1 other resource`; empty if nothing is created. */
function describeAdded(resources: ClusterPlan['resources']): string {
  // Machines that are launched together have one row, such as `3 instances`.
  const counts = resources
    .filter(({ change }) => change === 'create')
    .map(({ kind }) => (kind === 'instance' ? 1 : Number(/^(\d+) instances$/.exec(kind)?.[1] ?? 0)))
  const machines = counts.reduce((sum, count) => sum + count, 0)
  const others = counts.filter((count) => !count).length
  return [
    machines && pluralize(machines, 'machine'),
    others && pluralize(others, machines ? 'other resource' : 'resource'),
  ]
    .filter(Boolean)
    .join(' and ')
}

function bakedImages({ images }: ClusterPlan): string[] {
  const ids = new Set(images.flatMap(({ id, baked }) => (baked ? [id] : [])))
  return ids.size
    ? [`New machines start from ${[...ids].join(' and ')}, with RKE2 preinstalled by bake-image.`]
    : []
}

const resourcesTable = ({ resources }: ClusterPlan) =>
  table(
    ['', 'resource', 'name', 'a run', ''],
    resources.map(({ kind, name, change, detail }) => [
      MARKS[change],
      kind,
      code(name),
      DESCRIPTIONS[change],
      plain(detail),
    ]),
  )

const zonesTable = ({ zones }: ClusterPlan) =>
  [
    '### Zones',
    table(
      ['zone', { right: 'servers' }, { right: 'agents' }],
      zones.map(({ zone, servers, agents }) => [zone, `${servers}`, `${agents}`]),
    ),
  ].join('\n\n')

const timeTable = ({ time }: ClusterPlan) =>
  [
    `### Expected time: ${minutes(time.total)}`,
    table(
      ['step', { right: 'time' }, 'by'],
      time.steps.map(({ what, seconds, source }) => [what, minutes(seconds), source]),
    ),
  ].join('\n\n')

/** `35 s`, `1 to 7 min`. */
function minutes([least, most]: readonly [number, number]): string {
  if (least === most) return `${least} s`
  return most < 90
    ? `${least} to ${most} s`
    : `${Math.round(least / 6) / 10} to ${Math.round(most / 6) / 10} min`
}

function costTable({ cost: estimate, expiresAt }: ClusterPlan): string {
  if ('unknown' in estimate) return `### Cost: unknown\n\n${plain(estimate.unknown)}.`
  const { lines, usdPerHour, usdUntilExpiry } = estimate.cost
  if (!lines.length) return '### Cost: none\n\nYour own machines cost nothing in AWS.'
  const bursting = describeBursting(estimate.cost)
  return [
    `### Cost: ${usdPerHour.toFixed(3)} USD per hour, ${usdText(usdUntilExpiry)} USD ${neverExpires(Date.parse(expiresAt)) ? 'a month' : `until ${expiresAt}`}`,
    table(
      ['', { right: 'quantity' }, { right: 'USD per unit' }, { right: 'USD per hour' }],
      lines.map((line) => [
        line.what,
        `${line.quantity} ${line.unit === 'GB-Mo' ? 'GB' : ''}`,
        `${line.usdPerUnit} ${line.unit === 'GB-Mo' ? 'per GB-month' : 'per hour'}`,
        line.usdPerHour.toFixed(4),
      ]),
    ),
    `Based on AWS’s on-demand prices, before discounts. Traffic, ${bursting ? `${bursting}, ` : ''}load balancer capacity units and application volumes are extra.`,
  ].join('\n\n')
}

function quotasTable({ quotas: added }: ClusterPlan): string {
  if (!('quotas' in added)) return `### Quotas: unknown\n\n${plain(added.unknown)}.`
  if (!added.quotas.length) return '### Quotas\n\nThis would use no additional quota.'
  return [
    '### Quotas',
    table(
      ['', 'quota', { right: 'limit' }, { right: 'in use' }, { right: 'to be added' }],
      added.quotas.map(({ name, value, used, needed, passed }) => [
        passed ? '❌' : '✅',
        name,
        ...[value, used, needed].map(String),
      ]),
    ),
    ...(added.unknown ? [`Other quotas are unknown: ${plain(added.unknown)}.`] : []),
  ].join('\n\n')
}

function rightsTable({ rights }: ClusterPlan): string {
  if ('unknown' in rights)
    return `### Permissions, checked with IAM’s simulator: unknown\n\n${plain(rights.unknown)}.`
  const files = rights.policies.map((policy) => `policies/${policy}.json`).join(' and ')
  const unclear = rights.unclear.map(
    ({ action, keys }) => `\`${action}\` (depends on ${plain(keys.join(', '))})`,
  )
  const unclearNote = unclear.length ? [`The simulator can’t evaluate ${unclear.join(', ')}.`] : []
  const heading = '### Permissions, checked with IAM’s simulator'
  if (!rights.denied.length) {
    const which = unclearNote.length ? 'other permission' : 'permission'
    const others = rights.policies.includes('teardown') ? 'sweep' : 'teardown and sweep'
    const all = `Every ${which} of ${files} that a run needs is granted. Permissions for ${others} were not checked.`
    return [heading, ...unclearNote, all].join('\n\n')
  }
  return [
    heading,
    ...unclearNote,
    table(
      ['action', 'on', ''],
      rights.denied.map(({ action, resource, byBoundary }) => [
        `❌ \`${action}\``,
        code(resource),
        byBoundary ? 'the permissions boundary does not allow it' : 'not allowed',
      ]),
    ),
  ].join('\n\n')
}

function callsTable({ calls }: ClusterPlan): string {
  if (!calls.length) return '### Permissions\n\nThere are no EC2 calls to test with DryRun.'
  return [
    '### Permissions, tested with EC2’s DryRun',
    table(
      ['', 'call', 'result'],
      calls.map((tried) => [markOf(tried), tried.call, plain(tried.refusal || describeCall(tried))]),
    ),
  ].join('\n\n')
}

function markOf({ allowed, refusal }: TriedCall): string {
  if (allowed === undefined) return '❔'
  if (!allowed) return '❌'
  return refusal ? '⚠️' : '✅'
}

const describeCall = ({ allowed }: TriedCall) =>
  allowed === undefined
    ? 'unknown until the security group exists, because EC2 tests the call with the VPC’s default group, which this role may not use'
    : 'allowed'

/** What would make a run fail, as far as it could be checked: one sentence for each problem. */
export function obstaclesOf(
  plan: Pick<ClusterPlan, 'quotas' | 'calls' | 'rights' | 'strangers' | 'overBudget' | 'refusal'>,
): string[] {
  const { quotas, calls, rights, strangers, overBudget, refusal } = plan
  const denied = 'denied' in rights ? rights.denied : []
  return [
    ...(refusal ? [refusal] : []),
    ...strangers,
    ...overBudget,
    ...denied.map(
      ({ action, resource, byBoundary }) =>
        `${action} on ${resource} is not allowed${byBoundary ? ' by the permissions boundary' : ''}, according to IAM’s simulator`,
    ),
    ...refusalsOf(calls).map(({ message, hint }) => (hint ? `${message} → ${hint}` : message)),
    ...exceededQuotas(quotas).map(
      ({ name, value, used, needed, serviceCode, code: quotaCode, instead }) =>
        `${name}: ${used} of ${value} are in use and ${needed} more are needed. Request an increase in Service Quotas (${serviceCode}, ${quotaCode}), or ${instead}`,
    ),
  ]
}
