/** The IAM entity whose policies apply to a caller: for a session that is its role. */
export interface PolicySource {
  /** For a role without its path, since the ARN of a session does not include it. */
  readonly arn: string
  /** Name of the role. */
  readonly role?: string
}

/** The user or role whose policies apply to a caller; undefined for the root user. */
export function policySource(callerArn: string): PolicySource | undefined {
  const session = /^(arn:[\w-]+):sts::(\d+):assumed-role\/([^/]+)\//.exec(callerArn)
  const [, partition, account, role] = session ?? []
  if (role) return { arn: `${partition}:iam::${account}:role/${role}`, role }
  return /:(user|role)\//.test(callerArn) ? { arn: callerArn } : undefined
}
