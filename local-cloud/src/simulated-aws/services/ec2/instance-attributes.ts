import type {
  DescribeInstanceAttributeRequest,
  GetConsoleOutputRequest,
  ModifyInstanceAttributeRequest,
  ModifyInstanceMetadataOptionsRequest,
} from '@aws-sdk/client-ec2'
import { AwsFault } from '../../wire/service.ts'
import type { Instance } from '../../world/instance.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { instancesById } from './describe-instances.ts'
import { endDryRun } from './dry-run.ts'
import { groupsOf, vpcOf } from './instance-view.ts'
import { groupsFor } from './launch-checks.ts'

/** @throws AwsFault InvalidInstanceID.NotFound */
function instanceById(world: World, id: string | undefined): Instance {
  const [instance] = instancesById(world, [id ?? ''])
  if (!instance) throw new AwsFault('InvalidInstanceID.NotFound', `The instance ID '${id}' does not exist`)
  return instance
}

export function describeInstanceAttribute({ world }: Cloud, input: DescribeInstanceAttributeRequest) {
  const instance = instanceById(world, input.InstanceId)
  const name = input.Attribute ?? ''
  const groupIds = world.interfaces.get(instance.interfaceId)?.groupIds ?? []
  const attributes: Record<string, object> = {
    userData: { UserData: { Value: instance.userData } },
    disableApiTermination: { DisableApiTermination: { Value: instance.terminationProtected } },
    disableApiStop: { DisableApiStop: { Value: instance.stopProtected ?? false } },
    instanceInitiatedShutdownBehavior: {
      InstanceInitiatedShutdownBehavior: { Value: instance.shutdownBehavior },
    },
    sourceDestCheck: { SourceDestCheck: { Value: instance.sourceDestCheck } },
    instanceType: { InstanceType: { Value: instance.type } },
    groupSet: { Groups: groupsOf(world, groupIds) },
  }
  const attribute = attributes[name]
  if (!attribute)
    throw new AwsFault('UnsupportedOperation', `the local cloud does not support the attribute ${name}`)
  return { InstanceId: instance.id, ...attribute }
}

/** The parameters for the attributes that a request may also give as `Attribute` and `Value`. */
function namedAttribute({
  Attribute,
  Value,
}: ModifyInstanceAttributeRequest): Partial<ModifyInstanceAttributeRequest> {
  if (Attribute === undefined) return {}
  if (Attribute === 'disableApiTermination') return { DisableApiTermination: { Value: Value === 'true' } }
  if (Attribute === 'disableApiStop') return { DisableApiStop: { Value: Value === 'true' } }
  if (Attribute === 'instanceInitiatedShutdownBehavior')
    return { InstanceInitiatedShutdownBehavior: { Value } }
  throw new AwsFault('UnsupportedOperation', `the local cloud does not support the attribute ${Attribute}`)
}

/** EC2's API reference allows one attribute at a time, and no termination protection for spot instances (the message is from cloud-custodian#2083). */
function checkModification({ spotRequestId }: Instance, request: ModifyInstanceAttributeRequest): void {
  const { InstanceId: _id, DryRun: _dry, Value: _value, ...attributes } = request
  if (Object.values(attributes).filter((one) => one !== undefined).length > 1)
    throw new AwsFault('InvalidParameterCombination', 'Only one attribute can be modified at a time.')
  if (spotRequestId && (request.DisableApiTermination || request.Attribute === 'disableApiTermination'))
    throw new AwsFault(
      'UnsupportedOperation',
      "Modifying 'disableApiTermination' is not supported for spot instances.",
    )
}

/** A change of the stop protection is eventually consistent (EC2 User Guide, "Enable stop protection"). An estimate: AWS publishes no figure. */
const LIFTING_SECONDS = 5

export async function modifyInstanceAttribute(
  cloud: Cloud,
  request: ModifyInstanceAttributeRequest,
): Promise<void> {
  const { world } = cloud
  const instance = instanceById(world, request.InstanceId)
  checkModification(instance, request)
  const input = { ...request, ...namedAttribute(request) }
  const behavior = input.InstanceInitiatedShutdownBehavior?.Value ?? instance.shutdownBehavior
  const groupIds = input.Groups && groupsFor(world, vpcOf(world, instance.subnetId) ?? '', input.Groups)
  endDryRun(input)
  const lifts = instance.stopProtected && input.DisableApiStop?.Value === false
  world.instances.set(instance.id, {
    ...instance,
    ...(lifts && { stopProtectedUntil: world.clock.now() + (LIFTING_SECONDS * 1000) / world.speed }),
    sourceDestCheck: input.SourceDestCheck?.Value ?? instance.sourceDestCheck,
    terminationProtected: input.DisableApiTermination?.Value ?? instance.terminationProtected,
    stopProtected: input.DisableApiStop?.Value ?? instance.stopProtected ?? false,
    shutdownBehavior: behavior === 'terminate' ? 'terminate' : 'stop',
  })
  const nic = world.interfaces.get(instance.interfaceId)
  if (!groupIds || !nic) return
  world.interfaces.set(nic.id, { ...nic, groupIds })
  await cloud.syncNetwork()
}

/** EC2's API reference: "Possible values: Integers from 1 to 64". */
export async function modifyInstanceMetadataOptions(
  { world, hypervisor }: Cloud,
  input: ModifyInstanceMetadataOptionsRequest,
) {
  const instance = instanceById(world, input.InstanceId)
  const hopLimit = input.HttpPutResponseHopLimit ?? instance.hopLimit
  if (hopLimit < 1 || hopLimit > 64)
    throw new AwsFault(
      'InvalidParameterValue',
      `Value (${hopLimit}) for parameter HttpPutResponseHopLimit is invalid.`,
    )
  endDryRun(input)
  world.instances.set(instance.id, { ...instance, hopLimit })
  await hypervisor.setHopLimit(instance.id, hopLimit)
  return {
    InstanceId: instance.id,
    InstanceMetadataOptions: { State: 'pending' as const, HttpPutResponseHopLimit: hopLimit },
  }
}

export function getConsoleOutput({ world, hypervisor }: Cloud, input: GetConsoleOutputRequest) {
  const { id } = instanceById(world, input.InstanceId)
  endDryRun(input)
  return {
    InstanceId: id,
    Timestamp: new Date(world.clock.now()),
    Output: Buffer.from(hypervisor.consoleOutput(id)).toString('base64'),
  }
}
