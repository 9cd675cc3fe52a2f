import { allNodes, type ClusterNodes } from '../../decisions/state/nodes.ts'
import { findOutdated, GIVEN_AT_START, readApplied, shortId, withApplied } from '../stored/applied-record.ts'
import { findFormerItems, stillNeeded } from '../stored/former-items.ts'
import { parseSettings } from '../stored/kept-settings.ts'
import { findOutdatedMachines, lackedSettings } from '../stored/outdated-machines.ts'
import { findEntry } from '../table/inputs.ts'
import { type ClusterSpec, specOf } from '../table/spec.ts'
import type { Desired } from './desired-settings.ts'
import type { FoundCluster, Observed } from './observed.ts'

/** What a group of `node-groups` says about its machines. */
const OF_GROUPS = ['agent-instance-type', 'agent-capacity-type', 'image', 'node-setup']

/**
 * The record to store with the desired settings.
 * @param asked the settings whose values are an order in this run. A machine that differs from another one, such as a default, stays
 */
export function resolveApplied(
  { spec, after, changedNames }: Pick<Desired, 'spec' | 'after' | 'changedNames'>,
  { stored: text, registries, nodes, progress }: FoundCluster & Pick<Observed, 'registries'>,
  asked: readonly string[],
) {
  const earlier = readApplied(text)
  const stored = parseSettings(text ?? '{}')
  const from = { ...specOf(stored), registries }
  const hasStarted = progress === 'started' && nodes.servers.length > 0
  const isKnown = (name: string) =>
    name === 'registries' || name in stored || Boolean(text && findEntry(name)?.stored?.isUnusedIfMissing)
  const record = {
    outdated: findOutdated(earlier.outdated ?? [], allNodes(nodes), {
      from,
      to: spec,
      isComparable: (name) => isKnown(name) && (hasStarted || !GIVEN_AT_START.includes(name)),
    }),
    former: findFormerItems(earlier.former ?? {}, nodes, { from, to: spec, changed: changedNames }),
  }
  const orders = [...(earlier.ordered ?? []), ...asked, ...(asked.includes('node-groups') ? OF_GROUPS : [])]
  const lacked = lackedSettings(findOutdatedMachines(withApplied(after, record), nodes))
  return {
    ...record,
    ordered: lacked.filter((name) => orders.includes(name)),
    isRestoring: hasStarted ? earlier.isRestoring : spec.restoreFrom !== undefined || undefined,
  }
}

/** The stored settings without what they say about machines that are gone, so that the next run has nothing to store. */
export function withoutFormerMachines(text: string, spec: ClusterSpec, nodes: ClusterNodes): string {
  const { outdated = [], ordered = [], former = {} } = readApplied(text)
  const ids = new Set(allNodes(nodes).map(shortId))
  const lacked = lackedSettings(findOutdatedMachines(text, nodes))
  return withApplied(text, {
    outdated: outdated
      .map((entry) => ({ ...entry, machines: entry.machines.filter((id) => ids.has(id)) }))
      .filter(({ machines }) => machines.length),
    former: stillNeeded(former, spec, nodes),
    ordered: ordered.filter((name) => lacked.includes(name)),
  })
}
