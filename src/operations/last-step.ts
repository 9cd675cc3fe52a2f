import type { Context } from '../context/context.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { pluralize } from '../runtime/pluralize.ts'
import { awaitSystemPods } from './await-system.ts'
import type { Work } from './operation.ts'

/**
 * What `up` and install-cilium share, because the user's own steps follow them.
 * @returns the wait for kube-system, and the part of the step's work that reports its result
 */
export function lastStep(
  io: ActionIo,
  { verifies }: { verifies: boolean },
): {
  awaitSystem: (context: Context) => Promise<void>
  ending: Omit<Work, 'phases'>
} {
  const { isOnThisMachine, endsWithJob } = currentCloud()
  let missing: string[] | undefined
  return {
    async awaitSystem(context) {
      missing = await awaitSystemPods(context, isOnThisMachine ? 'all' : 'dns')
    },
    ending: {
      startsRecording: true,
      ...(endsWithJob &&
        !io.isWholeJob && { onSuccess: (context) => reportReady(context, { missing, verifies }) }),
    },
  }
}

/** The step's last line. */
async function reportReady(
  context: Context,
  { missing, verifies }: { missing: readonly string[] | undefined; verifies: boolean },
): Promise<void> {
  const { spec, log } = context
  const [{ servers, agents }, balancer] = await Promise.all([context.nodes(), context.balancer()])
  const relays = (await currentCloud().findRelays?.(balancer?.host ?? '')) ?? {}
  const nodes = [...servers, ...agents]
  const places = [
    `RKE2 ${servers[0]?.rke2Version} on ${pluralize(nodes.length, 'node')} (${nodes.map(({ privateIp }) => privateIp).join(', ')})`,
    `API at ${relays[6443]}${spec.apiAccess === 'none' ? '' : ' (KUBECONFIG is set)'}`,
    ...spec.expose.map((port) => `port ${port} at ${relays[port]}`),
  ]
  log.info(`${spec.clusterName} ${describeState(missing, verifies)}: ${places.join(', ')}`)
}

/** @param missing what is not ready in kube-system; undefined if the step has not waited for that */
function describeState(missing: readonly string[] | undefined, verifies: boolean): string {
  if (!missing) return 'has ready nodes, and kube-system may still be starting'
  if (missing.length) return `is up, but still lacks ${missing.join(', ')}`
  return verifies ? 'is ready' : 'is up, but not verified yet'
}
