import { nodePolicy } from '../permissions/node-policy.ts'
import type { Condition } from '../permissions/permission.ts'
import { inOurSpelling } from './limits.ts'

// The denials list only these actions. With all actions, the simulator would report every denial by the boundary as unclear.
const SET_TAGS = ['ec2:CreateVolume', 'ec2:CreateTags', 'ssm:PutParameter', 'ssm:AddTagsToResource']

interface Scope {
  /** A pattern of cluster names. */
  readonly clusters: string
  readonly account: string
  /** A pattern of the buckets for backups; without it nodes reach none. */
  readonly bucket?: string
  /** A pattern of the parameters that `tailscale-key` may name. */
  readonly tailscaleKey?: string
  /** More statements that deny. */
  readonly limits?: readonly object[]
}

/**
 * A permissions boundary: the policy of a server, which includes that of an agent, with patterns in the place of names. It lacks what
 * `cloud-provider: aws` needs, because that depends on a tag key with the cluster's name, where IAM supports no wildcard.
 */
export function boundaryPolicy({ clusters, account, bucket, tailscaleKey, limits = [] }: Scope) {
  const policy = nodePolicy(
    { cluster: clusters, region: '*', account, partition: '*' },
    {
      storage: 'ebs',
      rke2Config: { 'image-credential-provider-config': 'any', ...(bucket && { 'etcd-s3-bucket': bucket }) },
      kmsKey: '*',
      tailscaleKey,
    },
  )
  const { Statement } = JSON.parse(policy) as { Statement: { Condition?: Condition }[] }
  return {
    Version: '2012-10-17',
    Statement: [
      ...Statement.map((one) => (one.Condition ? { ...one, Condition: withPatterns(one.Condition) } : one)),
      ...inOurSpelling(SET_TAGS),
      ...limits,
    ],
  }
}

/** StringEquals would take the * of a pattern literally. */
function withPatterns({ StringEquals, ...rest }: Condition): Condition {
  return StringEquals ? { ...rest, StringLike: { ...rest['StringLike'], ...StringEquals } } : rest
}
