import { hostnameOf } from '../../world/addresses.ts'
import {
  type Instance,
  type InstanceState,
  isAlive,
  type LaunchFailure,
  reasonOf,
} from '../../world/instance.ts'
import { revokeKeys } from '../../world/issued-key.ts'
import { routed, vpcOfSubnet } from '../../world/routed-addresses.ts'
import type { World } from '../../world/world.ts'
import { delay, inBackground } from '../background.ts'
import type { Cloud } from '../cloud.ts'
import { metadataOf } from './metadata.ts'

/** Typical durations in seconds. Estimates, because AWS publishes none. */
const PENDING_SECONDS = 15
const FAILED_LAUNCH_SECONDS = 5
const STOPPING_SECONDS = 20
const SHUTTING_DOWN_SECONDS = 40
/** "Visible for about an hour" (EC2 user guide, instance life cycle). */
const REMEMBERED_SECONDS = 3600

function change(world: World, id: string, values: Partial<Instance>): Instance | undefined {
  const instance = world.instances.get(id)
  if (!instance) return undefined
  const changed = { ...instance, ...values }
  world.instances.set(id, changed)
  return changed
}

const stateOf = (world: World, id: string): InstanceState | undefined => world.instances.get(id)?.state

/** Boots a new or stopped instance, which is already pending. */
export function powerOn(cloud: Cloud, id: string, how: 'create' | 'start'): void {
  inBackground(cloud, async () => {
    const { world } = cloud
    await Promise.all([delay(world, PENDING_SECONDS), bootMachine(cloud, id, how)])
    if (stateOf(world, id) === 'pending') change(world, id, { state: 'running', reason: undefined })
    await cloud.syncNetwork()
  })
}

/** Terminates an instance that was accepted but can't be started. */
export function failLaunch(cloud: Cloud, id: string, cause: LaunchFailure): void {
  inBackground(cloud, async () => {
    await delay(cloud.world, FAILED_LAUNCH_SECONDS)
    powerOff(cloud, id, { to: 'terminate', cause, force: true })
  })
}

async function bootMachine(cloud: Cloud, id: string, how: 'create' | 'start'): Promise<void> {
  const { world, hypervisor } = cloud
  const instance = world.instances.get(id)
  if (!instance || !isAlive(instance)) return
  try {
    if (how === 'start') return await hypervisor.start(id)
    await hypervisor.create({
      instanceId: id,
      privateIp: instance.privateIp,
      routedIp: routed(vpcOfSubnet(world.network, instance.subnetId), instance.privateIp),
      hostname: hostnameOf(instance.privateIp),
      imageId: world.images.has(instance.imageId) ? instance.imageId : undefined,
      userData:
        instance.userData === undefined
          ? undefined
          : Buffer.from(instance.userData, 'base64').toString('utf8'),
      metadata: () => metadataOf(world, id),
      hopLimit: instance.hopLimit,
    })
  } catch (error) {
    cloud.report(error)
    powerOff(cloud, id, { to: 'terminate', cause: 'failed', force: true })
  }
}

export interface PowerOff {
  to: 'stop' | 'terminate'
  cause: 'stop' | 'terminate' | 'guest' | 'failed' | LaunchFailure
  force: boolean
}

/** Stops or terminates an instance. Idempotent. */
export function powerOff(cloud: Cloud, id: string, { to, cause, force }: PowerOff): void {
  const { world } = cloud
  const before = stateOf(world, id)
  const terminal = to === 'terminate'
  const state = terminal ? 'shutting-down' : 'stopping'
  if (before === undefined || before === state || before === 'terminated') return
  if (!terminal && before !== 'running' && before !== 'pending') return
  change(world, id, { state, reason: reasonOf(cause, world.clock.now()) })
  inBackground(cloud, () => (terminal ? terminate(cloud, id, force) : stop(cloud, id, force)))
}

async function stop(cloud: Cloud, id: string, force: boolean): Promise<void> {
  const { world, hypervisor } = cloud
  await cloud.syncNetwork()
  await Promise.all([hypervisor.stop(id, { force }), force || delay(world, STOPPING_SECONDS)])
  if (stateOf(world, id) === 'stopping') change(world, id, { state: 'stopped' })
  cloud.notifier.notify(id)
}

async function terminate(cloud: Cloud, id: string, force: boolean): Promise<void> {
  const { world, hypervisor } = cloud
  await cloud.syncNetwork()
  await Promise.all([hypervisor.destroy(id), force || delay(world, SHUTTING_DOWN_SECONDS)])
  const instance = change(world, id, { state: 'terminated' })
  if (instance) world.interfaces.delete(instance.interfaceId)
  releaseVolumes(world, id)
  revokeKeys(world, id)
  world.nodes.delete(id)
  world.registrations.delete(id)
  cloud.notifier.notify(id)
  await cloud.syncNetwork()
  await delay(world, REMEMBERED_SECONDS)
  world.instances.delete(id)
  world.tags.delete(id)
}

function releaseVolumes(world: World, instanceId: string): void {
  for (const volume of [...world.volumes.values()].filter((one) => one.instanceId === instanceId)) {
    if (volume.deleteOnTermination) world.volumes.delete(volume.id)
    else world.volumes.set(volume.id, { ...volume, instanceId: undefined })
  }
}

/** The guest shut itself down: stops or terminates the instance, depending on its shutdown behavior. */
export function onGuestPowerOff(cloud: Cloud, id: string): void {
  const behavior = cloud.world.instances.get(id)?.shutdownBehavior
  if (behavior) powerOff(cloud, id, { to: behavior, cause: 'guest', force: true })
}
