import { ClusterBusyError } from '../../context/acquire-lease.ts'
import { ClusterKeptError } from '../../context/destroy.ts'
import type { TeardownContext } from '../../context/teardown-context.ts'
import {
  type DeletionObstacle,
  describeRemains,
  type Remains,
} from '../../decisions/failures/remaining-costs.ts'
import { viewOf } from '../../decisions/state/cluster-view.ts'
import { tagKeys, timeOfTag } from '../../decisions/state/tags.ts'
import { credentialFault } from '../../platform/aws/errors.ts'
import { findInstances, type TaggedInstance } from '../../platform/aws/instances.ts'
import { volumesBy } from '../../platform/aws/leftovers.ts'
import { migrateView } from '../../platform/aws/migrate-view.ts'
import { skipOutages } from '../../platform/aws/skip-outages.ts'
import { failuresOf, UserError } from '../../runtime/errors.ts'
import { balancers, classicBalancers } from './balancer-leftovers.ts'
import {
  type Found,
  formatCounts,
  listResidue,
  type NamesByKind,
  namesByKind,
  tryFindAll,
} from './find-resources.ts'
import { resourceIds } from './kind.ts'
import { findObstacle } from './locks.ts'
import { machines, volumes } from './machines.ts'
import { endpoints } from './network.ts'
import { tryFindScope } from './scope.ts'

type RemainsContext = Pick<TeardownContext, 'aws' | 'cluster' | 'clock' | 'log' | 'signal'>

export interface Attempt {
  /** What stopped the deletion; undefined if the cluster was kept on purpose. */
  readonly error?: unknown
  /** The machines before the deletion tagged them as expired, which doesn't move their timers. */
  readonly before?: readonly TaggedInstance[]
}

/** Reads what is left of a cluster that was not deleted, with a line for each resource in `names`. Never throws. */
export async function findRemains(
  given: RemainsContext,
  { error, before = [] }: Attempt = {},
): Promise<Remains & { readonly names: readonly string[]; readonly byKind: NamesByKind }> {
  const context = { ...given, aws: skipOutages(given.aws, ['elb', 'iam', 'ssm']) }
  const { aws, cluster } = context
  const scope = await tryFindScope({ ...context, scan: undefined })
  const { search, record } = scope
  const [{ found, failedSearches }, instances, obstacle] = await Promise.all([
    tryFindAll(aws, search),
    findInstances(aws.ec2, { cluster }).catch(() => undefined),
    obstacleIn(error) ?? findObstacle(context, scope),
  ])
  const timers = new Map(
    [...(instances ?? []), ...before].map(({ id, tags }) => [id, tags[tagKeys.expiresAt]]),
  )
  return {
    cluster: await migrateView(
      aws,
      viewOf(cluster, [...found, { kind: { name: 'records' }, resources: record.parts }]),
    ),
    byKind: namesByKind(found),
    names: listResidue(namesByKind(found)),
    machines: (instances ?? []).map(({ id, state, node }) => ({
      isRunning: state === 'running' || state === 'pending',
      timerAt: timeOfTag(timers.get(id)),
      keepsDisk: node?.protection !== undefined,
    })),
    charged: formatCounts(namesByKind(await findCharged(context, found))),
    unlisted: [
      ...new Set([...failedSearches.map(({ kind }) => kind.name), ...(instances ? [] : [machines.name])]),
    ],
    obstacle,
    hasFailed: error !== undefined && !isKept(error),
  }
}

/** Whether the error says that the cluster has to stay, rather than that its deletion failed. */
export const isKept = (error: unknown): error is UserError =>
  error instanceof ClusterBusyError || error instanceof ClusterKeptError

/** Leaves out the volumes that go with their machines. */
async function findCharged({ aws }: RemainsContext, found: readonly Found[]): Promise<Found[]> {
  const all = found.find(({ kind }) => kind === volumes)?.resources ?? []
  const lasting = await volumesBy(aws.ec2, 'volume-id', resourceIds(all)).then(
    (shown) => shown.filter(({ outlives }) => outlives),
    () => all,
  )
  return [
    ...found.filter(({ kind }) => [balancers, classicBalancers, endpoints].includes(kind)),
    { kind: volumes, resources: lasting },
  ]
}

const codesOf = (error: unknown): (string | undefined)[] =>
  failuresOf(error).flatMap((one) => (one instanceof UserError ? [one.code, ...codesOf(one.cause)] : []))

/** The cause of the error, if it would stop a sweep too, whatever its role may do. */
function obstacleIn(error: unknown): DeletionObstacle | undefined {
  const codes = codesOf(error)
  if (codes.includes('deletion-blocked') || codes.includes('machine-offline')) return { isProtection: false }
  return codes.includes('machine-protected') ? { isProtection: true } : undefined
}

/** Whether a search would fail as the deletion has. */
export const isCutOff = (error: unknown): boolean =>
  failuresOf(error).some(credentialFault) ||
  codesOf(error).some((code) => code === 'aws-unreachable' || code === 'aws-blocked')

/**
 * After a deletion has failed or was refused: warns about what still costs money. Never throws.
 * @param command deletes the cluster as long as it has resources with our tags; by default a teardown
 * @returns what is left; undefined if AWS can't be asked
 */
export async function warnAboutRemains(
  context: RemainsContext,
  error: unknown,
  command?: string,
): Promise<NamesByKind | undefined> {
  const { cluster, clock, log, signal } = context
  if (signal.aborted || isCutOff(error)) return undefined
  const remains = await findRemains(context, { error })
  const outlook = describeRemains(remains, clock.now(), remains.cluster.resources ? command : undefined)
  if (remains.names.length) log.warning(`${cluster} remains. ${outlook}`)
  return remains.byKind
}
