import * as z from 'zod'
import type { Context } from '../../../../context/context.ts'
import { type ClusterNode, type ClusterNodes, clusterNodes } from '../../../../decisions/state/nodes.ts'
import { reportedVersion } from '../../../../decisions/values/version.ts'
import { findBalancerOf } from '../../../../platform/balancer/find-balancer.ts'
import { findSelected } from '../../../../platform/machines/selected.ts'
import type { MachineSelection } from '../../../../platform/machines/selection.ts'
import { defineScript } from '../../../../platform/nodes/define-script.ts'
import { UserError } from '../../../../runtime/errors.ts'
import { formatNames } from '../../../../runtime/name-ranges.ts'
import { pluralize } from '../../../../runtime/pluralize.ts'
import type { RequestedLabelsAndTaints } from '../../../../settings/values/labels-and-taints.ts'
import findNodesBody from '../scripts/find-nodes.sh'
import identifyNodeBody from '../scripts/identify-node.sh'
import type { CheckContext } from './check-context.ts'
import { checkContextOf } from './check-context-of.ts'
import { answers, missingAnswers, queryAnyNode, queryNodes } from './query-nodes.ts'

/** The context of checks and drills for machines that the user has selected. @param title for the report */
export function selectedContextOf(
  context: Context,
  selection: MachineSelection,
  title = selection.tags.join(', ') || formatNames(selection.ids),
): CheckContext {
  const base = { ...checkContextOf(context), cluster: title, isForeign: true }
  const nodes = selectedNodes(base, () => findSelected(context.aws, selection))
  return {
    ...base,
    labelsAndTaints: withoutOurTaint(base.labelsAndTaints),
    links: async () => undefined,
    nodes,
    balancer: async () => findBalancerOf(context.aws, (await nodes()).servers),
  }
}

/** This taint is the default of an input, and only our own servers have it. */
const OUR_TAINT = 'CriticalAddonsOnly=true:NoExecute'

const withoutOurTaint = (wanted: RequestedLabelsAndTaints): RequestedLabelsAndTaints => ({
  ...wanted,
  servers: { ...wanted.servers, taints: wanted.servers.taints.filter((taint) => taint !== OUR_TAINT) },
})

type SelectedNode = Pick<ClusterNode, 'name' | 'role' | 'rke2Version' | 'lacks'>

/**
 * Finds out which machines are nodes, and their roles. Machines that don't answer are looked up in the API of the others. Each machine is
 * queried once.
 * @param find the machines as they are now
 * @returns a function that throws a UserError if none of them is a node
 */
export function selectedNodes(
  context: CheckContext,
  find: () => Promise<ClusterNode[]>,
): () => Promise<ClusterNodes> {
  // Undefined for a machine that is not a node.
  const known = new Map<string, SelectedNode | undefined>()
  return async () => {
    const machines = await find()
    const isNew = ({ instanceId }: ClusterNode) => !known.has(instanceId)
    const silent = await identifyMachines(context, machines.filter(isNew), known)
    const nodes = () =>
      machines.flatMap((machine) => {
        const identity = known.get(machine.instanceId)
        return identity ? { ...machine, ...identity } : []
      })
    const servers = nodes().filter(({ role, state }) => role === 'server' && state === 'running')
    if (silent.length && servers.length) await findInCluster(context, machines.filter(isNew), servers, known)
    const found = nodes().toSorted((one, other) =>
      one.name.localeCompare(other.name, 'en', { numeric: true }),
    )
    if (found.length) return clusterNodes(found.map((node, at) => ({ ...node, index: at + 1 })))
    const why = silent[0] ?? `there is no RKE2 on ${formatNames(machines.map(({ name }) => name))}`
    throw new UserError(`none of ${pluralize(machines.length, 'selected machine')} is an RKE2 node: ${why}`, {
      code: 'no-nodes',
      hint: 'Check the selection, and that Systems Manager can run commands on these machines.',
    })
  }
}

/** Adds each machine that answers to `known`. @returns the machines without an answer, and why */
async function identifyMachines(
  context: CheckContext,
  machines: readonly ClusterNode[],
  known: Map<string, SelectedNode | undefined>,
): Promise<string[]> {
  const results = await queryNodes(context, identifyNode(), machines)
  for (const { node, answer } of answers(results)) {
    const { role, name, version, lacks } = answer
    known.set(
      node.instanceId,
      role ? { role, name: name || node.name, rke2Version: version, lacks } : undefined,
    )
    if (!role) context.log.warning(`${node.name} is skipped because RKE2 is not installed on it`)
  }
  return missingAnswers(results).map(({ name, what }) => `${name}: ${what}`)
}

/** Looks up silent machines in the API, and adds them to `known`. A stopped machine is still a node, whose loss must be found. */
async function findInCluster(
  context: CheckContext,
  silent: readonly ClusterNode[],
  servers: readonly ClusterNode[],
  known: Map<string, SelectedNode | undefined>,
): Promise<void> {
  const script = findNodes(silent.map(({ privateIp }) => privateIp))
  const rke2Version = servers[0]?.rke2Version ?? ''
  // The error is ignored, because the checks report an API that is down.
  const nodes = await queryAnyNode(context, script, servers).catch(() => undefined)
  if (!nodes) return
  for (const { instanceId, name, privateIp } of silent) {
    const node = nodes.find(({ address }) => address === privateIp)
    known.set(instanceId, node && { name: node.name, role: node.role, rke2Version })
    if (!node)
      context.log.warning(`${name} is skipped because it does not respond and no node has its address`)
  }
}

// The name is validated because it is passed on to scripts on servers.
const nodeName = z.string().regex(/^([a-z0-9][a-z0-9.-]{0,252})?$/)

const identity = z.object({
  /** Empty on a machine without RKE2. */
  role: z.enum(['server', 'agent', '']),
  /** Its node name in Kubernetes; empty if it has never joined. */
  name: nodeName,
  version: reportedVersion,
  lacks: z.enum(['etcd', 'apiserver']).optional(),
})

/** Reads the role and the node name of a machine. */
export const identifyNode = () =>
  defineScript({ name: 'identify-node', body: identifyNodeBody, answer: identity, timeoutSeconds: 30 })

const nodesFound = z.array(
  z.object({ address: z.string(), name: nodeName, role: z.enum(['server', 'agent']) }),
)

/** Finds the nodes that have these addresses. Runs on a server. */
export const findNodes = (addresses: readonly string[]) =>
  defineScript({
    name: 'find-nodes',
    body: findNodesBody,
    settings: { ADDRESSES: addresses.join(' ') },
    answer: nodesFound,
    timeoutSeconds: 40,
  })
