import {
  ec2,
  OURS,
  on,
  type Permission,
  type PolicyRole,
  tagsOnly,
} from '../../decisions/permissions/permission.ts'
import { tagKeys } from '../../decisions/state/tags.ts'

const IMAGE = 'ec2:*::image/*'
const SNAPSHOT = 'ec2:*::snapshot/*'

/** Permissions to create and delete images and snapshots with the tag `key`. They belong to no cluster, but have an expiry too. */
export function imagePermissions(role: PolicyRole, key: string, whose: string): Permission[] {
  const tagged = {
    Null: { [`aws:RequestTag/${key}`]: 'false', [`aws:RequestTag/${tagKeys.expiresAt}`]: 'false' },
  }
  const ours = { Null: { [`aws:ResourceTag/${key}`]: 'false' } }
  return [
    ...on(ec2('instance'), [role], 'create an image of a machine', ['ec2:CreateImage'], OURS),
    ...[IMAGE, SNAPSHOT].flatMap((one) => [
      ...on(one, [role], 'create the image and its snapshots', ['ec2:CreateImage'], tagged),
      ...on(
        one,
        [role],
        'tag images and snapshots at creation',
        ['ec2:CreateTags'],
        tagsOnly('ec2', 'CreateImage'),
      ),
    ]),
    ...on(IMAGE, [role, 'sweep'], `delete images of ${whose}`, ['ec2:DeregisterImage'], ours),
    ...on(SNAPSHOT, [role, 'sweep'], 'delete their snapshots', ['ec2:DeleteSnapshot'], ours),
  ]
}

export const bakedImages: readonly Permission[] = imagePermissions('bake', tagKeys.baseImage, 'bake-image')
