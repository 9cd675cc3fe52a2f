import { randomBytes } from 'node:crypto'
import type { DeregisterManagedInstanceRequest } from '@aws-sdk/client-ssm'
import { AwsFault, type Call } from '../../wire/service.ts'
import { activationFault } from '../../world/activation.ts'
import { revokeKeys } from '../../world/issued-key.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { requireAgent } from './caller.ts'

interface RegisterInput {
  ActivationCode?: string
  ActivationId?: string
  Fingerprint: string
  PublicKey: string
  PublicKeyType?: string
}

interface ListInput {
  InstanceId: string
  MaxResults?: number
  NextToken?: string
}

/** Registers a machine outside EC2 with an activation (unsigned), or an EC2 instance (signed with its identity). */
export function registerManagedInstance({ world }: Cloud, input: RegisterInput, call: Call) {
  const hybrid = input.ActivationId !== undefined || input.ActivationCode !== undefined
  return { InstanceId: hybrid ? registerHybrid(world, input) : registerInstance(world, input, call) }
}

/** @throws AwsFault InvalidActivation */
function registerHybrid(world: World, input: RegisterInput): string {
  const now = world.clock.now()
  const activation = world.activations.get(input.ActivationId ?? '')
  const reason = activationFault(activation, input.ActivationCode ?? '', now)
  if (!activation || reason !== undefined)
    throw new AwsFault('InvalidActivation', `The activation is not valid: ${reason}`)
  const nodeId = `mi-${randomBytes(9).toString('hex').slice(1)}`
  const { id, iamRole, defaultInstanceName: name, registrations } = activation
  world.activations.set(id, { ...activation, registrations: registrations + 1 })
  world.tags.set(nodeId, activation.tags)
  world.registrations.set(nodeId, {
    nodeId,
    fingerprint: input.Fingerprint,
    publicKey: input.PublicKey,
    activation: { id, iamRole, name },
    registeredAt: now,
  })
  return nodeId
}

/** @throws AwsFault InstanceAlreadyRegistered when it is already registered with another key */
function registerInstance(
  world: World,
  { Fingerprint: fingerprint, PublicKey: publicKey }: RegisterInput,
  call: Call,
): string {
  const { id: nodeId } = requireAgent(world, call, fingerprint)
  const known = world.registrations.get(nodeId)
  if (known && known.publicKey !== publicKey)
    throw new AwsFault('InstanceAlreadyRegistered', `Instance ${nodeId} is already registered.`)
  const registeredAt = known?.registeredAt ?? world.clock.now()
  world.registrations.set(nodeId, { nodeId, fingerprint, publicKey, activation: undefined, registeredAt })
  return nodeId
}

/** Deletes a hybrid node with its history and keys. @throws AwsFault InvalidInstanceId */
export function deregisterManagedInstance(
  { world, notifier }: Cloud,
  { InstanceId: id = '' }: DeregisterManagedInstanceRequest,
) {
  if (!world.registrations.get(id)?.activation)
    throw new AwsFault('InvalidInstanceId', `Instance ${id} is not a managed instance.`)
  world.registrations.delete(id)
  world.nodes.delete(id)
  world.tags.delete(id)
  revokeKeys(world, id)
  notifier.notify(id)
  return {}
}

/** Always empty: State Manager is not supported. */
export function listInstanceAssociations(cloud: Cloud, input: ListInput, call: Call) {
  requireAgent(cloud.world, call, input.InstanceId)
  return { Associations: [] }
}
