import { createAccountBuckets } from '../local-cloud/src/simulated-aws/services/throttling/account-buckets.ts'
import { tokenDemands } from '../local-cloud/src/simulated-aws/services/throttling/token-demands.ts'
import type { Handlers } from '../local-cloud/src/simulated-aws/wire/service.ts'
import { type Around, aroundHandlers } from '../test/simulator/account/wrap-handlers.ts'

/**
 * Compares the rate of calls with AWS's token buckets. Waits are shorter here than on AWS and calls closer together, so this is the
 * harder test.
 */
export function createBucketWatch() {
  const buckets = createAccountBuckets()
  const above: string[] = []
  const around: Around = async (call, input, work) => {
    const demands = tokenDemands(call, input)
    const short = buckets.take(demands, performance.now() / 1000)
    if (short) above.push(short.name)
    try {
      return await work()
    } catch (error) {
      if (!short) buckets.refund(demands)
      throw error
    }
  }
  return {
    watch: (_: unknown, handlers: Handlers) => aroundHandlers(handlers, around),
    /** The bucket of each call that AWS would have throttled. */
    above: (): readonly string[] => above,
  }
}
