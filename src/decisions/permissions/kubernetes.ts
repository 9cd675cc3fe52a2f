import { controllerTag, kubernetesTag, tagKeys } from '../state/tags.ts'
import {
  ANY_BALANCER,
  anywhere,
  ec2,
  elbv2,
  type IamCondition,
  on,
  onlyTag,
  type Permission,
  TARGET_GROUP,
} from './permission.ts'

const kubernetes = ['kubernetes'] as const

// Placeholder for the cluster's name. It is part of a tag key, where IAM does not support wildcards.
const CLUSTER = 'CLUSTER'
const resourceTag = ({ key, value }: { key: string; value: string }): IamCondition => ({
  StringEquals: { [`aws:ResourceTag/${key}`]: value },
})
const OWNED = resourceTag(kubernetesTag(CLUSTER))
const CONTROLLERS = resourceTag(controllerTag(CLUSTER))
const OF_CLUSTER = resourceTag({ key: tagKeys.cluster, value: CLUSTER })

const ASK = 'ask a server which volumes and load balancers are its cluster’s'
const GROUPS = ['ec2:RevokeSecurityGroupIngress', 'ec2:DeleteSecurityGroup']

/** Permissions for resources that Kubernetes' controllers created inside a cluster, which don't have our tag. */
export const kubernetesResources: readonly Permission[] = [
  ...[OWNED, CONTROLLERS].flatMap((whose) => [
    ...on(
      ANY_BALANCER,
      kubernetes,
      'delete load balancers of Services',
      [`${elbv2}:DeleteLoadBalancer`],
      whose,
    ),
    ...on(TARGET_GROUP, kubernetes, 'delete their target groups', [`${elbv2}:DeleteTargetGroup`], whose),
    ...on(ec2('security-group'), kubernetes, 'delete their security groups', GROUPS, whose),
  ]),
  ...on(ec2('volume'), kubernetes, 'delete volumes of PersistentVolumeClaims', ['ec2:DeleteVolume'], OWNED),
  ...on(ec2('volume'), kubernetes, 'mark volumes that outlive their cluster', ['ec2:CreateTags'], {
    ...onlyTag(tagKeys.protection),
    ...OF_CLUSTER,
  }),
  ...on('ssm:*::document/AWS-RunShellScript', kubernetes, ASK, ['ssm:SendCommand']),
  ...on(ec2('instance'), kubernetes, ASK, ['ssm:SendCommand'], OF_CLUSTER),
  ...anywhere(kubernetes, 'read the server’s answer', 'ssm:ListCommandInvocations'),
]
