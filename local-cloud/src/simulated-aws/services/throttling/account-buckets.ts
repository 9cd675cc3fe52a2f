import { type Level, levelAt } from '../../world/token-bucket.ts'
import type { TokenDemand } from './token-demands.ts'

/** The token buckets of an account in one region. */
export interface AccountBuckets {
  /**
   * Takes all tokens for a call, or none.
   * @param at time in seconds, which must not decrease
   * @returns the demand that exceeds its bucket, or undefined
   */
  take(demands: readonly TokenDemand[], at: number): TokenDemand | undefined
  /** Returns the tokens for resources of a call that failed. */
  refund(demands: readonly TokenDemand[]): void
}

export function createAccountBuckets(): AccountBuckets {
  const levels = new Map<string, Level>()
  return {
    take(demands, at) {
      const held = demands.map((demand) => ({
        demand,
        level: levelAt(demand.bucket, levels.get(demand.name), at),
      }))
      const short = held.find(({ demand, level }) => level.tokens < demand.tokens)
      if (short) return short.demand
      for (const { demand, level } of held)
        levels.set(demand.name, { ...level, tokens: level.tokens - demand.tokens })
      return undefined
    },
    refund(demands) {
      for (const { name, bucket, tokens, ofResources } of demands) {
        const level = ofResources && levels.get(name)
        if (level) levels.set(name, { ...level, tokens: Math.min(bucket.capacity, level.tokens + tokens) })
      }
    },
  }
}
