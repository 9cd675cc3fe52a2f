import { randomUUID } from 'node:crypto'
import type { Context } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { readFileParts } from '../../platform/nodes/file-parts.ts'
import type { NodeAddress } from '../../platform/nodes/node-runner.ts'
import { parseNodeJson, unpack } from '../../platform/nodes/node-text.ts'
import { steadyNow } from '../../runtime/clock.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { shorten } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'
import { placementPart } from './drain-scripts.ts'
import { type Placement, placementSchema } from './placement.ts'
import { missingWorkloads, type ReadyWorkloads, readyWorkloads, watchWorkloads } from './ready-workloads.ts'

export type Reader = Pick<Context, 'runner' | 'clock' | 'log' | 'signal'>

/** Asks the API of the server `readyServer` once. @param withPods false for nodes and volumes only */
export async function probePlacement(
  { runner }: Reader,
  readyServer: NodeAddress,
  withPods = true,
): Promise<Probe<Placement>> {
  const id = randomUUID()
  const [file] = await readFileParts(
    (part, nodes) => runner.run(placementPart({ id, part, withPods }), nodes),
    [readyServer],
  )
  if (!file || file.fault) return { notYet: file?.fault ?? 'no answer' }
  try {
    return { done: placementSchema.parse(parseNodeJson(unpack(file.packed, 128).toString())) }
  } catch (error) {
    // A first part that was delivered twice has replaced the file between two parts.
    return { notYet: `a readable response: ${messageOf(error).slice(0, 200)}` }
  }
}

// Longer than an election in etcd.
const READ_SECONDS = 60

/**
 * Where the pods and volumes are now.
 * @param readyServer a server whose API is ready
 * @throws UserError if its API does not answer for a minute
 */
export const readPlacement = (context: Reader, readyServer: NodeAddress): Promise<Placement> =>
  waitFor({
    ...context,
    what: 'the list of pods and volumes',
    withinSeconds: READ_SECONDS,
    next: `Check the API server of ${readyServer.name}: journalctl -u rke2-server.`,
    probe: () => probePlacement(context, readyServer),
  })

/** The workloads that are ready now, for `awaitWorkloads`. @param readyServer a server whose API is ready */
export const readWorkloads = async (context: Context, readyServer: ClusterNode): Promise<ReadyWorkloads> =>
  readyWorkloads(await readPlacement(context, readyServer))

/**
 * Waits until the workloads that were ready before are ready again.
 * @param after what has happened since, as a noun phrase: "the restart of a-agent-1"
 * @param advice a sentence that is added to the hint
 * @throws UserError with their names after `timeout`, or sooner if all of them keep failing
 */
export function awaitWorkloads(
  context: Context,
  before: ReadyWorkloads,
  { readyServer, after, advice = '' }: { readyServer: ClusterNode; after: string; advice?: string },
): Promise<Placement> {
  const isStuck = watchWorkloads(before)
  const notReady = (message: string) =>
    new UserError(message, {
      code: 'workloads-not-ready',
      hint: `kubectl describe pod shows why a pod is not ready. Fix these workloads, then run ${thisStep()} again.${advice && ` ${advice}`}`,
    })
  return awaitWithinTimeout(context, {
    what: `the workloads that were ready before ${after}`,
    probe: async (_, own) => {
      const read = await probePlacement(own, readyServer)
      if (!('done' in read)) return read
      const missing = shorten(missingWorkloads(before, read.done), 10)
      if (isStuck(read.done, steadyNow(context.clock)))
        throw notReady(`workloads keep failing after ${after}: ${missing}`)
      return missing ? { notYet: missing } : read
    },
    timeoutError: (missing) =>
      notReady(`workloads are still not ready ${context.spec.timeout} s after ${after}: ${missing}`),
  })
}
