import { PULL_REQUEST_PREFIX } from '../permissions/repository.ts'
import type { Created } from './provenance.ts'
import { type Tags, tagKeys } from './tags.ts'

/** On a volume that has outlived its cluster. It keeps the cluster's other tags, by which its owner finds it. */
export const RETAINED_TAG: Tags = { [tagKeys.protection]: 'retain' }

/** A pull request sets its own tags and policies, and must not leave anything behind that costs money. */
export const mayRetain = (cluster: string): boolean => !cluster.startsWith(PULL_REQUEST_PREFIX)

/** Whether a volume with our tag no longer belongs to the cluster that the tag names. */
export const isRetained = (tags: Tags): boolean =>
  tags[tagKeys.protection] === RETAINED_TAG[tagKeys.protection] && mayRetain(tags[tagKeys.cluster] ?? '')

/** Kubernetes tags the volumes that it creates with their PersistentVolume, or at least with the name of its driver. */
export const isPersistentVolume = ({ type, tags }: Created): boolean =>
  type === 'volume' &&
  (!tags[tagKeys.cluster] || /^(ebs\.csi\.aws\.com|kubernetes\.io)\//m.test(Object.keys(tags).join('\n')))

/** The ids of the volumes that a cluster's PersistentVolumes name, and of those among them whose reclaim policy is Retain. */
export interface ListedVolumes {
  readonly listed: readonly string[]
  readonly retained: readonly string[]
}

/**
 * Why the deletion of a cluster leaves one of its volumes; undefined if it doesn't. Only Kubernetes knows the reclaim policy.
 * @param volumes undefined if the cluster didn't answer
 */
export function reasonToRetain(
  { id, users = [] }: Created,
  volumes: ListedVolumes | undefined,
): 'retain' | 'released' | 'unknown' | undefined {
  if (!volumes) return 'unknown'
  if (volumes.retained.includes(id)) return 'retain'
  // With the policy Delete, the driver would have deleted the volume together with its PersistentVolume.
  return volumes.listed.includes(id) || users.length ? undefined : 'released'
}

/** What servers have noted on the volumes while they shut down. It only holds as long as none of them runs. */
export function markedVolumes(volumes: readonly Created[]): ListedVolumes {
  const withPolicy = (...policies: string[]) =>
    volumes.filter(({ tags }) => policies.includes(tags[tagKeys.reclaimPolicy] ?? '')).map(({ id }) => id)
  return { listed: withPolicy('Delete', 'Retain'), retained: withPolicy('Retain') }
}
