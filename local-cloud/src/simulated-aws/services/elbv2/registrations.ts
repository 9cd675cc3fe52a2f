import { type Target, type TargetGroup, UNCHECKED } from '../../world/target-group.ts'
import type { World } from '../../world/world.ts'

/** Changes a target of a group. `change` returns undefined to remove it. */
export function changeTarget(
  world: World,
  groupArn: string,
  key: string,
  change: (target: Target) => Target | undefined,
): void {
  const group = world.targetGroups.get(groupArn)
  const target = group?.targets.get(key)
  if (!group || !target) return
  const targets = new Map(group.targets)
  const changed = change(target)
  if (changed) targets.set(key, changed)
  else targets.delete(key)
  world.targetGroups.set(groupArn, { ...group, targets })
}

/** Starts the registration of a group's targets when the group gets a load balancer. */
export function restartRegistrations(world: World, groupArn: string): void {
  const keys: TargetGroup['targets'] = world.targetGroups.get(groupArn)?.targets ?? new Map()
  for (const key of keys.keys())
    changeTarget(world, groupArn, key, (target) => ({
      ...target,
      registeredAt: world.clock.now(),
      check: UNCHECKED,
    }))
}
