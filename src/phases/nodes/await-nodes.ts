import type { Context, ResolvedContext } from '../../context/context.ts'
import { OTHER_ADDRESS } from '../../decisions/failures/machine-advice.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { answersOf, upperFirst } from '../../platform/nodes/node-failure.ts'
import { awaitServer, type ServerStatus } from '../../platform/nodes/scripts.ts'
import { UserError } from '../../runtime/errors.ts'
import { listNodes } from '../../runtime/name-ranges.ts'
import { required } from '../../runtime/required.ts'
import { awaitJoins } from './await-joins.ts'

/** The status of each server. A machine that isn't running is skipped with a warning. */
export async function probeServers(
  { runner, log }: Context,
  servers: readonly ClusterNode[],
): Promise<{ node: ClusterNode; status: ServerStatus }[]> {
  const running = servers.filter((node) => node.state === 'running')
  for (const node of servers)
    if (node.state !== 'running') log.warning(`${node.name} is ${node.state}: skipped`)
  const statuses = answersOf(await runner.run(awaitServer({ withinSeconds: 0 }), running))
  return running.flatMap((node, at) => {
    const status = statuses[at]
    return status ? [{ node, status }] : []
  })
}

/** The servers whose API is ready, which includes their etcd. */
export async function readyServers(
  { runner }: Context,
  servers: readonly ClusterNode[],
): Promise<ClusterNode[]> {
  const running = servers.filter(({ state }) => state === 'running')
  const outcomes = running.length ? await runner.run(awaitServer({ withinSeconds: 0 }), running) : []
  const ready = outcomes.filter((outcome) => outcome.ok && outcome.answer.readyz)
  return running.filter(({ instanceId }) => ready.some(({ node }) => node.instanceId === instanceId))
}

/**
 * Waits until servers have joined: the own API of each is ready, its Node is an etcd voter, its etcd is healthy, and its unit is active.
 * @param onJoined is called for each, with its status
 * @throws as `awaitJoins`
 */
export function awaitAllJoined(
  context: ResolvedContext,
  servers: readonly ClusterNode[],
  onJoined: (server: ClusterNode, status: ServerStatus) => void = () => {},
): Promise<void> {
  const what = listNodes(servers)
  // The first probe may take long, so log what it waits for.
  context.log.waiting(
    what,
    servers.length > 1 ? 'etcd, the API server and the etcd vote' : 'etcd, its API server and its etcd vote',
  )
  return awaitJoins(context, servers, {
    what,
    late: 'did not join',
    async probe({ runner }, nodes, withinSeconds) {
      const statuses = answersOf(await runner.run(awaitServer({ withinSeconds }), nodes))
      return statuses.flatMap((status, at) => {
        const node = required(nodes[at], 'the server of an answer')
        if (!(status.voter && isUp(status)))
          return {
            ...status,
            node,
            restarts: isUp(status) ? 0 : status.restarts,
            lacks: missingOf(status),
            wasMember: status.data,
          }
        onJoined(node, status)
        return []
      })
    },
  })
}

/** `awaitAllJoined` for one server. */
export async function awaitJoined(context: ResolvedContext, server: ClusterNode): Promise<ServerStatus> {
  let joined: ServerStatus | undefined
  await awaitAllJoined(context, [server], (_, status) => {
    joined = status
  })
  return required(joined, 'the status of a server that has joined')
}

export const isUp = ({ unit }: { unit: string }) => unit === 'active'

/** systemd no longer restarts the unit. Static pods outlive it, so etcd and the API server may still run. */
export const isDown = ({ unit }: { unit: string }) => unit === 'inactive' || unit === 'failed'

/** The first thing that a server still lacks to be a cluster member, in the order of a normal start. */
function missingOf(status: ServerStatus): string {
  if (isDown(status) || status.voter) return `rke2-server is ${status.unit}`
  if (!status.etcd) return 'its etcd does not respond yet'
  if (!status.readyz) return 'its API server is not ready yet'
  return 'it is not an etcd voter yet'
}

/** @throws UserError for machines whose RKE2 data is for another address: RKE2 would use it, and never join */
export function assertNoForeignData(
  probes: readonly { node: ClusterNode; status: { otherData: string } }[],
): void {
  const faults = probes
    .filter(({ status }) => status.otherData)
    .map(({ node, status }) => `${node.name}: ${status.otherData}`)
  if (!faults.length) return
  throw new UserError(faults.join('\n'), {
    code: 'foreign-node-data',
    hint: upperFirst(OTHER_ADDRESS.change),
  })
}
