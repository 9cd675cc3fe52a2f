import type {
  DescribeIamInstanceProfileAssociationsRequest,
  ReplaceIamInstanceProfileAssociationRequest,
} from '@aws-sdk/client-ec2'
import { AwsFault } from '../../wire/service.ts'
import { associationIdOf, type Instance, referenceTo } from '../../world/instance.ts'
import type { Cloud } from '../cloud.ts'
import { applyFilters } from './filters.ts'
import { profileFor } from './launch-checks.ts'

const viewOf = (instance: Instance) => ({
  AssociationId: associationIdOf(instance),
  InstanceId: instance.id,
  IamInstanceProfile: { Arn: instance.profile?.arn, Id: instance.profile?.id },
  State: 'associated' as const,
})

export function describeAssociations({ world }: Cloud, input: DescribeIamInstanceProfileAssociationsRequest) {
  const all = [...world.instances.values()].filter(({ profile, state }) => profile && state !== 'terminated')
  const found = applyFilters(world, all, input.Filters, {
    'instance-id': ({ id }) => [id],
    state: () => ['associated'],
  })
  return { IamInstanceProfileAssociations: found.map(viewOf) }
}

/** Only for a running instance (aws/aws-cli, issue 5251). */
export function replaceAssociation({ world }: Cloud, input: ReplaceIamInstanceProfileAssociationRequest) {
  const { AssociationId: id } = input
  const instance = [...world.instances.values()].find((one) => one.profile && associationIdOf(one) === id)
  if (!instance)
    throw new AwsFault('InvalidAssociationID.NotFound', `An invalid association-id of '${id}' was given`)
  if (instance.state !== 'running')
    throw new AwsFault('IncorrectState', `The association ${id} is not the active association`)
  const profileName = profileFor(world, input.IamInstanceProfile)
  const changed = { ...instance, profileName, profile: referenceTo(world, profileName) }
  world.instances.set(instance.id, changed)
  return { IamInstanceProfileAssociation: { ...viewOf(changed), State: 'associating' as const } }
}
