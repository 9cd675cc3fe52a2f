import {
  anywhere,
  OURS,
  OWN_ROLE,
  on,
  PARAMETER,
  type Permission,
  TAGGED,
} from '../../decisions/permissions/permission.ts'

const own = ['own-machines'] as const
const MACHINE = 'ssm:*:*:managed-instance/*'

/** For clusters on the user's own machines, in addition to the rights of the action itself. */
export const ownMachines: readonly Permission[] = [
  ...anywhere(own, 'find registered machines', 'ssm:DescribeInstanceInformation'),
  ...on('*', own, 'lets machines join', ['ssm:CreateActivation'], TAGGED),
  // CreateActivation requires this for its tags, on a resource that AWS doesn't document (Service Authorization Reference, Systems Manager,
  // "API operations"). So all that the call AddTagsToResource can tag is left out: with our tag, a foreign node would accept our commands.
  {
    action: 'ssm:AddTagsToResource',
    roles: own,
    resource: '*',
    except: ['ssm:*:*:*/*', 'ec2:*:*:*', 'ecs:*:*:*'],
    condition: TAGGED,
    why: 'tag a new activation',
  },
  ...on(OWN_ROLE, own, 'Systems Manager gives the machines their role', ['iam:PassRole'], {
    StringEquals: { 'iam:PassedToService': ['ssm.amazonaws.com'] },
  }),
  ...anywhere(own, 'replace an outdated activation', 'ssm:DeleteActivation'),
  ...on(PARAMETER, own, 'delete the script of a replaced activation', ['ssm:DeleteParameters']),
  ...on(
    MACHINE,
    own,
    'tag machines, and read their tags',
    ['ssm:ListTagsForResource', 'ssm:AddTagsToResource'],
    OURS,
  ),
  ...on(MACHINE, own, 'let a reinstalled machine join again', ['ssm:DeregisterManagedInstance'], OURS),
  ...on('ssm:*::document/AWS-RunShellScript', own, 'run scripts', ['ssm:SendCommand']),
  ...on(MACHINE, own, 'run scripts, only on machines of a cluster', ['ssm:SendCommand'], OURS),
  ...anywhere(own, 'read the results of scripts', 'ssm:ListCommandInvocations'),
]
