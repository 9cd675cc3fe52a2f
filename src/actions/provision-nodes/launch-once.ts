import type { Context } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { verificationHint } from '../../decisions/failures/account-refusals.ts'
import {
  describeTermination,
  type LaunchedMachine,
  type LaunchFailure,
  launchFailure,
  launchProgress,
  terminationHint,
} from '../../decisions/failures/launch-failure.ts'
import { clientTokenOf } from '../../platform/aws/client-token.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { instancesById, type TaggedInstance } from '../../platform/aws/instances.ts'
import { type Launch, launchInstances } from '../../platform/aws/launch-instances.ts'
import { retry } from '../../platform/aws/retry.ts'
import { onAws } from '../../runtime/advice.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'

// IAM is eventually consistent: EC2 knows a new instance profile after 5 to 10 s, rarely only after 2 minutes.
const PROFILE_SECONDS = 180
// "While normally resolved within minutes, please allow up to 4 hours" (EC2's message). A job that waits costs money too.
const VERIFICATION_SECONDS = 600
// For a day after its machine was terminated, a client token returns that machine. So this is how often a machine can be replaced in a day.
const MAX_ATTEMPTS = 100

/**
 * Launches machines, and retries as long as EC2 doesn't know all referenced resources yet, or AWS validates the account. Idempotent, also
 * for the next run after a crash.
 * @throws the error of EC2, or UserError when a referenced resource stays unknown, or the account is not validated in time
 */
export function launchOnce(context: Context, launch: Omit<Launch, 'clientToken'>): Promise<TaggedInstance[]> {
  const failsAs = (kind: LaunchFailure) => (error: unknown) =>
    launchFailure(awsCode(error), messageOf(error)) === kind
  // `what` is the same for all launches, so that the wait is logged once.
  const untilKnown = {
    ...context,
    ...currentCloud().slowPolling,
    what: 'launch',
    withinSeconds: PROFILE_SECONDS,
    next: `Check that the instance profile ${launch.instanceProfile} exists and has a role.`,
  }
  const untilVerified = {
    ...context,
    ...currentCloud().slowPolling,
    what: 'AWS to validate this account',
    withinSeconds: VERIFICATION_SECONDS,
    next: verificationHint(),
  }
  const describePending = () =>
    `the account can’t launch machines in ${context.aws.region} yet, which usually takes minutes (PendingVerification)`
  const launchWhenVerified = () =>
    retry(untilVerified, failsAs('being verified'), () => launchWithToken(context, launch), describePending)
  return retry(
    untilKnown,
    failsAs('not yet known'),
    launchWhenVerified,
    (error) => `EC2 does not recognize all referenced resources yet (${awsCode(error)})`,
  )
}

/** Launches with a client token that only depends on the launch, so a lost response causes no second machine. A terminated machine needs the next token. */
async function launchWithToken(
  { aws: { ec2 }, signal }: Context,
  launch: Omit<Launch, 'clientToken'>,
): Promise<TaggedInstance[]> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const clientToken = clientTokenOf([launch, attempt])
    const launched = await launchInstances(ec2, { ...launch, clientToken }, signal).catch(
      (error: unknown) => {
        if (awsCode(error) === 'IdempotentInstanceTerminated') return []
        throw error
      },
    )
    if (launched.some((instance) => !['shutting-down', 'terminated'].includes(instance.state)))
      return launched
  }
  throw new UserError(`EC2 keeps returning terminated machines for ${launch.tags['Name']}`, {
    code: 'replaced-too-often',
    hint: 'The machine was replaced too often today. Find out what terminates it. You can use another instance type immediately, or the same type after a day.',
  })
}

/**
 * Waits until the machines that this run has launched have started. EC2 accepts some launches that then fail: such a machine
 * is terminated within seconds, and EC2 shows the reason for an hour only.
 * @throws UserError as soon as a machine is terminated
 */
export async function awaitStarted(context: Context, launched: readonly string[]): Promise<void> {
  const { aws } = context
  let pending = launched
  await awaitWithinTimeout(context, {
    ...currentCloud().slowPolling,
    what: 'the machines to start',
    next: onAws(`Check the instances in the EC2 console, then run ${thisStep()} again.`),
    probe: async () => {
      const shown = await instancesById(aws.ec2, pending)
      const named = shown.map((one) => ({ ...one, name: one.node?.name ?? one.tags['Name'] ?? '' }))
      const { terminated, starting } = launchProgress(pending, named)
      if (terminated.length) throw launchError(terminated)
      pending = starting
      return pending.length ? { notYet: listNames(pending, 4) } : { done: undefined }
    },
  })
}

function launchError(terminated: readonly LaunchedMachine[]): UserError {
  const hints = terminated.map(({ reason }) => terminationHint(reason?.code ?? '', reason?.message ?? ''))
  return new UserError(terminated.map(describeTermination).join('\n'), {
    code: 'machine-terminated',
    hint: [...new Set(hints)].join(' '),
  })
}
