import { serveS3 } from '../../local-cloud/src/simulated-aws/services/s3/serve-s3.ts'
import type { AwsFault, Handlers } from '../../local-cloud/src/simulated-aws/wire/service.ts'
import { listExistingResources } from '../../local-cloud/src/simulated-aws/world/existing-resources.ts'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { startWireServer } from '../../local-cloud/test/simulated-aws/wire/wire-server.ts'
import { systemClock } from '../../src/runtime/clock.ts'
import { type Account, type AccountOptions, openAccount } from './account/open-account.ts'
import { aroundHandlers, wrapHandlers } from './account/wrap-handlers.ts'
import { whileAnswering } from './process/pending-work.ts'

/** Changes or watches the calls that clients make. */
export type Watch = (world: World, handlers: Handlers) => Handlers

/** An account in real time, for real processes. */
export const startFakeCloud = (watch?: Watch, options?: AccountOptions) =>
  serveAccount(openAccount(systemClock, options), watch)

/** Serves an account on a port of this machine. `calls` counts by operation. */
export async function serveAccount(account: Account, watch: Watch = (_, handlers) => handlers) {
  const { world, authority } = account
  const calls = new Map<string, number>()
  const refusals = new Map<string, () => AwsFault>()
  const served = wrapHandlers(watch(world, account.handlers), (_, { operation }) => {
    calls.set(operation, (calls.get(operation) ?? 0) + 1)
    const fault = refusals.get(operation)
    if (fault) throw fault()
  })
  const overHttp = aroundHandlers(served, (_call, _input, work) => whileAnswering(work))
  const server = await startWireServer(overHttp, { authority }, (wire) => serveS3(world, wire))
  return {
    ...account,
    ...world.userKey,
    served,
    calls,
    endpoint: server.endpoint,
    inputs: {
      'rke2-version': 'v1.35.4+rke2r1',
      'artifact-url': 'http://mirror.example/rke2',
      checks: 'zones,connectivity',
    },
    /** From now on this operation fails. */
    failCall: (operation: string, fault: () => AwsFault) => refusals.set(operation, fault),
    listResources: async () => listExistingResources(world),
    async stop() {
      account.close()
      await server.close()
    },
  }
}
