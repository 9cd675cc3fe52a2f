import { OWN_PATH } from '../state/names.ts'
import { MAX_TAGS, tagFault } from '../state/user-tags.ts'
import { count, pairList, text } from '../values/values.ts'
import { NEW_CLUSTER, NEW_MACHINES, type Setting } from './setting.ts'

/** What the AWS account asks for. */
export const accountSettings = {
  tags: {
    schema: pairList(tagFault)
      .refine((tags) => tags.length <= MAX_TAGS, { error: `at most ${MAX_TAGS} tags are allowed` })
      .prefault(''),
    description: 'Your own tags for all created resources, key=value.',
    onChange: {
      when: 'added',
      advice:
        'only resources that are created from now on get them: tag the existing ones by hand, or create a new cluster',
    },
    actions: ['invite-machines', 'provision-nodes', 'bake-image'],
  },
  'instance-profile': {
    schema: text(/^[\w+=,.@-]{1,128}$/, 'must be the name of an instance profile').optional(),
    description:
      'Your own instance profile, which servers and agents then share. Default: one is created for the servers, and one with fewer rights for the agents.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    actions: ['provision-nodes', 'bake-image'],
  },
  'permissions-boundary': {
    schema: text(
      /^arn:aws[\w-]*:iam::(\d{12}|aws):policy\/[\w+=,.@/-]{1,512}$/,
      'must be the ARN of a policy: arn:aws:iam::123456789012:policy/name',
    ).optional(),
    description: 'Permissions boundary for the nodes’ IAM roles, if your account requires one.',
    onChange: NEW_CLUSTER,
    actions: ['invite-machines', 'provision-nodes', 'bake-image'],
  },
  'iam-path': {
    schema: text(
      /^(?=.{1,512}$)\/([\w+=,.@-]+\/)*$/,
      'must begin and end with a slash: /team-a/nodes/',
    ).prefault(OWN_PATH),
    description:
      'IAM path for the nodes’ roles and instance profiles, if your account requires one. policies/README.md describes how to adapt the policies.',
    onChange: NEW_CLUSTER,
    actions: ['invite-machines', 'provision-nodes', 'bake-image'],
  },
  'kms-key': {
    schema: text(
      /^arn:aws[\w-]*:kms:[a-z0-9-]+:\d{12}:key\/[\w-]{1,64}$/,
      'must be the ARN of a key, not of an alias: aws kms describe-key --key-id KEY --query KeyMetadata.Arn prints it',
    ).optional(),
    description:
      'ARN of the KMS key that encrypts the cluster’s tokens, kubeconfig and settings in Parameter Store. Default: the key of `rke2-action setup`, or else aws/ssm, which everyone in the account may use.',
    onChange: NEW_CLUSTER,
    actions: ['invite-machines', 'provision-nodes', 'bake-image'],
  },
  'metadata-hop-limit': {
    schema: count(1, 64, 'hops').prefault('1'),
    description:
      'IMDS hop limit. With 1, pods can’t get the machine’s AWS credentials, unless they use the host network. Above 1, every pod may get them, and the role of a server is enough to administer the cluster.',
    only: { machines: 'ec2' },
    onChange: {
      advice:
        'existing machines are not changed: use aws ec2 modify-instance-metadata-options, or launch new ones',
    },
    actions: ['provision-nodes'],
  },
} as const satisfies Record<string, Setting>
