import type { Call } from '../../wire/service.ts'
import type { World } from '../../world/world.ts'

/** How long policies ignore the tags of a new resource. An estimate, because AWS publishes no figure. */
const COUNTING_SECONDS = 5

export interface NewTags {
  /** Runs a call and records which tagged resources it creates. */
  record<T>(call: Call, work: () => Promise<T>): Promise<T>
  /** The state for evaluating policies, in which new resources have no tags yet. */
  policyView(): World
}

export function createNewTags(world: World): NewTags {
  /** Time of creation by resource id. */
  const taggedAt = new Map<string, number>()
  return {
    async record({ operation }, work) {
      if (!/^(Create|Run)/.test(operation)) return work()
      const before = new Set(world.tags.keys())
      try {
        return await work()
      } finally {
        for (const id of world.tags.keys()) if (!before.has(id)) taggedAt.set(id, world.clock.now())
      }
    },
    policyView() {
      const countFrom = world.clock.now() - (COUNTING_SECONDS * 1000) / world.speed
      for (const [id, at] of taggedAt) if (at <= countFrom) taggedAt.delete(id)
      if (!taggedAt.size) return world
      return { ...world, tags: new Map([...world.tags].filter(([id]) => !taggedAt.has(id))) }
    },
  }
}
