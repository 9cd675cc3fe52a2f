import {
  AddTagsCommand,
  DescribeTagsCommand,
  type ElasticLoadBalancingV2Client,
  paginateDescribeLoadBalancers,
  paginateDescribeTargetGroups,
  type Tag,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import type { Tags } from '../../decisions/state/tags.ts'
import { batches } from '../../runtime/batches.ts'
import { ignoreErrors } from '../aws/errors.ts'
import { belongsTo, type Leftover, type Search } from '../aws/leftover.ts'
import { allPages } from '../aws/pages.ts'
import { tagList, tagsOf } from '../aws/tag-list.ts'

type Untagged = Omit<Leftover, 'tags'>

/** Fetches the tags of several resources from ELB. */
type FetchTags = (ids: string[]) => Promise<readonly { id: string | undefined; Tags: Tag[] | undefined }[]>

export const tagsByArn =
  (elb: ElasticLoadBalancingV2Client): FetchTags =>
  async (ResourceArns) => {
    const { TagDescriptions = [] } = await elb.send(new DescribeTagsCommand({ ResourceArns }))
    return TagDescriptions.map(({ ResourceArn: id, Tags }) => ({ id, Tags }))
  }

export async function findTaggedBalancers(
  elb: ElasticLoadBalancingV2Client,
  search: Search,
): Promise<Leftover[]> {
  const found = await allPages(paginateDescribeLoadBalancers({ client: elb }, {}), 'LoadBalancers')
  const all = found.map((one) => ({
    id: one.LoadBalancerArn ?? '',
    name: one.LoadBalancerName ?? '',
    createdAt: one.CreatedTime?.getTime(),
    vpcId: one.VpcId,
  }))
  return filterByTags(all, search, tagsByArn(elb))
}

export async function findTaggedTargetGroups(
  elb: ElasticLoadBalancingV2Client,
  search: Search,
): Promise<Leftover[]> {
  const found = await allPages(paginateDescribeTargetGroups({ client: elb }, {}), 'TargetGroups')
  const all = found.map((one) => ({
    id: one.TargetGroupArn ?? '',
    name: one.TargetGroupName ?? '',
    vpcId: one.VpcId,
  }))
  return filterByTags(all, search, tagsByArn(elb))
}

// The limit of DescribeTags. ELB can't filter by tag.
const AT_ONCE = 20
const NOT_FOUND = ['LoadBalancerNotFound', 'TargetGroupNotFound']

/** Fetches the tags of all resources, and returns those that match. */
export async function filterByTags(
  all: readonly Untagged[],
  search: Search | ((tags: Tags) => boolean),
  fetchTags: FetchTags,
): Promise<Leftover[]> {
  const found: Leftover[] = []
  for (const batch of batches(all, AT_ONCE)) found.push(...(await withTags(batch, fetchTags)))
  return found.filter((one) => (typeof search === 'function' ? search(one.tags) : belongsTo(one, search)))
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
