import { list } from '../../decisions/values/values.ts'
import { compact } from '../../runtime/compact.ts'
import type { InputError } from '../../settings/table/settings.ts'

/** Selects the machines of any RKE2 cluster, by `ids` or by `tags`; the other one is empty. */
export interface MachineSelection {
  /** Ids of EC2 instances, or of managed nodes outside of EC2 (mi-…). */
  readonly ids: readonly string[]
  /** key=value. A machine must have all of them. */
  readonly tags: readonly string[]
}

export const selectionInputs = {
  'instance-ids': list((id) =>
    /^m?i-([0-9a-f]{8}|[0-9a-f]{17})$/.test(id)
      ? undefined
      : `${id} is not an instance id, such as i-0123456789abcdef0`,
  )
    .prefault('')
    .describe(
      'Ids of all the EC2 instances or managed nodes (mi-…) of a cluster. Use them instead of `cluster-name` to verify any RKE2 cluster.',
    ),
  'instance-tags': list((tag) => (/^[^=]+=/.test(tag) ? undefined : `${tag} is not a tag: use key=value`))
    .prefault('')
    .describe(
      'Like `instance-ids`, but selects by tags, as key=value. All the cluster’s machines must have them, and no others.',
    ),
}

interface SelectionSettings {
  readonly 'cluster-name'?: unknown
  readonly 'instance-ids'?: readonly string[]
  readonly 'instance-tags'?: readonly string[]
  readonly 'node-groups'?: readonly unknown[]
}

/** Validates the combination of the inputs that select a cluster. @param invalid names of inputs that already have an error */
export function selectionFaults(given: SelectionSettings, invalid: ReadonlySet<string>): InputError[] {
  const { 'instance-ids': ids, 'instance-tags': tags, 'node-groups': groups } = given
  // Not every action has these inputs.
  if (!ids || !tags) return []
  const isNamed = given['cluster-name'] || invalid.has('cluster-name')
  if (!ids.length && !tags.length)
    return compact([
      !isNamed && {
        input: 'cluster-name',
        message: 'is required, unless instance-ids or instance-tags select a cluster',
      },
    ])
  return compact([
    ids.length &&
      tags.length && {
        input: 'instance-tags',
        message: 'can’t be combined with instance-ids. Remove one of the two',
      },
    groups?.length && {
      input: 'node-groups',
      message: 'only clusters of rke2-action have groups. Use cluster-name, or remove node-groups',
    },
  ])
}
