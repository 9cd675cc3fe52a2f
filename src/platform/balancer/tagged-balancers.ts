import {
  AddTagsCommand,
  DescribeTagsCommand,
  type ElasticLoadBalancingV2Client,
  type LoadBalancer,
  paginateDescribeListeners,
  paginateDescribeLoadBalancers,
  paginateDescribeTargetGroups,
  RemoveTagsCommand,
  type Tag,
  type TargetGroup,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import { names } from '../../decisions/state/names.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { batches } from '../../runtime/batches.ts'
import { shareCalls } from '../../runtime/share-calls.ts'
import { clusterName } from '../../settings/values/cluster-name.ts'
import { ignoreErrors } from '../aws/errors.ts'
import { belongsTo, type Leftover, type Search } from '../aws/leftover.ts'
import { allPages } from '../aws/pages.ts'
import { type Listing, listOnce, type RegionScan } from '../aws/region-scan.ts'
import { tagList, tagsOf } from '../aws/tag-list.ts'
import { findBalancerByName } from './network-balancer.ts'

type Untagged = Omit<Leftover, 'tags'>

/** Fetches the tags of several resources from ELB. */
type FetchTags = (ids: string[]) => Promise<readonly { id: string | undefined; Tags: Tag[] | undefined }[]>

const tagsByArn =
  (elb: ElasticLoadBalancingV2Client): FetchTags =>
  async (ResourceArns) => {
    const { TagDescriptions = [] } = await elb.send(new DescribeTagsCommand({ ResourceArns }))
    return TagDescriptions.map(({ ResourceArn: id, Tags }) => ({ id, Tags }))
  }

const toBalancer = (balancer: LoadBalancer): Untagged => ({
  id: balancer.LoadBalancerArn ?? '',
  name: balancer.LoadBalancerName ?? '',
  type: 'balancer',
  createdAt: balancer.CreatedTime?.getTime(),
  vpcId: balancer.VpcId,
  groupIds: balancer.SecurityGroups,
  dnsName: balancer.DNSName,
  // Its target groups have the machines.
  users: [],
})

const toTargetGroup = (group: TargetGroup): Untagged => ({
  id: group.TargetGroupArn ?? '',
  name: group.TargetGroupName ?? '',
  type: 'target group',
  vpcId: group.VpcId,
  balancerIds: group.LoadBalancerArns,
})

/**
 * Lists one kind of resource of the whole region, with its tags. ELB can't filter by tag, so the searches for all clusters of a sweep share
 * their calls.
 */
export function scanOfRegion<Client extends object>(
  name: Listing,
  list: (client: Client) => Promise<Untagged[]>,
  tagsFrom: (client: Client) => FetchTags,
): (client: Client, scan?: RegionScan) => Promise<Leftover[]> {
  const listShared = shareCalls(list)
  const listTagged = shareCalls(async (client: Client) =>
    fetchAllTags(await listShared(client), tagsFrom(client)),
  )
  // The id of a classic load balancer is its name, which may be used again.
  const keyOf = ({ id, createdAt }: Untagged) => `${id} ${createdAt}`
  async function update(client: Client, known: ReadonlyMap<string, Tags>): Promise<Leftover[]> {
    const listed = await listShared(client)
    const added = await fetchAllTags(
      listed.filter((resource) => !known.has(keyOf(resource))),
      tagsFrom(client),
    )
    const former = listed.flatMap((resource) => {
      const tags = known.get(keyOf(resource))
      return tags ? [{ ...resource, tags }] : []
    })
    return [...former, ...added]
  }
  return (client, scan) =>
    listOnce(scan, name, async () => {
      const known = scan?.tags.get(name)
      const found = await (known ? update(client, known) : listTagged(client))
      scan?.tags.set(name, new Map(found.map((resource) => [keyOf(resource), resource.tags])))
      return found
    })
}

export const listBalancers = scanOfRegion(
  'balancers',
  async (client: ElasticLoadBalancingV2Client) =>
    (await allPages(paginateDescribeLoadBalancers({ client }, {}), 'LoadBalancers')).map(toBalancer),
  tagsByArn,
)

const listUntaggedGroups = async (client: ElasticLoadBalancingV2Client) =>
  (await allPages(paginateDescribeTargetGroups({ client }, {}), 'TargetGroups')).map(toTargetGroup)

/** The target groups of the region, whoever created them. */
export const listTargetGroups = scanOfRegion('target groups', listUntaggedGroups, tagsByArn)

/** The cluster, if a search only asks for what we have named after it. ELB would reject the names of a tag that is no cluster's name. */
export const namedCluster = ({ cluster, fromKubernetes, scan }: Search): string | undefined =>
  scan || fromKubernetes ? undefined : clusterName.safeParse(cluster).data

export async function findTaggedBalancers(
  elb: ElasticLoadBalancingV2Client,
  search: Search,
): Promise<Leftover[]> {
  const cluster = namedCluster(search)
  const found = await (cluster ? lookUpBalancer(elb, cluster) : listBalancers(elb, search.scan))
  return found.filter((balancer) => belongsTo(balancer, search))
}

async function lookUpBalancer(elb: ElasticLoadBalancingV2Client, cluster: string): Promise<Leftover[]> {
  const found = await findBalancerByName(elb, names.loadBalancer(cluster))
  return found ? withTags([toBalancer(found)], tagsByArn(elb)) : []
}

export async function findTaggedTargetGroups(
  elb: ElasticLoadBalancingV2Client,
  search: Search,
): Promise<Leftover[]> {
  const cluster = namedCluster(search)
  const found = await (cluster ? lookUpTargetGroups(elb, cluster) : listTargetGroups(elb, search.scan))
  return found.filter((group) => belongsTo(group, search))
}

/** Their names end in a port, which may be one that is no longer exposed. So they are picked from the list of names, which has 400 a page. */
async function lookUpTargetGroups(elb: ElasticLoadBalancingV2Client, cluster: string): Promise<Leftover[]> {
  const isNamed = ({ name }: Untagged) => name === names.targetGroup(cluster, Number(name.split('-').at(-1)))
  return fetchAllTags((await listUntaggedGroups(elb)).filter(isNamed), tagsByArn(elb))
}

const untaggedListeners = new WeakMap<ElasticLoadBalancingV2Client, Untagged[]>()

/** A cluster has two listeners, and a call takes twenty, so the clusters of a sweep fill their calls together. */
const tagListeners = shareCalls((elb: ElasticLoadBalancingV2Client) =>
  fetchAllTags(untaggedListeners.get(elb)?.splice(0) ?? [], tagsByArn(elb)),
)

/** The listeners of these load balancers, as far as those still exist. */
export async function findListeners(
  elb: ElasticLoadBalancingV2Client,
  balancerArns: readonly string[],
): Promise<Leftover[]> {
  const all: Untagged[] = []
  for (const LoadBalancerArn of balancerArns) {
    const pages = paginateDescribeListeners({ client: elb }, { LoadBalancerArn })
    for (const { ListenerArn: id = '' } of (await ignoreErrors(NOT_FOUND, allPages(pages, 'Listeners'))) ??
      [])
      all.push({ id, name: id })
  }
  if (!all.length) return []
  untaggedListeners.set(elb, [...(untaggedListeners.get(elb) ?? []), ...all])
  return (await tagListeners(elb)).filter(({ id }) => all.some((one) => one.id === id))
}

// The limit of DescribeTags. ELB can't filter by tag.
const AT_ONCE = 20
const NOT_FOUND = ['LoadBalancerNotFound', 'TargetGroupNotFound', 'ListenerNotFound']

/** Fetches the tags of all resources, and leaves out those that no longer exist. */
async function fetchAllTags(all: readonly Untagged[], fetchTags: FetchTags): Promise<Leftover[]> {
  const found: Leftover[] = []
  for (const batch of batches(all, AT_ONCE)) found.push(...(await withTags(batch, fetchTags)))
  return found
}

/** If a resource was deleted in the meantime, the whole call fails: then the tags are fetched separately. */
async function withTags(resources: readonly Untagged[], fetchTags: FetchTags): Promise<Leftover[]> {
  const answer = await ignoreErrors(NOT_FOUND, fetchTags(resources.map(({ id }) => id)))
  if (!answer)
    return resources.length === 1
      ? []
      : (await Promise.all(resources.map((one) => withTags([one], fetchTags)))).flat()
  const tagsById = new Map(answer.map(({ id, Tags }) => [id, tagsOf(Tags)]))
  return resources.map((one) => ({ ...one, tags: tagsById.get(one.id) ?? {} }))
}

/** Tags load balancers or target groups. The model has a list, but AWS takes one resource (aws/aws-sdk-go-v2, issue 2715). */
export async function tagElbResources(
  elb: ElasticLoadBalancingV2Client,
  arns: readonly string[],
  tags: Tags,
): Promise<void> {
  for (const arn of arns)
    await ignoreErrors(NOT_FOUND, elb.send(new AddTagsCommand({ ResourceArns: [arn], Tags: tagList(tags) })))
}

export async function untagElbResources(
  elb: ElasticLoadBalancingV2Client,
  arns: readonly string[],
  keys: readonly string[],
): Promise<void> {
  for (const arn of arns)
    await ignoreErrors(
      NOT_FOUND,
      elb.send(new RemoveTagsCommand({ ResourceArns: [arn], TagKeys: [...keys] })),
    )
}
