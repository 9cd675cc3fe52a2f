import type { Context } from '../context/context.ts'
import type { ClusterNode } from '../decisions/state/nodes.ts'
import { timeTag } from '../decisions/state/tags.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import { states } from '../platform/github/job-files.ts'
import type { ActionIo } from '../runtime/define-action.ts'

export type ClusterOutput = 'cluster' | 'rke2-version' | 'expires-at'

/** Sets the outputs that are already known. */
export async function setClusterOutputs(context: Context, io: ActionIo<ClusterOutput>): Promise<void> {
  const [{ servers, agents }, balancer] = await Promise.all([context.nodes(), context.balancer()])
  const host = balancer?.host ?? (context.spec.balancer === 'none' ? servers[0]?.privateIp : undefined)
  // The load balancer's name means nothing on the host of a local cloud.
  const relays = host ? await currentCloud().findRelays?.(host) : undefined
  const api = relays?.[6443]
  const endpoint = host && `https://${api ?? `${host}:6443`}`
  const { expose } = context.spec
  const addressesOf = (nodes: readonly ClusterNode[]) =>
    nodes.map(({ name, privateIp }) => ({ name, address: privateIp }))
  io.output(
    'cluster',
    JSON.stringify({
      name: context.spec.clusterName,
      region: context.aws.region,
      endpoint,
      host: api?.replace(/:\d+$/, '') ?? host,
      exposed:
        host && expose.length
          ? Object.fromEntries(expose.map((port) => [port, relays ? relays[port] : `${host}:${port}`]))
          : undefined,
      servers: addressesOf(servers),
      agents: addressesOf(agents),
    }),
  )
  const node = [...servers, ...agents][0]
  if (!node) return
  io.output('rke2-version', node.rke2Version)
  if (Number.isNaN(node.expiresAt)) return
  io.output('expires-at', timeTag(node.expiresAt))
  states.expiry.save(io, timeTag(node.expiresAt))
}

export type CostOutput = 'cost-estimate-usd'
export type CostIo = Pick<ActionIo<CostOutput>, 'log' | 'output'>
