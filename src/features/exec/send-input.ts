import type { ClusterRef, Context } from '../../context/context.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import type { NodeAddress } from '../../platform/nodes/node-runner.ts'
import { runForEach, runTogether } from '../../platform/nodes/run-together.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { batches } from '../../runtime/batches.ts'
import { joinInput, splitInput, writeInputPart } from './input-scripts.ts'

/** The stdin of a command: complete before its start, or only `later`, if ever. */
export type Input = { readonly bytes: Buffer } | { readonly later: Promise<Buffer> }

type Sender = Pick<Context<ClusterRef>, 'runner' | 'signal'>

// The SSM agent runs up to five commands at once, and one waits for the user's command.
const AT_ONCE = 4
const SILENCE_SECONDS = 30

/**
 * Gives the command `id` its input on each node. That takes only Run Command, so it works with every role and on own machines.
 * @throws UserError unless all nodes have all of it
 */
export async function sendInput(
  context: Sender,
  id: string,
  bytes: Buffer,
  nodes: readonly NodeAddress[],
): Promise<void> {
  const parts = splitInput(bytes)
  for (const batch of batches([...parts.entries()], AT_ONCE))
    await runForEach(context, batch, async ({ runner }, [index, part]) =>
      answersOf(await runner.run(writeInputPart(id, index, part), nodes)),
    )
  answersOf(await context.runner.run(joinInput(id, parts.length), nodes))
}

/** Sends input to a command that is already running. Gives up when `ended` is aborted. */
export async function sendLateInput(
  context: Context<ClusterRef>,
  id: string,
  later: Promise<Buffer>,
  nodes: readonly NodeAddress[],
  ended: AbortSignal,
): Promise<void> {
  const signal = anySignal(context.signal, ended)
  const pause = (seconds: number) => context.clock.sleep(seconds * 1000, signal)
  try {
    let bytes = await Promise.race([later, pause(SILENCE_SECONDS)])
    if (!bytes)
      context.log.warning(
        'stdin is still open, and the command gets its input only when that ends. If it needs none, add </dev/null',
      )
    while (!bytes) bytes = await Promise.race([later, pause(SILENCE_SECONDS)])
    const whole = bytes
    await runTogether({ ...context, signal }, [(own) => sendInput(own, id, whole, nodes)])
  } catch (error) {
    if (!ended.aborted) throw error
  }
}
