import * as z from 'zod'
import type { Context } from '../context/context.ts'
import { giveUpAdvice } from '../decisions/failures/last-resort.ts'
import { names } from '../decisions/state/names.ts'
import type { ClusterNode } from '../decisions/state/nodes.ts'
import { timeTag } from '../decisions/state/tags.ts'
import { readParts } from '../platform/aws/parameter-parts.ts'
import { UserError } from '../runtime/errors.ts'
import { thisStep } from '../runtime/next-step.ts'
import { parseJson } from '../runtime/parse-json.ts'
import { shellWord } from '../runtime/quote.ts'

// A boot, and the command that moves the timer.
const BOOT_MS = 300_000

const delayedTimers = z.object({ format: z.literal(1), timerWaits: z.literal(true) })

/** A save gives the timers of its machines the delay, and notes that in its layout. */
async function hasDelayedTimers({ ssm }: Context['aws'], save: string): Promise<boolean> {
  const layout = await readParts(ssm, names.saved(save, 'layout'))
  return delayedTimers.safeParse(parseJson(layout ?? '')).success
}

/** @throws UserError for a stopped machine of release 2e1b13ca or earlier that its timer would terminate as soon as it is started */
export async function assertTimersWait(
  { aws, clock }: Context,
  nodes: readonly ClusterNode[],
): Promise<void> {
  for (const { name, instanceId, state, expiresAt, timerWaits, saving } of nodes) {
    if (timerWaits || !state.startsWith('stop') || !(expiresAt < clock.now() + BOOT_MS)) continue
    if (saving && (await hasDelayedTimers(aws, saving))) continue
    throw new UserError(
      `${name} was not started, because its shutdown timer is set to ${timeTag(expiresAt)}. Starting it would delete the machine and its disk`,
      {
        code: 'timer-expired',
        hint: `The machine was launched by an earlier release, whose timers can’t be changed while a machine is off. Keep its disk as an image: aws ec2 create-image --instance-id ${instanceId} --name ${shellWord(name)}. ${giveUpAdvice([{ instanceId, name }])} Then run ${thisStep()} again.`,
      },
    )
  }
}
