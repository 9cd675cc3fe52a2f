import type { ResourceType } from '@aws-sdk/client-ec2'
import { type Tags, tagKeys } from '../../decisions/state/tags.ts'

/** Converts tags to the format of the AWS APIs. */
export const tagList = (tags: Tags) => Object.entries(tags).map(([Key, Value]) => ({ Key, Value }))

/** Converts tags from the format of the AWS APIs. */
export const tagsOf = (
  list: readonly { Key?: string | undefined; Value?: string | undefined }[] | undefined,
): Tags => Object.fromEntries((list ?? []).map(({ Key = '', Value = '' }) => [Key, Value]))

/** EC2 filter for the resources of a cluster. The sweep takes names from tags, where they may contain EC2's wildcards. */
export const ofCluster = (cluster: string) => ({
  Name: `tag:${tagKeys.cluster}`,
  Values: [cluster.replace(/[\\*?]/g, '\\$&')],
})

/** TagSpecifications for a call that creates one EC2 resource. */
export const tagSpecifications = (type: ResourceType, name: string, tags: Tags) => [
  { ResourceType: type, Tags: tagList({ Name: name, ...tags }) },
]

/** EC2's filters, from their values by name. A resource must match all of them. */
export const toFilters = (values: Readonly<Record<string, string | readonly string[]>>) =>
  Object.entries(values).map(([Name, value]) => ({ Name, Values: [value].flat() }))
