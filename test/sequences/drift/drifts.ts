import type { ServiceName } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import type { Account } from '../../simulator/account/open-account.ts'
import { observe, type Seen } from '../../simulator/observe.ts'

type Resource = Seen['resources'][number]
type Call = (action: string, input: object) => Promise<Record<string, never>>
type Change = (resource: Resource, call: Call, account: Account) => Promise<unknown>

const deleteProfile: Change = async ({ id }, call) => {
  await call('iam:RemoveRoleFromInstanceProfile', { InstanceProfileName: id, RoleName: id })
  await call('iam:DeleteInstanceProfile', { InstanceProfileName: id })
}
const deletePolicy: Change = ({ id }, call) =>
  call('iam:DeleteRolePolicy', { RoleName: id, PolicyName: 'rke2-action' })
const lock =
  (Attribute: string): Change =>
  ({ id }, call) =>
    call('ec2:ModifyInstanceAttribute', { InstanceId: id, Attribute, Value: 'true' })

/** By kind, what a colleague can do in the console, besides changing tags. AWS refuses to delete what is in use. */
const CHANGES: Readonly<Record<string, Readonly<Record<string, Change>>>> = {
  instance: {
    delete: ({ id }, call) => call('ec2:TerminateInstances', { InstanceIds: [id] }),
    stop: ({ id }, call) => call('ec2:StopInstances', { InstanceIds: [id] }),
    lock: lock('disableApiTermination'),
    'lock the stop of': lock('disableApiStop'),
  },
  'security-group': {
    async 'delete the rules of'({ id }, call) {
      const { SecurityGroups } = await call('ec2:DescribeSecurityGroups', { GroupIds: [id] })
      const { IpPermissions } = SecurityGroups[0]
      await call('ec2:RevokeSecurityGroupIngress', { GroupId: id, IpPermissions })
    },
  },
  'load-balancer': {
    delete: ({ id }, call) => call('elbv2:DeleteLoadBalancer', { LoadBalancerArn: id }),
    lock: ({ id }, call) =>
      call('elbv2:ModifyLoadBalancerAttributes', {
        LoadBalancerArn: id,
        Attributes: [{ Key: 'deletion_protection.enabled', Value: 'true' }],
      }),
  },
  listener: { delete: ({ id }, call) => call('elbv2:DeleteListener', { ListenerArn: id }) },
  'target-group': {
    async 'delete the targets of'({ id }, call) {
      const { TargetHealthDescriptions } = await call('elbv2:DescribeTargetHealth', { TargetGroupArn: id })
      const Targets = [...TargetHealthDescriptions].map(({ Target }) => Target)
      await call('elbv2:DeregisterTargets', { TargetGroupArn: id, Targets })
    },
  },
  role: {
    async delete(role, call, account) {
      if (account.world.profiles.has(role.id)) await deleteProfile(role, call, account)
      await deletePolicy(role, call, account)
      await call('iam:DeleteRole', { RoleName: role.id })
    },
    'delete the policy of': deletePolicy,
  },
  'instance-profile': { delete: deleteProfile },
  parameter: { delete: ({ id }, call) => call('ssm:DeleteParameter', { Name: id }) },
  activation: { delete: ({ id }, call) => call('ssm:DeleteActivation', { ActivationId: id }) },
  'hybrid-node': { delete: ({ id }, call) => call('ssm:DeregisterManagedInstance', { InstanceId: id }) },
}

const setExpiry =
  (time: string): Change =>
  async ({ tags }, _, { world }) => {
    for (const [key, own] of world.tags)
      if (own === tags) world.tags.set(key, { ...tags, 'rke2-action:expires-at': time })
  }

const postpone = setExpiry('2027-06-01T00:00:00Z')

/** These work for every kind, also a new one. */
const TAG_CHANGES = {
  expire: setExpiry('2020-01-01T00:00:00Z'),
  postpone,
  protect: setExpiry('9999-12-31T23:59:59Z'),
}

const stop: Change = (...given) => CHANGES['instance']['stop'](...given)
const isServer = ({ kind, tags }: Resource) => kind === 'instance' && tags['rke2-action:role'] === 'server'

/** Changes of several resources, or of what clusters share: each with the resources that it applies to, in their order. */
function combinedChanges(resources: readonly Resource[]): Record<string, [Change, readonly Resource[]][]> {
  const servers = resources.filter(isServer)
  const parameter = (end: string) => resources.filter(({ id }) => id.endsWith(end))
  const remove = CHANGES['parameter']['delete']
  const hold: Change = async ({ id, tags }, _, { world }) =>
    void world.tags.set(id, { ...tags, 'rke2-action:hold-until': '2027-06-01T00:00:00Z' })
  return {
    'postpone everything': [[postpone, resources]],
    'delete the key of backups': [[remove, [{ id: '/rke2-action-backups/key' } as Resource]]],
    ...(servers.length && {
      'postpone by a hold': [[hold, servers.slice(0, 1)]],
      'postpone a stopped server': [postpone, stop].map((change) => [change, servers.slice(0, 1)]),
      'postpone everything, with stopped servers': [
        [postpone, resources],
        [stop, servers],
      ],
      'delete the kubeconfig, with stopped servers': [
        [remove, parameter('/kubeconfig')],
        [stop, servers],
      ],
    }),
  }
}

/** The same in each play, unlike an id. */
function labelOf({ kind, id, tags }: Resource, all: readonly Resource[]): string {
  const nth = all.filter((one) => one.kind === kind).findIndex((one) => one.id === id) + 1
  const isNamed = ['parameter', 'role', 'instance-profile'].includes(kind)
  const name = isNamed ? id : (tags['rke2-action:hostname'] ?? (kind === 'instance' ? tags['Name'] : nth))
  return `${kind} ${name}`
}

export interface Drift {
  /** `delete parameter /rke2-action/shop/token` */
  readonly name: string
  /** @returns false if AWS refuses it */
  apply(): Promise<boolean>
}

/** Each change of each resource that a cluster has now. */
export function driftsOf(account: Account, cluster: string): Drift[] {
  const { handlers, world } = account
  const call: Call = async (action, input) => {
    const [service, operation] = action.split(':') as [ServiceName, string]
    const caller = { accessKeyId: world.userKey.accessKeyId, sourceAddress: undefined, requestId: '' }
    return (await handlers[service][operation](input, {
      service,
      operation,
      region: world.region,
      ...caller,
    })) as never
  }
  const resources = observe(account).resources.filter((one) => one.cluster === cluster)
  const single = resources.flatMap((resource) =>
    Object.entries({ ...CHANGES[resource.kind], ...TAG_CHANGES }).map(
      ([verb, change]) => [`${verb} ${labelOf(resource, resources)}`, [[change, [resource]]]] as const,
    ),
  )
  return [...single, ...Object.entries(combinedChanges(resources))].map(([name, changes]) => ({
    name,
    async apply() {
      try {
        for (const [change, some] of changes)
          for (const resource of some) await change(resource, call, account)
        return true
      } catch (error) {
        if (error.code) return false
        throw error
      }
    },
  }))
}
