import type { Reservation, RunInstancesRequest } from '@aws-sdk/client-ec2'
import type { Call } from '../../wire/service.ts'
import { newId } from '../../world/ids.ts'
import { type Instance, isLaunchFailure, LAUNCH_FAILURES } from '../../world/instance.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { checkFreePlan, checkValidated } from '../new-account.ts'
import { enforceQuota } from '../quotas/quota-table.ts'
import { findEarlierResult, rememberResult } from './client-tokens.ts'
import { endDryRun } from './dry-run.ts'
import { mayUseEbsKey } from './ebs-key.ts'
import { instanceView } from './instance-view.ts'
import { recordLaunch } from './launch.ts'
import { availableCapacity, checkCapacity, checkVcpuQuota, exceedsStorage } from './launch-checks.ts'
import { planLaunch } from './launch-plan.ts'
import { failLaunch, powerOn } from './power.ts'

/** Launches instances. With a client token that was used before, returns the existing ones in their current state. */
export async function runInstances(
  cloud: Cloud,
  input: RunInstancesRequest,
  call: Call,
): Promise<Reservation> {
  const { world } = cloud
  const earlier = findEarlierResult(world, 'RunInstances', input)
  if (earlier)
    return reservationOf(
      world,
      earlier.flatMap((id) => world.instances.get(id) ?? []),
    )
  const plan = planLaunch(world, input)
  checkFreePlan(world, plan.type.name)
  endDryRun(input)
  checkValidated(world)
  checkVcpuQuota(world, plan, input.MaxCount)
  checkCapacity(world, plan.type.name, plan.subnet.zone, plan.spot)
  const count = availableCapacity(world, { type: plan.type.name, zone: plan.subnet.zone }, input)
  const inZone = [...world.interfaces.values()].filter(({ zone }) => zone === plan.subnet.zone)
  enforceQuota(world, 'L-DF5E4CA3', inZone.length + count)
  const lacksStorage = exceedsStorage(world, plan.volumes, count)
  const id = newId('r')
  const instances = Array.from({ length: count }, (_, index) =>
    recordLaunch(world, plan, input, { id, index }),
  )
  const ids = instances.map((instance) => instance.id)
  rememberResult(world, 'RunInstances', input, ids)
  await cloud.syncNetwork()
  // EC2 accepts the launch, and only then asks KMS and EBS.
  const lacksKey = plan.volumes.some(({ encrypted }) => encrypted) && !mayUseEbsKey(world, call)
  for (const { id: instanceId } of instances) {
    const ofStorage = lacksStorage ? 'Client.VolumeLimitExceeded' : undefined
    const failure = lacksKey ? 'Client.InternalError' : (ofStorage ?? injectedLaunchFailure(world))
    if (failure) failLaunch(cloud, instanceId, failure)
    else powerOn(cloud, instanceId, 'create')
  }
  return reservationOf(world, instances)
}

const injectedLaunchFailure = ({ faults }: World) =>
  Object.keys(LAUNCH_FAILURES)
    .filter(isLaunchFailure)
    .find((cause) => faults.triggers(`dies-at-launch:${cause}`))

function reservationOf(world: World, instances: readonly Instance[]): Reservation {
  return {
    ReservationId: instances[0]?.reservationId,
    OwnerId: world.account,
    Groups: [],
    Instances: instances.map((instance) => instanceView(world, instance)),
  }
}
