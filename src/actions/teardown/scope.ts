import type { TeardownContext } from '../../context/teardown-context.ts'
import { decideOwners, type Owner } from '../../decisions/state/provenance.ts'
import { type DeletionRecord, NO_RECORD, readDeletionRecord } from '../../platform/aws/deletion-record.ts'
import { isRetryable } from '../../platform/aws/errors.ts'
import { ANY_STATE, findInstances } from '../../platform/aws/instances.ts'
import { hasOurTag, type Leftover, type Search } from '../../platform/aws/leftover.ts'
import { newScan } from '../../platform/aws/region-scan.ts'
import { askCluster } from './ask-cluster.ts'
import { balancers, classicBalancers, targetGroups } from './balancer-leftovers.ts'
import { tryFindAll } from './find-resources.ts'
import { findFootprint } from './footprint.ts'
import { volumes } from './machines.ts'
import { securityGroups, vpcs } from './network.ts'

/** Which of the resources that have the cluster's name, but not our tag, its deletion includes. */
export interface Scope {
  readonly search: Search
  /** What is proven to be the cluster's, by our tag or otherwise, of the kinds that Kubernetes creates too. */
  readonly ours: readonly Leftover[]
  /** What has the name and stays. Each use of `search` may add to it. */
  readonly spared: readonly (Leftover & { readonly owner: Owner })[]
  /** The volumes among `ours` that outlive the cluster, each with a sentence that says why. Only a deletion decides that. */
  readonly retained?: readonly (Leftover & { readonly why: string })[]
  /** Why the cluster's own lists are missing, if they were needed. */
  readonly unanswered?: string | undefined
  /** Errors that may have hidden a resource, or a proof. */
  readonly failures: readonly unknown[]
  readonly record: DeletionRecord
  /** When the cluster was created, in milliseconds since the epoch; undefined when AWS no longer shows it. */
  readonly startedAt?: number | undefined
}

export type ScopeContext = Pick<TeardownContext, 'aws' | 'cluster' | 'clock' | 'signal' | 'scan'>

const KINDS = [balancers, classicBalancers, targetGroups, securityGroups, volumes, vpcs]

/**
 * Decides what a deletion searches for. Changes nothing.
 * @param asksFor whether a doubt about this resource is worth a question to a server, which may take 20 s
 * @param proven what this run has already proven to be the cluster's, and may have failed to record
 * @throws if EC2 can't list machines
 */
export async function findScope(
  context: ScopeContext,
  asksFor = (_: Leftover) => true,
  proven: readonly string[] = [],
): Promise<Scope> {
  const { aws, cluster, scan = newScan() } = context
  const byName = { cluster, fromKubernetes: true, scan }
  const failures: unknown[] = []
  const [instances, { found, failedSearches }, record] = await Promise.all([
    findInstances(aws.ec2, { cluster, states: ANY_STATE }),
    tryFindAll(aws, byName, KINDS),
    readDeletionRecord(aws.ssm, cluster).catch((error: unknown) => {
      // A role that only lists clusters may not read it.
      if (isRetryable(error)) failures.push(error)
      return NO_RECORD
    }),
  ])
  const all = found.flatMap((one) => one.resources)
  const [own, named] = [all.filter(hasOurTag), all.filter((one) => !hasOurTag(one))]
  const { resources, errors, ...read } = await findFootprint(aws, { cluster, instances, own, named })
  failures.push(...failedSearches.map(({ failure }) => failure), ...errors.filter(isRetryable))
  // Without target groups it is unknown whom a load balancer serves.
  const admitted = failedSearches.some(({ kind }) => kind === targetGroups) ? [] : read.footprint.admitted
  const inAws = { ...read.footprint, admitted, recorded: [...record.ids, ...proven] }
  // With `hasAnswered`, a security group is no proof, so a server is also asked about what only a group connects to the cluster.
  const byAws = decideOwners(resources, { ...inAws, hasAnswered: true })
  const unproven = resources.filter(
    (one) => (one.type === 'volume' || one.dnsName) && byAws.get(one.id) !== 'ours' && asksFor(one),
  )
  const { answer, unanswered } = unproven.length ? await askCluster(context, unproven) : {}
  const footprint = {
    ...inAws,
    listed: [...inAws.listed, ...(answer?.listed ?? [])],
    hasAnswered: Boolean(answer),
  }
  const owners = decideOwners(resources, footprint)
  const judged = resources.map((one) => ({ ...one, owner: owners.get(one.id) ?? 'unknown' }))
  const spared: Scope['spared'][number][] = judged.filter(({ owner }) => owner !== 'ours')
  const isOurs = (one: Leftover) => {
    if (owners.has(one.id)) return owners.get(one.id) === 'ours'
    // Kubernetes has created it since the first search.
    const owner = decideOwners([...resources, one], footprint).get(one.id) ?? 'unknown'
    owners.set(one.id, owner)
    if (owner !== 'ours') spared.push({ ...one, owner })
    return owner === 'ours'
  }
  // Without machines Kubernetes creates nothing more.
  const isOver = !named.length && !failures.length && instances.every(({ state }) => state === 'terminated')
  return {
    search: isOver ? { cluster, scan } : { ...byName, isOurs },
    ours: [...own, ...judged.filter(({ owner }) => owner === 'ours')],
    startedAt: footprint.startedAt,
    ...{ spared, unanswered, failures, record },
  }
}

/** For a report about a cluster. Asks no server, and never throws: if machines can't be listed, it searches only for our tag. */
export const tryFindScope = (context: ScopeContext): Promise<Scope> =>
  findScope(context, () => false).catch((error: unknown) => ({
    search: { cluster: context.cluster },
    ...{ ours: [], spared: [], failures: [error], record: NO_RECORD },
  }))
