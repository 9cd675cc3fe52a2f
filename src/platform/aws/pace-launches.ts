import type { EC2Client } from '@aws-sdk/client-ec2'
import { type CallPace, nextCall } from '../../decisions/machines/launch-pace.ts'
import type { Clock } from '../../runtime/clock.ts'

const signals = new WeakMap<object, AbortSignal>()

/** Lets a signal end the wait of a launch for its turn. A call that is under way is not aborted, because its machines would be unknown. */
export function cancellable<Input extends object>(input: Input, signal: AbortSignal | undefined): Input {
  if (signal) signals.set(input, signal)
  return input
}

/** Delays each RunInstances of a client to stay below EC2's rate limit, for which dry runs and retries count too. */
export function paceLaunches({ middlewareStack }: EC2Client, clock: Clock): void {
  let pace: CallPace | undefined
  middlewareStack.add(
    (next, { commandName }) =>
      async (call) => {
        if (commandName !== 'RunInstancesCommand') return next(call)
        const turn = nextCall(pace, clock.now() / 1000)
        pace = turn.pace
        const signal = signals.get(call.input)
        if (turn.wait) await clock.sleep(turn.wait * 1000, signal)
        signal?.throwIfAborted()
        return next(call)
      },
    // Inside the SDK's retries.
    { step: 'finalizeRequest', priority: 'low', name: 'paceLaunches' },
  )
}
