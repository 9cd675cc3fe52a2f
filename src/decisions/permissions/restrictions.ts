import { ec2, elbv2, OURS, on, type Permission, TARGET_GROUP } from './permission.ts'

const restrict = ['restrict'] as const
const closePort = 'close a port that was removed from expose'

/** For settings that a running cluster gets in a stricter form. deploy.json has no room for them. */
export const restrictions: readonly Permission[] = [
  ...on(`${elbv2}:*:*:listener/net/*`, restrict, closePort, [`${elbv2}:DeleteListener`], OURS),
  ...on(TARGET_GROUP, restrict, closePort, [`${elbv2}:DeleteTargetGroup`], OURS),
  ...on(
    ec2('instance'),
    restrict,
    'lower the hop limit of the metadata service',
    ['ec2:ModifyInstanceMetadataOptions'],
    OURS,
  ),
]
