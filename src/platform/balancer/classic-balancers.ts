import {
  DeleteLoadBalancerCommand,
  DescribeTagsCommand,
  type ElasticLoadBalancingClient,
  paginateDescribeLoadBalancers,
} from '@aws-sdk/client-elastic-load-balancing'
import type { Leftover, Search } from '../aws/leftover.ts'
import { allPages } from '../aws/pages.ts'
import { filterByTags } from './tagged-balancers.ts'

/** Classic load balancers have no ARN, so their id is their name. */
export async function findClassicBalancers(
  client: ElasticLoadBalancingClient,
  search: Search,
): Promise<Leftover[]> {
  const found = await allPages(paginateDescribeLoadBalancers({ client }, {}), 'LoadBalancerDescriptions')
  const all = found.map(({ LoadBalancerName: id = '', CreatedTime, VPCId: vpcId }) => ({
    id,
    name: id,
    createdAt: CreatedTime?.getTime(),
    vpcId,
  }))
  return filterByTags(all, search, async (LoadBalancerNames) => {
    const { TagDescriptions = [] } = await client.send(new DescribeTagsCommand({ LoadBalancerNames }))
    return TagDescriptions.map(({ LoadBalancerName: id, Tags }) => ({ id, Tags }))
  })
}

/** Succeeds if it no longer exists. */
export async function deleteClassicBalancer(client: ElasticLoadBalancingClient, name: string): Promise<void> {
  await client.send(new DeleteLoadBalancerCommand({ LoadBalancerName: name }))
}
