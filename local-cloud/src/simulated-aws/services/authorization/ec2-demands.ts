import type { TagSpecification } from '@aws-sdk/client-ec2'
import type { ConditionKeys } from '../../world/policy-condition.ts'
import type { World } from '../../world/world.ts'
import { type Demand, requestTags, resourceTags } from './demand.ts'

const TYPES: Readonly<Record<string, string>> = {
  i: 'instance',
  vol: 'volume',
  eni: 'network-interface',
  sg: 'security-group',
  sgr: 'security-group-rule',
  subnet: 'subnet',
  vpc: 'vpc',
  igw: 'internet-gateway',
  rtb: 'route-table',
  vpce: 'vpc-endpoint',
  ami: 'image',
  snap: 'snapshot',
}
/** Their ARNs name no account. */
const WITHOUT_ACCOUNT = ['image', 'snapshot']

const arnOf = ({ region, account }: World, type: string, id: string) =>
  `arn:aws:ec2:${region}:${WITHOUT_ACCOUNT.includes(type) ? '' : account}:${type}/${id}`

/** Requires a permission on an existing resource, with its tags as condition keys. */
export function existingResource(world: World, id: string, keys: ConditionKeys = {}): Demand {
  const type = TYPES[id.split('-')[0] ?? ''] ?? '*'
  return {
    resource: arnOf(world, type, id),
    keys: {
      ...keys,
      ...(type === 'vpc' && { 'ec2:vpcid': [id] }),
      ...resourceTags(world.tags.get(id), 'ec2'),
    },
  }
}

/** Requires a permission on new resources, which have no id yet. */
export const newResource = (world: World, type: string, keys: ConditionKeys): Demand => ({
  resource: arnOf(world, type, '*'),
  keys,
})

/** Tags in a create call additionally require ec2:CreateTags. */
export const tagging = (
  world: World,
  createAction: string,
  specifications: readonly TagSpecification[] = [],
): Demand[] =>
  specifications.map(({ ResourceType: type = '*', Tags: tags }) => ({
    ...newResource(world, type, { ...requestTags(tags), 'ec2:createaction': [createAction] }),
    action: 'ec2:CreateTags',
  }))
