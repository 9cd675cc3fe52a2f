import { hybridNodes } from '../../actions/teardown/access.ts'
import { balancers } from '../../actions/teardown/balancer-leftovers.ts'
import { findAll, tagFound } from '../../actions/teardown/find-resources.ts'
import { type Kind, resourceIds } from '../../actions/teardown/kind.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { userTags } from '../../decisions/state/user-tags.ts'
import { tagHybridNode } from '../../platform/aws/hybrid-nodes.ts'
import { tagResources, untagResources } from '../../platform/aws/leftovers.ts'
import { untagInSsm } from '../../platform/aws/parameters.ts'
import { findTaggedRules } from '../../platform/aws/rule-tags.ts'
import { findListeners } from '../../platform/balancer/tagged-balancers.ts'
import { allOf } from '../../runtime/all-of.ts'
import { readApplied } from '../../settings/stored/applied-record.ts'
import { lacksTags } from '../../settings/stored/pending-settings.ts'

export interface Retagging {
  /** The keys that `tags` no longer has. Those that others have added stay. */
  readonly removed: readonly string[]
}

/** Undefined if the cluster's resources have its tags. */
export function planRetagging({ changes, spec }: ResolvedContext): Retagging | undefined {
  const former = readApplied(changes.after).former?.['tags']
  if (!former && !('tags' in changes.chosen && lacksTags(spec, changes.nodes))) return undefined
  const wanted = userTags(spec.tags)
  return { removed: Object.keys(userTags(former ?? [])).filter((key) => !Object.hasOwn(wanted, key)) }
}

export const describeRetagging = ({ removed }: Retagging): string =>
  `update the tags of all resources${removed.length ? `, and remove ${removed.join(', ')}` : ''}`

/** A sweep may not tag the user's own machines, so their kind doesn't say how. */
const ownMachines: Kind = {
  ...hybridNodes,
  async tag({ ssm }, resources, tags) {
    for (const { id } of resources) await tagHybridNode(ssm, id, tags)
  },
  async untag({ ssm }, resources, keys) {
    for (const { id } of resources) await untagInSsm(ssm, 'ManagedInstance', id, keys)
  },
}

export async function retag({ aws, log, spec }: ResolvedContext, { removed }: Retagging): Promise<void> {
  const found = await findAll(aws, { cluster: spec.clusterName })
  const listeners = await findListeners(
    aws.elb,
    resourceIds(found.find(({ kind }) => kind === balancers)?.resources ?? []),
  )
  const all = [...found, { kind: balancers, resources: listeners }]
    .filter(({ resources }) => resources.length)
    .map(({ kind, resources }) => ({ kind: kind === hybridNodes ? ownMachines : kind, resources }))
  const rules = await findTaggedRules(aws.ec2, spec.clusterName)
  // Remove first: for IAM, a key that has only changed its case is the same key.
  if (removed.length)
    await allOf([
      untagResources(aws.ec2, rules, removed),
      ...all.map(async ({ kind, resources }) => kind.untag?.(aws, resources, removed)),
    ])
  const tags = userTags(spec.tags)
  if (spec.tags.length) await allOf([tagResources(aws.ec2, rules, tags), tagFound(aws, all, tags)])
  log.info('all resources have the new tags')
}
