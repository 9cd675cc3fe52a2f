// Advice for AWS misleads in a job with `cloud: local`: there is no account, no sweep, and no instance type to choose.
// So does advice for EC2 on the user's own machines.
// This only selects words. It is apart from Cloud in src/platform/aws, because a step can fail before it has a cloud.

let isLocal = false
let isStep = false
let site: Site = 'aws'

/** Where a cluster's machines are: in EC2, with the user, or with the user and in a tailnet. */
type Site = 'aws' | 'own' | 'edge'

/** From now on messages give advice for the job's local cloud, or with `false` for AWS. A command that runs in the job keeps its usual output. */
export function useLocalAdvice(next: boolean, { isCommand = false } = {}): void {
  isLocal = next
  isStep = !isCommand
  site = 'aws'
}

/** From now on messages give advice for machines at this site. */
export function useSiteAdvice(next: Site): void {
  site = next
}

/** Whether the log leaves out what is routine, as in the steps of a job with `cloud: local`. */
export const isLogBrief = (): boolean => isLocal && isStep

interface Advice {
  readonly aws: string
  readonly local: string
  /** For the user's own machines, if `aws` doesn't apply to them. */
  readonly own?: string
  /** For those in a tailnet, if `own` doesn't. */
  readonly edge?: string
}

/** The advice for the cloud and the machines that this step uses. */
export const advice = ({ aws, local, own = aws, edge = own }: Advice): string =>
  isLocal ? local : { aws, own, edge }[site]

const SEE_POST_STEP =
  'The nodes are sandboxes on this runner. See the post step, which prints the local cloud’s log, the kernel’s log, and the free memory and disk.'

/** Advice that only AWS's users can follow. Users of the local cloud get a pointer to its logs instead. */
export const onAws = (aws: string, own = aws): string => advice({ aws, own, local: SEE_POST_STEP })

/** A remark that is only true of machines in EC2. */
export const onlyInEc2 = (aws: string): string => advice({ aws, own: '', local: '' })

const AWS_COMMAND = /\baws (account|ec2|ecr|elb|elbv2|iam|kms|s3|s3api|ssm|sts) [a-z]/

/** The start of a sentence or a line. The indented lines after a colon stay with it. */
const PART = /(?<=\.)(?= [A-Z])|(?<!:(?:\n {2}.*)*)(?=\n)/

/** On the runner, leaves out the sentences and lines with a command of the AWS CLI, which would go to the real AWS. */
export function withoutAwsCommands(text: string): string {
  if (!isLocal || !AWS_COMMAND.test(text)) return text
  const kept = text.split(PART).filter((part) => !AWS_COMMAND.test(part))
  return kept.join('').trim() || SEE_POST_STEP
}
