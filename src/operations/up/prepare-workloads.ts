import type { Context } from '../../context/context.ts'
import { isIsolated } from '../../decisions/settings/backups.ts'
import { createServicePool } from '../../features/local/phases/on-runner.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { awaitSystemPods } from './await-system.ts'

/**
 * The last phase of a start, after which the user's next step can install an application.
 * @param isNew whether this run has started the cluster. In an older one, the user may have deleted our address pool
 * @returns what is not ready in kube-system; undefined without a wait
 * @throws as `awaitSystemPods`
 */
export async function prepareWorkloads(
  context: Context,
  { isNew, waits = true }: { isNew: boolean; waits?: boolean },
): Promise<string[] | undefined> {
  if (isIsolated(context.spec)) return undefined
  const { isOnThisMachine } = currentCloud()
  if (isOnThisMachine && isNew) await createServicePool(context)
  return waits ? awaitSystemPods(context, isOnThisMachine ? 'all' : 'dns') : undefined
}
