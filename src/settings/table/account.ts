import { OWN_PATH } from '../../decisions/state/names.ts'
import { MAX_TAGS, sameKeyFaults, tagFault } from '../../decisions/state/user-tags.ts'
import { count, pairList, text } from '../../decisions/values/values.ts'
import { NEW_CLUSTER, OF_THE_SITE, removesItems, type Setting } from './setting.ts'

/** Settings that the rules of an AWS account may require. */
export const accountSettings = {
  tags: {
    schema: pairList(tagFault)
      .refine((tags) => tags.length <= MAX_TAGS, { error: `at most ${MAX_TAGS} tags are allowed` })
      .superRefine((tags, context) => {
        for (const fault of sameKeyFaults(tags)) context.addIssue(fault)
      })
      .prefault(''),
    description: 'Up to 35 tags for all resources, as key=value.',
    onChange: {
      when: (next, old) => removesItems(next, old) || removesItems(old, next),
      advice: 'only new resources get the new tags',
      byUp: true,
    },
    unset: 'none',
    inRestore: OF_THE_SITE,
    inCopy: 'free',
    actions: ['invite-machines', 'provision-nodes', 'bake-image'],
  },
  'instance-profile': {
    schema: text(/^[\w+=,.@-]+$/, 'must be the name of an instance profile', 128).optional(),
    description: 'Existing instance profile for all nodes. Default: new profiles for servers and agents.',
    only: { machines: 'ec2' },
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_SITE,
    inCopy: 'free',
    actions: ['provision-nodes', 'bake-image'],
    valueName: 'NAME',
  },
  'permissions-boundary': {
    schema: text(
      /^arn:aws[\w-]*:iam::(\d{12}|aws):policy\/[\w+=,.@/-]+$/,
      'must be the ARN of a policy: arn:aws:iam::123456789012:policy/name',
      2048,
    ).optional(),
    description: 'Permissions boundary for the nodes’ IAM roles.',
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_SITE,
    inCopy: 'free',
    actions: ['invite-machines', 'provision-nodes', 'bake-image'],
    valueName: 'ARN',
  },
  'iam-path': {
    schema: text(
      /^\/([\w+=,.@-]+\/)*$/,
      'must begin and end with a slash, and have only letters, digits and _ + = , . @ - between slashes: /team-a/nodes/',
      512,
    ).prefault(OWN_PATH),
    description:
      'IAM path for the nodes’ roles and instance profiles. See policies/README.md to adapt the policies.',
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_SITE,
    inCopy: 'free',
    actions: ['invite-machines', 'provision-nodes', 'bake-image'],
  },
  'kms-key': {
    schema: text(
      /^arn:aws[\w-]*:kms:[a-z0-9-]+:\d{12}:key\/[\w-]{1,64}$/,
      'must be the ARN of a key, not of an alias. To look it up, run aws kms describe-key --key-id KEY --query KeyMetadata.Arn',
    ).optional(),
    description:
      'ARN of the KMS key for the cluster’s tokens, kubeconfig and settings. Default: the key from `rke2-action setup`, otherwise aws/ssm, which the whole account can use.',
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_SITE,
    inCopy: 'free',
    actions: ['invite-machines', 'provision-nodes', 'bake-image'],
    // Stored settings may leave it out if the cluster has no key.
    stored: { isUnusedIfMissing: true },
  },
  'metadata-hop-limit': {
    schema: count(1, 64, 'hops').prefault('1'),
    description:
      'Hop limit of the instance metadata service. At 1, only host-network pods can get a node’s AWS credentials. Above 1, any pod can, and a server’s credentials give admin access to the cluster.',
    only: { machines: 'ec2' },
    onChange: 'applied',
    unset: 'its-default',
    inRestore: OF_THE_SITE,
    inCopy: 'free',
    actions: ['provision-nodes'],
  },
} as const satisfies Record<string, Setting>
