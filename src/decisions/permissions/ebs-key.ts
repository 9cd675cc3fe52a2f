import type { IamCondition } from './permission.ts'

const VIA_EC2: IamCondition = {
  StringLike: { 'kms:ViaService': ['ec2.*.amazonaws.com', 'ec2.*.amazonaws.com.cn'] },
}

/**
 * What EC2 asks of KMS in the caller's name, if the account's default key for EBS is not aws/ebs (EBS user guide, "Requirements for Amazon
 * EBS encryption"). These actions are allowed only through EC2, so a role reads no volume that its other policies don't allow.
 */
export const EBS_KEY_USES: readonly {
  readonly actions: readonly string[]
  readonly condition: IamCondition
}[] = [
  {
    actions: [
      'kms:Decrypt',
      'kms:DescribeKey',
      'kms:GenerateDataKeyWithoutPlaintext',
      'kms:ReEncryptFrom',
      'kms:ReEncryptTo',
    ],
    condition: VIA_EC2,
  },
  {
    actions: ['kms:CreateGrant'],
    condition: { ...VIA_EC2, Bool: { 'kms:GrantIsForAWSResource': 'true' } },
  },
]
