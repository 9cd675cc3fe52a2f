import * as z from 'zod'
import type { ResolvedContext } from '../../context/context.ts'
import { configText } from '../../decisions/node-config/rke2-config.ts'
import { allNodes, type ClusterNode, type ClusterNodes, nodeNamesOf } from '../../decisions/state/nodes.ts'
import { runOnServer } from '../../phases/nodes/nodes-by-name.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { defineScript, pythonProgram } from '../../platform/nodes/define-script.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { batches } from '../../runtime/batches.ts'
import { groupBy } from '../../runtime/group-by.ts'
import { listNodes } from '../../runtime/name-ranges.ts'
import { readApplied } from '../../settings/stored/applied-record.ts'
import { listOfNode, listsOf } from '../../settings/stored/former-items.ts'
import type { LabelsAndTaints } from '../../settings/values/labels-and-taints.ts'
import editConfigBody from './scripts/edit-config.sh'
import relabelNodesBody from './scripts/relabel-nodes.py'

const KEYS = { labels: 'node-label', taints: 'node-taint' } as const
type ListKind = keyof typeof KEYS

/** New labels or taints for the nodes of one pool. The lists of a kind that doesn't change are empty. */
export interface Relabeling {
  readonly nodes: readonly ClusterNode[]
  readonly kinds: readonly ListKind[]
  readonly wanted: LabelsAndTaints
  readonly former: LabelsAndTaints
}

export function planRelabeling({ changes, spec }: ResolvedContext, machines: ClusterNodes): Relabeling[] {
  const { former = {} } = readApplied(changes.after)
  const wanted = listsOf(spec)
  const pools = groupBy(allNodes(machines), (node) => listOfNode(node, 'labels'))
  return [...pools.values()].flatMap((nodes) => {
    const [node] = nodes
    if (!node) return []
    const kinds = (['labels', 'taints'] as const).filter((kind) => listOfNode(node, kind) in former)
    const itemsIn = (lists: typeof wanted) => {
      const items = (kind: ListKind) => (kinds.includes(kind) && lists[listOfNode(node, kind)]) || []
      return { labels: items('labels'), taints: items('taints') }
    }
    return kinds.length ? { nodes, kinds, wanted: itemsIn(wanted), former: itemsIn(former) } : []
  })
}

export const describeRelabeling = ({ nodes, kinds }: Relabeling): string =>
  `update the ${kinds.join(' and ')} of ${listNodes(nodes)}, without a restart`

const editConfig = ({ kinds, wanted }: Relabeling) =>
  defineScript({
    name: 'edit-config',
    body: editConfigBody,
    settings: {
      KEYS: kinds.map((kind) => KEYS[kind]).join(' '),
      CONFIG: configText(
        Object.fromEntries(
          kinds.filter((kind) => wanted[kind].length).map((kind) => [KEYS[kind], wanted[kind]]),
        ),
      ),
    },
    answer: z.object({}),
  })

const relabelNodes = ({ nodes, wanted, former }: Relabeling) =>
  defineScript({
    name: 'relabel-nodes',
    body: pythonProgram(relabelNodesBody),
    settings: {
      NAMES: nodeNamesOf(nodes).join(' '),
      WANTED: JSON.stringify(wanted),
      FORMER: JSON.stringify(former),
    },
    answer: z.object({ missing: z.string() }),
  })

// Each Node takes two calls of kubectl, and a script has two minutes.
const NODES_AT_ONCE = 50

/** Changes config.yaml too, because RKE2 sets the labels in it again at each start (k3s, pkg/agent/run.go, updateMutableLabels). */
export async function relabel(context: ResolvedContext, change: Relabeling): Promise<void> {
  answersOf(await context.runner.run(editConfig(change), change.nodes))
  const readyServer = await findReadyServer(context, (await context.nodes()).servers)
  const kinds = change.kinds.join(' and ')
  for (const nodes of batches(change.nodes, NODES_AT_ONCE)) {
    const what = `the new ${kinds} of ${listNodes(nodes)}`
    await runOnServer(context, () => relabelNodes({ ...change, nodes }), { what, readyServer })
  }
  context.log.info(`${listNodes(change.nodes)}: the ${kinds} are updated`)
}
