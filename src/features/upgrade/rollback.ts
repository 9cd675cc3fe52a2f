import type { ResolvedContext } from '../../context/context.ts'
import type { ClusterNode, Role } from '../../decisions/state/nodes.ts'
import { isAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { listNodes } from '../../runtime/name-ranges.ts'
import { policyFiles } from '../../settings/values/server-policies.ts'
import { backUpSettings, rollBackSettings } from './upgrade-scripts.ts'

/** Nodes did not start with new settings, and run with their former ones again. `cause` is the failure. */
export class RolledBackError extends Error {}

/** Whether the user has ordered a registries.yaml that this node lacks, or without a node, that any does. */
export const needsRegistries = ({ changes }: ResolvedContext, node?: ClusterNode): boolean =>
  changes.ordered.includes('registries') &&
  (!node || Boolean(changes.outdated.get(node.instanceId)?.includes('registries')))

const changesSettings = (context: ResolvedContext) =>
  context.changes.pending.length > 0 || needsRegistries(context)

/** Keeps a copy of the settings on each of these nodes, which all work. */
export async function prepareRollback(
  context: ResolvedContext,
  nodes: readonly ClusterNode[],
): Promise<void> {
  if (changesSettings(context))
    answersOf(
      await context.runner.run(
        backUpSettings(Object.keys(policyFiles(context.spec)), needsRegistries(context)),
        nodes,
      ),
    )
}

// RKE2 stays up while its kubelet or its API server crashes, so some failures show only as a timeout. A real server needs about a minute.
const START_SECONDS = 300

/**
 * Waits for restarted nodes. If they have new settings and don't come back, they get their former settings and restart again.
 * @throws RolledBackError if that works; the error of `awaitRestart` if no setting has changed; AggregateError of both attempts
 */
export async function withRollback(
  context: ResolvedContext,
  nodes: readonly ClusterNode[],
  role: Role,
  awaitRestart: (context: ResolvedContext) => Promise<void>,
): Promise<void> {
  if (!changesSettings(context)) return awaitRestart(context)
  const { spec, runner, log, signal } = context
  const bounded = { ...context, spec: { ...spec, timeout: Math.min(spec.timeout, START_SECONDS) } }
  try {
    await awaitRestart(bounded)
  } catch (cause) {
    if (signal.aborted || isAwsTrouble(cause)) throw cause
    log.warning(`${listNodes(nodes)}: RKE2 failed to start with the new settings, rolling back`)
    try {
      answersOf(await runner.run(rollBackSettings(`rke2-${role}`), nodes))
      await awaitRestart(bounded)
    } catch (error) {
      throw new AggregateError([cause, error])
    }
    throw new RolledBackError('the settings were rolled back', { cause })
  }
}
