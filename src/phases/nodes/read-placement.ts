import { randomUUID } from 'node:crypto'
import type { Context } from '../../context/context.ts'
import { type Placement, placementSchema } from '../../decisions/placement/placement.ts'
import { readFileParts } from '../../platform/nodes/file-parts.ts'
import type { NodeAddress } from '../../platform/nodes/node-runner.ts'
import { parseNodeJson, unpack } from '../../platform/nodes/node-text.ts'
import { placementPart } from '../../platform/nodes/placement-scripts.ts'
import { messageOf } from '../../runtime/errors.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'

export type Reader = Pick<Context, 'runner' | 'clock' | 'log' | 'signal'>

/** Asks the API of the server `seed` once. @param withPods false for nodes and volumes only */
export async function probePlacement(
  { runner }: Reader,
  seed: NodeAddress,
  withPods = true,
): Promise<Probe<Placement>> {
  const id = randomUUID()
  const [file] = await readFileParts(
    (part, nodes) => runner.run(placementPart({ id, part, withPods }), nodes),
    [seed],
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
 * @param seed a server whose API is ready
 * @throws UserError if its API does not answer for a minute
 */
export const readPlacement = (context: Reader, seed: NodeAddress): Promise<Placement> =>
  waitFor({
    ...context,
    what: 'the list of pods and volumes',
    withinSeconds: READ_SECONDS,
    next: `Check the API server of ${seed.name}: journalctl -u rke2-server.`,
    probe: () => probePlacement(context, seed),
  })
