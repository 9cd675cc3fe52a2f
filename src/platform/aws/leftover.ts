import type { Filter, Tag } from '@aws-sdk/client-ec2'
import type { Created } from '../../decisions/state/provenance.ts'
import { isRetained } from '../../decisions/state/retention.ts'
import { KUBERNETES_TAG, kubernetesTags, type Tags, tagKeys } from '../../decisions/state/tags.ts'
import type { RegionScan } from './region-scan.ts'
import { ofCluster, tagsOf } from './tag-list.ts'

/** An existing AWS resource of a cluster. Those of a kind that Kubernetes creates too have the fields that show whose they are. */
export interface Leftover extends Created {
  /** The identifier for API calls: an id, an ARN or a name. */
  readonly id: string
  /** The name to show to users. */
  readonly name: string
  /** Of a load balancer. Kubernetes knows it by this name. */
  readonly dnsName?: string | undefined
  /** The size of a volume or snapshot, and the type of a volume, such as `gp3`. */
  readonly gib?: number | undefined
  readonly volumeType?: string | undefined
}

/** Which resources to search for. */
export interface Search {
  /** Undefined for all clusters. Then only our own tags are searched. */
  readonly cluster?: string | undefined
  /** Whether to include what Kubernetes' controllers created inside the cluster, which have tags of their own. */
  readonly fromKubernetes?: boolean
  /** Chooses among those, since another cluster may have the same name. Default: all. */
  readonly isOurs?: (one: Leftover) => boolean
  /** Ids to leave out, whatever their tags. */
  readonly except?: readonly string[]
  /** Without it, a cluster's own load balancer, target groups and parameters are looked up by name. */
  readonly scan?: RegionScan | undefined
}

/** A resource of EC2, which users know by its id. */
export const leftoverOf = (id = '', tags: Tag[] | undefined): Leftover => ({
  id,
  name: id,
  tags: tagsOf(tags),
})

/** EC2 filter for our own tag: of one cluster, or of all. */
export const withOurTag = ({ cluster }: Search): Filter =>
  cluster ? ofCluster(cluster) : { Name: 'tag-key', Values: [tagKeys.cluster] }

/** Searches EC2. Each filter needs a separate call, because a resource only has to match one of them, and may match several. */
export async function searchEc2(
  search: Search,
  find: (filter: Filter) => Promise<Leftover[]>,
): Promise<Leftover[]> {
  const { cluster, fromKubernetes } = search
  const others = cluster && fromKubernetes ? kubernetesTags(cluster) : []
  const filters = [
    withOurTag(search),
    ...others.map(({ key, value }) => ({ Name: `tag:${key}`, Values: [value] })),
  ]
  const found = new Map<string, Leftover>()
  for (const filter of filters) for (const one of await find(filter)) found.set(one.id, one)
  return [...found.values()].filter((one) => belongsTo(one, search))
}

export const hasOurTag = ({ tags }: Leftover): boolean => Boolean(tags[tagKeys.cluster])

/** Whether the search finds this resource. */
export const belongsTo = (one: Leftover, search: Search): boolean =>
  !search.except?.includes(one.id) &&
  matchesSearch(one.tags, search) &&
  (hasOurTag(one) || (search.isOurs?.(one) ?? true))

/** Whether a resource with these tags matches. Tags with the prefix aws: mean that it belongs to CloudFormation or EKS. */
export function matchesSearch(tags: Tags, { cluster, fromKubernetes }: Search): boolean {
  if (isRetained(tags)) return false
  const owner = tags[tagKeys.cluster]
  if (!cluster) return Boolean(owner)
  if (owner) return owner === cluster
  if (!fromKubernetes || Object.keys(tags).some((name) => name.startsWith('aws:'))) return false
  return kubernetesTags(cluster).some(({ key, value }) => tags[key] === value)
}

/** Whether a tag says which cluster the resource belongs to. */
export const hasOwnerTag = (tags: Tags): boolean =>
  Object.keys(tags).some((key) => key === tagKeys.cluster || key.startsWith(KUBERNETES_TAG))
