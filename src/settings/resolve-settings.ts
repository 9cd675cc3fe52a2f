import type { OpenedContext, ResolvedContext } from '../context/context.ts'
import { lookUpCluster } from '../context/open-context.ts'
import { usingVersions } from '../context/running-versions.ts'
import { sourceFor } from '../platform/machines/find-machines.ts'
import { type Observation, observe } from './observe/observe.ts'
import type { Intent } from './resolve/intent.ts'
import type { Requested } from './resolve/request.ts'
import { resolve } from './resolve/resolve.ts'
import { settingsError } from './table/settings.ts'
import type { ClusterSpec } from './table/spec.ts'

/**
 * Returns the context with the settings that the cluster should have after this run. Changes nothing.
 * @throws UserError when the settings of the run don't fit those of the cluster
 */
export async function resolveSettings(
  context: OpenedContext,
  request: Requested,
  intent: Intent,
): Promise<ResolvedContext> {
  const observed = await observe(context, request, intent)
  const { spec, changes, faults, warnings } = resolve(request, observed, intent)
  for (const warning of warnings) context.log.warning(warning)
  if (faults.length) throw settingsError(faults)
  return {
    ...usingVersions(context, observed.versions),
    ...narrowLookups(context, spec, observed),
    spec,
    changes,
    copy: observed.copy,
  }
}

/** Lookups that spare the searches which the settings rule out; empty if there are none. */
function narrowLookups(
  { aws }: OpenedContext,
  spec: ClusterSpec,
  { cluster, current, exists, isNew }: Observation,
) {
  const isInEc2 = isNew && !sourceFor(spec).isInvited && !cluster.nodes.agents.length
  const lacksNlb = spec.balancer !== 'nlb' && (!exists || spec.balancer === current.settings['balancer'])
  if (!isInEc2 && !lacksNlb) return {}
  const lookups = lookUpCluster(aws, spec.clusterName, { isInEc2, lacksNlb })
  // An existing cluster keeps its lookup of nodes, which knows the versions that they run.
  return isInEc2 ? lookups : { balancer: lookups.balancer }
}
