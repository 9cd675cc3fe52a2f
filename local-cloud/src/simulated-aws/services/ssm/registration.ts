import { reachesSystemsManager } from '../../world/egress.ts'
import { isAlive } from '../../world/instance.ts'
import { imageById, type World } from '../../world/world.ts'

/**
 * Whether a node is registered with Systems Manager and can get commands. Slow and impaired instances report, but are not
 * registered yet. Neither are instances whose image has no agent, which is simulated, as every machine has one here, or whose network has no route to the
 * services.
 * A stopped node still accepts commands, which time out.
 */
export function isRegistered(world: World, nodeId: string): boolean {
  if (!world.nodes.has(nodeId)) return false
  const instance = world.instances.get(nodeId)
  if (!instance) return world.registrations.has(nodeId)
  if (imageById(world, instance.imageId)?.hasAgent === false) return false
  if (!isAlive(instance) || instance.impaired || instance.registersAfter > world.clock.now()) return false
  return reachesSystemsManager(world, instance) || Boolean(world.nodes.get(nodeId)?.isBehindProxy)
}
