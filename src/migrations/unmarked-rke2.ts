import { type Tags, tagKeys } from '../decisions/state/tags.ts'
import { formatNames } from '../runtime/name-ranges.ts'

/** Advice for a node of release c687163b or earlier, which wrote no mark and may have lost the files that show who installed its RKE2. */
export function markAdvice(
  checked: readonly { id: string; facts: { hostname: string; others: readonly string[] } }[],
  machines: readonly { id: string; tags: Tags }[],
): string {
  const nodes = machines.filter(({ tags }) => tags[tagKeys.index]).map(({ id }) => id)
  const unmarked = checked.filter(({ id, facts }) => nodes.includes(id) && facts.others.includes('rke2'))
  if (!unmarked.length) return ''
  const names = formatNames(unmarked.map(({ facts }) => facts.hostname))
  return ` If the RKE2 on ${names} belongs to this cluster, keep it, and run this there: touch /var/lib/rancher/rke2/installed-by-rke2-action`
}
