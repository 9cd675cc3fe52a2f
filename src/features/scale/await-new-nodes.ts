import type { Context } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { allNodes, type ClusterNode, nodeNamesOf } from '../../decisions/state/nodes.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { isStarting, nodeNamed } from '../drain/placement.ts'
import { probePlacement } from '../drain/read-placement.ts'

/** An agent that has joined takes pods only when Cilium runs there. */
export async function awaitNewNodes(context: Context, isNew: (node: ClusterNode) => boolean): Promise<void> {
  const machines = await context.nodes()
  const added = nodeNamesOf(allNodes(machines).filter(isNew))
  if (!added.length) return
  const readyServer = await findReadyServer(context, machines.servers)
  await awaitWithinTimeout(context, {
    what: 'the new nodes to accept pods',
    next: `Run ${step('verify-ha')} to find out why, then run ${thisStep()} again.`,
    probe: async (_, own) => {
      const read = await probePlacement(own, readyServer, false)
      const starting = 'done' in read ? added.filter((name) => isStarting(nodeNamed(read.done, name))) : []
      return starting.length ? { notYet: formatNames(starting) } : read
    },
  })
}
