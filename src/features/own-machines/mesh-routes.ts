import type { Context } from '../../context/context.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { routeMesh } from './machine-scripts.ts'

/** Gives nodes in a tailnet the routing rules, which they lack if 6f61df20 or an earlier release joined them. */
export async function routeTailnet({ runner, spec, nodes }: Context): Promise<void> {
  if (spec.mesh === 'none') return
  const members = allNodes(await nodes()).filter(({ mesh, state }) => mesh && state === 'running')
  answersOf(await runner.run(routeMesh(spec.clusterCidr), members))
}
