import type {
  InstanceStateChange,
  StartInstancesRequest,
  StopInstancesRequest,
  TerminateInstancesRequest,
} from '@aws-sdk/client-ec2'
import { AwsFault } from '../../wire/service.ts'
import {
  type Instance,
  type InstanceState,
  nextState,
  type Request,
  STATE_CODES,
} from '../../world/instance.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { instancesById } from './describe-instances.ts'
import { endDryRun } from './dry-run.ts'
import { checkCapacity, checkVcpuQuota, cpusOf } from './launch-checks.ts'
import { powerOff, powerOn } from './power.ts'

/** A missing id stops the whole call. A protected instance fails it too, but those in other zones are terminated (EC2's API reference). */
export function terminateInstances(cloud: Cloud, input: TerminateInstancesRequest) {
  const instances = instancesById(cloud.world, input.InstanceIds ?? [])
  endDryRun(input)
  const kept = new Set(
    instances.filter((one) => protectionOf(cloud.world, one, 'terminated')).map(({ zone }) => zone),
  )
  const force = Boolean(input.SkipOsShutdown)
  for (const { id, zone } of instances)
    if (!kept.has(zone)) powerOff(cloud, id, { to: 'terminate', cause: 'terminate', force })
  checkProtection(cloud.world, instances, 'terminated')
  return { TerminatingInstances: changes(cloud.world, instances) }
}

/** @throws AwsFault IncorrectInstanceState */
export function stopInstances(cloud: Cloud, input: StopInstancesRequest) {
  const instances = instancesById(cloud.world, input.InstanceIds ?? [])
  checkState(instances, 'stop')
  endDryRun(input)
  checkProtection(cloud.world, instances, 'stopped')
  const force = Boolean(input.SkipOsShutdown)
  for (const { id } of instances) powerOff(cloud, id, { to: 'stop', cause: 'stop', force })
  return { StoppingInstances: changes(cloud.world, instances) }
}

/** Starts all instances or none. @throws AwsFault IncorrectInstanceState, InsufficientInstanceCapacity */
export function startInstances(cloud: Cloud, input: StartInstancesRequest) {
  const { world } = cloud
  const instances = instancesById(world, input.InstanceIds ?? [])
  checkState(instances, 'start')
  endDryRun(input)
  const stopped = instances.filter(({ state }) => state === 'stopped')
  const cpus = stopped.reduce((sum, instance) => sum + cpusOf(instance), 0)
  if (cpus) checkVcpuQuota(world, { type: { cpus }, spot: false })
  for (const { type, zone } of stopped) checkCapacity(world, type, zone, false)
  for (const instance of stopped) {
    const { firstLaunchedAt = instance.launchedAt } = instance
    world.instances.set(instance.id, {
      ...instance,
      state: 'pending',
      firstLaunchedAt,
      launchedAt: world.clock.now(),
    })
    powerOn(cloud, instance.id, 'start')
  }
  return { StartingInstances: changes(world, instances) }
}

function checkState(instances: readonly Instance[], request: Request): void {
  const wrong = instances.find(({ state }) => nextState(state, request) === undefined)
  if (wrong)
    throw new AwsFault(
      'IncorrectInstanceState',
      `The instance '${wrong.id}' is not in a state from which it can be ${request === 'stop' ? 'stopped' : 'started'}.`,
    )
}

function changes(world: World, before: readonly Instance[]): InstanceStateChange[] {
  const view = (state: InstanceState) => ({ Code: STATE_CODES[state], Name: state })
  return before.map(({ id, state }) => ({
    InstanceId: id,
    PreviousState: view(state),
    CurrentState: view(world.instances.get(id)?.state ?? state),
  }))
}

/** The attribute that forbids the request, if any. */
function protectionOf(
  { clock }: World,
  { state, terminationProtected, stopProtected, stopProtectedUntil = 0 }: Instance,
  to: 'stopped' | 'terminated',
) {
  if (state === 'terminated') return undefined
  if (to === 'terminated' && terminationProtected) return 'disableApiTermination'
  return stopProtected || clock.now() < stopProtectedUntil ? 'disableApiStop' : undefined
}

/** A dry run checks only permissions, so it does not get here. @throws AwsFault OperationNotPermitted */
function checkProtection(world: World, instances: readonly Instance[], to: 'stopped' | 'terminated'): void {
  for (const instance of instances) {
    const attribute = protectionOf(world, instance, to)
    if (attribute)
      throw new AwsFault(
        'OperationNotPermitted',
        `The instance '${instance.id}' may not be ${to}. Modify its '${attribute}' instance attribute and try again.`,
      )
  }
}
