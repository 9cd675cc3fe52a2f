import type { Context } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { runningButOfflineAdvice } from '../../decisions/failures/machine-advice.ts'
import { type ClusterNode, type ClusterNodes, idsOf, type Role } from '../../decisions/state/nodes.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import type { Image } from '../../platform/aws/find-image.ts'
import { onlineInstances } from '../../platform/aws/managed-nodes.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { ready } from '../../platform/nodes/scripts.ts'
import { onAws } from '../../runtime/advice.ts'
import { UserError } from '../../runtime/errors.ts'
import { nodesAre } from '../../runtime/events.ts'
import { listNodes } from '../../runtime/name-ranges.ts'
import { settingOf, step } from '../../runtime/next-step.ts'
import { pluralize, pluralizeAll } from '../../runtime/pluralize.ts'
import { waitFor } from '../../runtime/wait-for.ts'

/**
 * Waits until every machine has registered with SSM and answered a no-op command.
 * @param images the images of new machines: a baked image is chosen automatically, so the error must name it
 */
export async function awaitReady(
  context: Context,
  nodes: readonly ClusterNode[],
  images: readonly Image[],
): Promise<void> {
  const { aws, log, runner } = context
  await awaitWithinTimeout(context, {
    ...currentCloud().slowPolling,
    what: `SSM agents of ${pluralize(nodes.length, 'machine')}`,
    next: onAws(
      `${describeBaked(images)}Likely causes: an agent that has stopped, no route to the SSM endpoints (subnet-ids: route table, network ACL, endpoint policy; behind a proxy: node-proxy, node-ca), no SSM agent in the image (image), or a role without the permissions of the agent (instance-profile, permissions-boundary). The console output shows the cause: aws ec2 get-console-output --instance-id ID. If a machine has been a node, reboot it, because its disk may have the only copy of some data. If it never joined, the next run replaces a machine that you terminate.`,
      `Start the machine. ${runningButOfflineAdvice()}`,
    ),
    probe: async () => {
      const online = await onlineInstances(aws.ssm, idsOf(nodes))
      const missing = nodes.filter((node) => !online.has(node.instanceId))
      if (!missing.length) return { done: undefined }
      return { notYet: listNodes(missing) }
    },
  })
  const [first] = answersOf(await runner.run(ready(), nodes))
  const respond = nodes.length === 1 ? 'responds' : 'respond'
  const system = first ? ` (${first.os}, ${first.arch})` : ''
  log.info(`${pluralizeAll(nodes.length, 'machine')} ${respond} over SSM${system}`, nodesAre('online', nodes))
}

function describeBaked(images: readonly Image[]): string {
  const ids = [...new Set(images.filter(({ baked }) => baked).map(({ id }) => id))]
  return ids.length
    ? `New machines start from ${ids.join(', ')}, created by bake-image. To try without the baked image, create a cluster with another cluster-name and ${settingOf('baked-image', false)}. `
    : ''
}

// EC2 lists newly launched or started machines a few seconds late.
const CONSISTENCY_SECONDS = 20

/**
 * The cluster's machines. Retries for a while as long as EC2 lists fewer of a role than were launched, or some are pending,
 * as an outdated list would leave machines out; then takes the list as it is.
 */
export function settledNodes(context: Context, roles: readonly Role[]): Promise<ClusterNodes> {
  const { servers, agents } = context.spec
  return waitFor({
    ...context,
    what: 'all machines',
    withinSeconds: CONSISTENCY_SECONDS,
    next: onAws(
      'Check the instances in the EC2 console.',
      'Check the managed nodes in the console of Systems Manager.',
    ),
    probe: async (secondsLeft) => {
      const nodes = await context.nodes()
      const wanted = { server: servers, agent: agents }
      const found = { server: nodes.servers, agent: nodes.agents }
      const missing = roles.flatMap((role) => [
        ...(found[role].length < wanted[role] ? [pluralize(wanted[role] - found[role].length, role)] : []),
        ...found[role].filter(({ state }) => state === 'pending').map(({ name }) => name),
      ])
      return missing.length && secondsLeft > 0 ? { notYet: missing.join(', ') } : { done: nodes }
    },
  })
}

export const noMachines = (cluster: string): UserError =>
  new UserError(`cluster ${cluster} has no machines`, {
    code: 'no-machines',
    hint: `Run ${step('provision-nodes')} first, with the same cluster-name, region and account.`,
  })
