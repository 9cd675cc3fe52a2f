import { tryFindAll } from '../actions/teardown/find-resources.ts'
import { machines } from '../actions/teardown/machines.ts'
import { securityGroups } from '../actions/teardown/network.ts'
import type { ClusterRef, Context, ResolvedContext } from '../context/context.ts'
import { describeAccount } from '../context/open-context.ts'
import { lostCluster } from '../context/progress.ts'
import { clustersIn } from '../decisions/state/expiry.ts'
import { allNodes, type ClusterNodes } from '../decisions/state/nodes.ts'
import { tagKeys } from '../decisions/state/tags.ts'
import { didYouMean } from '../decisions/values/did-you-mean.ts'
import type { AwsClients } from '../platform/aws/clients.ts'
import type { Leftover } from '../platform/aws/leftover.ts'
import type { RegionScan } from '../platform/aws/region-scan.ts'
import { sources, surveyCluster } from '../platform/aws/survey.ts'
import { UserError } from '../runtime/errors.ts'
import { creatingStep, step } from '../runtime/next-step.ts'

/** Says that no cluster has this name, and lists the existing ones: otherwise a teardown with a typo or the wrong region would look successful. */
export async function describeMissingCluster(
  aws: AwsClients,
  cluster: string,
  scan?: RegionScan,
): Promise<string> {
  // A cluster that costs money has at least one of these.
  const [{ found, failedSearches }, { view }, invitations] = await Promise.all([
    tryFindAll(aws, {}, [machines, securityGroups]),
    surveyCluster(aws, cluster, { scan }),
    sources.activations.find(aws, {}).catch(() => []),
  ])
  const clustersOf = (resources: readonly Leftover[]) => clustersIn(resources).map(({ name }) => name)
  const names = clustersOf([...found.flatMap(({ resources }) => resources), ...invitations])
  if (clustersOf(invitations).includes(cluster))
    return `${cluster} has an invitation, but no nodes: its machines have not been set up yet, were deregistered, or this role may not list them (policies/own-machines.json). When they have joined, run ${creatingStep('cluster')}. Machines that join again keep their data.`
  const orExpired = view.isProtected ? '' : ', or shut down when the cluster expired'
  if (view.exists)
    return `${cluster} has resources in ${aws.region}, but no machines. They were never launched, have lost the tag ${tagKeys.cluster}, or were deleted or deregistered${orExpired}. If they still exist, restore that tag, or invite your own machines again. Otherwise you can restore its backups under the same name. To delete what remains, with its volumes, run ${step('teardown', view.isProtected ? { protect: false } : {})}.`
  const others = names.length ? `Existing clusters: ${names.join(', ')}.` : 'The region has no clusters.'
  const listing = failedSearches.length && !names.length ? 'Existing clusters could not be listed.' : others
  return `no cluster ${cluster} was found in ${aws.region}${didYouMean(cluster, names) || '.'} ${listing} Check aws-region and your credentials too: this is ${await describeAccount(aws)}.`
}

/** @throws UserError that lists the existing clusters when this one has no machines */
export async function assertClusterExists({ aws, spec, nodes }: Context<ClusterRef>) {
  if (!allNodes(await nodes()).length)
    throw new UserError(await describeMissingCluster(aws, spec.clusterName), { code: 'cluster-missing' })
}

// EC2 is eventually consistent. Read again before calling a cluster lost, as the advice for that deletes data.
const REREAD_SECONDS = [1, 2, 4]

/** The machines of a cluster. @throws UserError if it had started, and has no server left */
export async function readSurvivingNodes(context: ResolvedContext): Promise<ClusterNodes> {
  const isLost = ({ servers }: ClusterNodes) => context.changes.progress !== 'new' && !servers.length
  let nodes =
    context.changes.progress === 'new' && !context.changes.nodes.servers.length
      ? context.changes.nodes
      : await context.nodes()
  for (const seconds of REREAD_SECONDS) {
    if (!isLost(nodes)) break
    await context.clock.sleep(seconds * 1000, context.signal)
    nodes = await context.nodes()
  }
  if (isLost(nodes)) throw lostCluster(context)
  return nodes
}
