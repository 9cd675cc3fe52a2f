import { ec2, OURS, on, type Permission } from '../../decisions/permissions/permission.ts'
import { ANY_KEY, VIA_S3 } from '../../decisions/permissions/snapshot-policy.ts'
import { BACKUP_KEY } from '../../decisions/state/names.ts'

const backup = ['backup'] as const
const KEY = `ssm:*:*:parameter${BACKUP_KEY}`

export const backups: readonly Permission[] = [
  ...on(KEY, backup, 'read the key of backups', ['ssm:GetParameter']),
  ...on(KEY, backup, 'create the key of backups with your tags', ['ssm:AddTagsToResource']),
  ...on(KEY, backup, 'create the key of backups, but never replace it', ['ssm:PutParameter'], {
    StringNotEquals: { 'ssm:Overwrite': 'true' },
  }),
  ...on('s3:::BUCKET', backup, 'check the bucket, and list the backups', ['s3:ListBucket']),
  ...on('s3:::BUCKET/*', backup, 'check a snapshot, and let the server download it', ['s3:GetObject']),
  ...on(ANY_KEY, backup, 'read snapshots in a bucket with its own KMS key', ['kms:Decrypt'], VIA_S3),
  ...on(ec2('vpc'), backup, 'let an isolated cluster find its endpoints', ['ec2:ModifyVpcAttribute'], OURS),
  ...on(
    ec2('security-group'),
    backup,
    'block an isolated cluster’s outbound traffic',
    ['ec2:AuthorizeSecurityGroupEgress', 'ec2:RevokeSecurityGroupEgress'],
    OURS,
  ),
]
