import { anywhere, ec2, on, onlyTag, type Permission } from '../../decisions/permissions/permission.ts'
import { OWN_PATH } from '../../decisions/state/names.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { imagePermissions } from '../machine-images/image-permissions.ts'

const save = ['save'] as const

export const savedClusters: readonly Permission[] = [
  ...imagePermissions('save', tagKeys.saved, 'saved clusters'),
  ...anywhere(save, 'show the progress of the snapshots', 'ec2:DescribeSnapshots'),
  ...on(
    ec2('instance'),
    save,
    'tag the machines while they are saved',
    ['ec2:CreateTags', 'ec2:DeleteTags'],
    onlyTag(tagKeys.saving),
  ),
  ...on(`ssm:*:*:parameter${OWN_PATH}saved.*`, save, 'delete what a failed save has stored', [
    'ssm:DeleteParameters',
  ]),
]
