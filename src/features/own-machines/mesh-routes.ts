import type { Context } from '../../context/context.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { routeMesh } from './machine-scripts.ts'

/** Gives the nodes in a tailnet today's routing rules, and a route for each node that keeps its packets out of the internet. */
export async function routeTailnet({ runner, spec, nodes }: Context): Promise<void> {
  if (spec.mesh === 'none') return
  const members = allNodes(await nodes()).filter(({ mesh }) => mesh)
  const script = routeMesh(
    spec.clusterCidr,
    members.map(({ privateIp }) => privateIp),
  )
  const running = members.filter(({ state }) => state === 'running')
  answersOf(await runner.run(script, running))
}
