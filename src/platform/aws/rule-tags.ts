import { type EC2Client, paginateDescribeTags, type TagSpecification } from '@aws-sdk/client-ec2'
import { type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { allPages } from './pages.ts'
import { tagList, toFilters } from './tag-list.ts'

const TYPE = 'security-group-rule'

/** TagSpecifications for new rules of a security group. */
export const ruleTags = (tags: Tags): TagSpecification[] | undefined =>
  Object.keys(tags).length ? [{ ResourceType: TYPE, Tags: tagList(tags) }] : undefined

/** The ids of the rules that have the tag of a cluster. */
export async function findTaggedRules(client: EC2Client, cluster: string): Promise<string[]> {
  const Filters = toFilters({ 'resource-type': TYPE, key: tagKeys.cluster, value: cluster })
  const found = await allPages(paginateDescribeTags({ client }, { Filters, MaxResults: 1000 }), 'Tags')
  return found.flatMap(({ ResourceId }) => ResourceId ?? [])
}
