import { AwsFault, type Call } from '../../wire/service.ts'
import type { World } from '../../world/world.ts'
import { authorizeAction } from '../authorize.ts'

// EBS user guide, "Requirements for Amazon EBS encryption".
const ACTIONS = [
  'kms:CreateGrant',
  'kms:Decrypt',
  'kms:DescribeKey',
  'kms:GenerateDataKeyWithoutPlaintext',
  'kms:ReEncryptFrom',
  'kms:ReEncryptTo',
]

/** Whether EC2 may use the account's default key for volumes in the caller's name. aws/ebs needs no permission. */
export function mayUseEbsKey(world: World, call: Pick<Call, 'accessKeyId' | 'region'>): boolean {
  const key = world.ebsKeys.get(world.region)
  if (!key) return true
  const keys = {
    'kms:viaservice': [`ec2.${world.region}.amazonaws.com`],
    'kms:calleraccount': [world.account],
  }
  const ofGrant = { ...keys, 'kms:grantisforawsresource': ['true'] }
  try {
    for (const action of ACTIONS)
      authorizeAction(world, call, action, key, action === 'kms:CreateGrant' ? ofGrant : keys)
    return true
  } catch (error) {
    if (error instanceof AwsFault) return false
    throw error
  }
}
