import type { World } from '../world/world.ts'

/** Keys that a resource doesn't have are ignored. @param spell makes keys comparable, in a service that ignores their case */
export function removeTags(
  world: World,
  resource: string,
  keys: readonly string[] = [],
  spell = (key: string) => key,
): void {
  const removed = keys.map(spell)
  const kept = Object.entries(world.tags.get(resource) ?? {}).filter(([key]) => !removed.includes(spell(key)))
  if (kept.length) world.tags.set(resource, Object.fromEntries(kept))
  else world.tags.delete(resource)
}

/** IAM ignores the case of keys. */
export const removeIamTags = (world: World, arn: string, keys: readonly string[] | undefined): void =>
  removeTags(world, arn, keys, (key) => key.toLowerCase())
