import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { allNodes, type ClusterNode } from '../../decisions/state/nodes.ts'
import { UserError } from '../../runtime/errors.ts'
import { formatNames, listNames } from '../../runtime/name-ranges.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { isActive } from '../diagnosis/look-up.ts'
import type { Drill } from './drill.ts'
import { readPods } from './find-application.ts'

/**
 * The name of the node that the input `victim` stands for.
 * @throws UserError if there is no such node or pod, or none of these drills can power it off
 */
export async function findVictim(
  context: CheckContext,
  victim: string,
  drills: readonly Drill[],
): Promise<string> {
  const nodes = await context.nodes()
  const all = allNodes(nodes)
  const node =
    all.find(({ name }) => name === victim || name === `${context.cluster}-${victim}`) ??
    (await findNodeWithPod(context, victim, all))
  if (drills.some((drill) => drill.candidates?.(nodes).some(({ name }) => name === node.name)))
    return node.name
  throw new UserError(`victim: none of the selected drills can power off the ${node.role} ${node.name}`, {
    code: 'victim-out-of-reach',
    hint: `Nothing was broken. Check that it is running, and set ${settingOf('drills', node.role === 'server' ? 'lose-one-server' : 'lose-agent')}.`,
  })
}

async function findNodeWithPod(
  context: CheckContext,
  victim: string,
  nodes: readonly ClusterNode[],
): Promise<ClusterNode> {
  const { pods } = await readPods(context, (await context.nodes()).servers)
  const matches = pods
    .filter(isActive)
    .flatMap(({ namespace, replicas }) =>
      replicas.map((pod) => ({ ...pod, path: `${namespace}/${pod.name}` })),
    )
    .filter(({ name, path }) => [name, path, `pod/${name}`].includes(victim))
  if (matches.length > 1)
    throw new UserError(`victim: several pods are called ${victim}`, {
      code: 'victim-ambiguous',
      hint: `Nothing was broken. Choose one of ${listNames(matches.map(({ path }) => path))}.`,
    })
  const node = nodes.find(({ name }) => name === matches[0]?.node)
  if (node) return node
  throw new UserError(`victim: no node or running pod is called ${victim}`, {
    code: 'victim-not-found',
    hint: `Nothing was broken. Name a pod as NAMESPACE/NAME, or one of ${formatNames(nodes.map(({ name }) => name))}.`,
  })
}
