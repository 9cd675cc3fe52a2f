import { mayRetain } from '../state/retention.ts'
import { tagKeys } from '../state/tags.ts'
import { EBS_KEY_USES } from './ebs-key.ts'
import { type ArnScope, allow, onlyTag } from './permission.ts'
import type { SimulatedRequest } from './simulated-request.ts'

const READS = [
  'ec2:DescribeAvailabilityZones',
  'ec2:DescribeInstances',
  'ec2:DescribeInstanceTypes',
  'ec2:DescribeVolumes',
  'ec2:DescribeVolumesModifications',
]

const ofCluster = (kind: 'RequestTag' | 'ResourceTag', cluster: string) => ({
  StringEquals: { [`aws:${kind}/${tagKeys.cluster}`]: cluster },
})

/**
 * What the EBS CSI driver needs on the nodes’ role: for volumes of this cluster only, and not for snapshots, which would outlive it
 * (kubernetes-sigs/aws-ebs-csi-driver, docs/AmazonEBSCSIDriverEKSClusterScopedPolicy.json).
 */
export function volumeStatements({ cluster, partition }: Pick<ArnScope, 'cluster' | 'partition'>): object[] {
  const any = (type: string) => `arn:${partition}:ec2:*:*:${type}/*`
  return [
    allow(READS, '*'),
    allow('ec2:CreateVolume', any('volume'), ofCluster('RequestTag', cluster)),
    allow('ec2:CreateTags', any('volume'), { StringEquals: { 'ec2:CreateAction': 'CreateVolume' } }),
    // Not the driver's: servers note each volume's reclaim policy when they shut down.
    ...(mayRetain(cluster)
      ? [
          allow('ec2:CreateTags', any('volume'), {
            ...ofCluster('ResourceTag', cluster),
            ...onlyTag(tagKeys.reclaimPolicy),
          }),
        ]
      : []),
    allow(
      ['ec2:AttachVolume', 'ec2:DetachVolume'],
      [any('volume'), any('instance')],
      ofCluster('ResourceTag', cluster),
    ),
    allow(['ec2:DeleteVolume', 'ec2:ModifyVolume'], any('volume'), ofCluster('ResourceTag', cluster)),
    ...EBS_KEY_USES.map(({ actions, condition }) =>
      allow(actions, `arn:${partition}:kms:*:*:key/*`, condition),
    ),
  ]
}

/** Requests that the policy allows, to check the user’s own role. They carry the tags on which AWS’s own policy for the driver depends. */
export function volumeRequests({ cluster, region, account, partition }: ArnScope): SimulatedRequest[] {
  const one = (type: string) => `arn:${partition}:ec2:${region}:${account}:${type}/*`
  const tags = (...kinds: string[]) =>
    Object.fromEntries(
      kinds.flatMap((kind) => [
        [`${kind}/${tagKeys.cluster}`, [cluster]],
        [`${kind}/ebs.csi.aws.com/cluster`, ['true']],
        [`${kind}/ebs.csi.aws.com/cluster-name`, [cluster]],
      ]),
    )
  return [
    { actions: ['ec2:CreateVolume'], resources: [one('volume')], context: tags('aws:RequestTag') },
    {
      actions: ['ec2:AttachVolume', 'ec2:DetachVolume'],
      resources: [one('volume'), one('instance')],
      context: tags('aws:ResourceTag', 'ec2:ResourceTag'),
    },
  ]
}
