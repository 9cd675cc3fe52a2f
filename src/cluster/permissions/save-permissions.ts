import { OWN_PATH } from '../state/names.ts'
import { tagKeys } from '../state/tags.ts'
import { imagePermissions } from './baked-images.ts'
import { anywhere, ec2, on, onlyTag, type Permission } from './permission.ts'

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
