// Advice for AWS misleads in a job with `cloud: local`: there is no account, no sweep, and no instance type to choose.
// This only selects words. It is apart from Cloud in src/platform/aws, because a step can fail before it has a cloud.

let isLocal = false
let isStep = false

/** From now on messages give advice for the job's local cloud, or with `false` for AWS. A command that runs in the job keeps its usual output. */
export function useLocalAdvice(next: boolean, { isCommand = false } = {}): void {
  isLocal = next
  isStep = !isCommand
}

/** Whether the log leaves out what is routine, as in the steps of a job with `cloud: local`. */
export const isLogBrief = (): boolean => isLocal && isStep

/** The advice for the cloud that this step uses. */
export const advice = ({ aws, local }: { aws: string; local: string }): string => (isLocal ? local : aws)

/** Advice that only AWS's users can follow. Users of the local cloud get a pointer to its logs instead. */
export const onAws = (aws: string): string =>
  advice({
    aws,
    local:
      'The nodes are sandboxes on this runner. See the post step, which prints the local cloud’s log, the kernel’s log, and the free memory and disk.',
  })
