import { groupBy } from '../../runtime/group-by.ts'
import { isActive, ownerOf, SYSTEM } from './look-up.ts'
import type { Pod, Snapshot } from './snapshot.ts'

/** Its replicas may have different roles, such as primary and standby, which can't be seen from outside. Some operators use no StatefulSet. */
export const isStateful = ({ owner, claims }: Pod): boolean =>
  owner.kind === 'StatefulSet' || (claims.length > 0 && owner.kind !== 'Job')

export interface StatefulWorkload {
  /** `StatefulSet shop/db` */
  readonly owner: string
  /** Those that are ready. */
  readonly pods: readonly { name: string; node: string }[]
}

/** All outside kube-system, because the search for an application's parts can miss a connection. */
export function findStatefulWorkloads({ pods }: Snapshot): StatefulWorkload[] {
  const ready = pods.filter(
    (pod) => pod.namespace !== SYSTEM && isActive(pod) && pod.ready && isStateful(pod),
  )
  return [...groupBy(ready, ownerOf)].map(([owner, own]) => ({
    owner,
    pods: own.flatMap((pod) => pod.replicas),
  }))
}
