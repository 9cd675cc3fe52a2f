import type { Hypervisor, MachineSpec } from '../../../local-cloud/src/machines/hypervisor.ts'
import type { Answer } from '../../../local-cloud/src/simulated-aws/services/fake-agent.ts'
import { fakeHypervisor } from '../../../local-cloud/src/simulated-aws/services/fake-hypervisor.ts'
import { recordPing } from '../../../local-cloud/src/simulated-aws/services/ssm/instance-information.ts'
import type { World } from '../../../local-cloud/src/simulated-aws/world/world.ts'
import { converge, datastoreOf } from '../nodes/kubernetes.ts'
import {
  type Disk,
  editConfig,
  emptyDisk,
  endOf,
  type Fleet,
  graceOf,
  type Machine,
  resume,
  startRke2,
  startTimer,
} from '../nodes/machine.ts'
import { forgetKey } from '../nodes/open-command.ts'
import { settingsOf } from '../nodes/script-settings.ts'

/** boot.sh, with install.sh or adapt-copy.sh */
function firstBoot(
  fleet: Fleet,
  { instanceId, privateIp, imageId, userData = '' }: MachineSpec,
  vpc: string,
) {
  const settings = settingsOf(userData)
  const image = structuredClone(fleet.images[imageId ?? ''])
  const timer = {
    enabled: true,
    atLaunch: Number(settings['EXPIRES_AT'] ?? Number.MAX_SAFE_INTEGER),
    graceSeconds: graceOf(userData),
  }
  const disk: Disk = { ...(image?.disk.unit ? image.disk : emptyDisk()), timer }
  const machine: Machine = { instanceId, address: privateIp, vpc, disk, isOn: false }
  fleet.machines[instanceId] = machine
  disk.installed = settings['RKE2_VERSION'] ?? disk.installed
  disk.artifactsUrl = settings['ARTIFACTS_URL']
  if (!image?.datastore) return
  // A copy has a VPC of its own, with the addresses of the original.
  disk.datastore = `${image.datastore.id} in ${vpc}`
  if (disk.member) fleet.datastores[disk.datastore] ??= { ...image.datastore, id: disk.datastore }
  Object.assign(disk, { backup: undefined, restored: undefined, published: undefined })
  editConfig(disk, settings)
  Object.assign(disk, { paused: undefined, enabled: true })
}

/** Fake machines with a disk, and the timer that shuts them down. */
export function poweredMachines(world: World, fleet: Fleet, answer: Answer, hasTimers: boolean) {
  const fake = fakeHypervisor({ world, answer })
  let powerOff: (instanceId: string) => void = () => {}
  /** When their timers have shut machines down. */
  const expired = new Map<string, number>()

  function runTimers(): void {
    for (const machine of Object.values(fleet.machines)) {
      if (Math.max(machine.timerFrom ?? Number.POSITIVE_INFINITY, endOf(machine)) > world.clock.now())
        continue
      expired.set(machine.instanceId, world.clock.now())
      shutDown(machine.instanceId)
    }
  }

  function turnOn(instanceId: string): void {
    const machine = fleet.machines[instanceId]
    if (!machine) return
    machine.isOn = true
    forgetKey(machine)
    if (machine.disk.timer.enabled) startTimer(machine, world.clock.now())
    if (machine.disk.paused === instanceId) resume(machine, world.clock.now())
    else if (machine.disk.enabled) startRke2(machine)
    if (hasTimers) runTimers()
    converge(fleet)
  }

  function turnOff(instanceId: string): void {
    Object.assign(fleet.machines[instanceId] ?? {}, { isOn: false, timerFrom: undefined, rke2: undefined })
  }

  const hypervisor: Hypervisor = {
    ...fake,
    async create(spec) {
      const subnet = world.network.subnets.get(world.instances.get(spec.instanceId)?.subnetId ?? '')
      firstBoot(fleet, spec, subnet?.vpcId ?? '')
      await fake.create(spec)
      turnOn(spec.instanceId)
    },
    async start(instanceId) {
      await fake.start(instanceId)
      turnOn(instanceId)
    },
    async stop(instanceId, options) {
      turnOff(instanceId)
      await fake.stop(instanceId, options)
    },
    async destroy(instanceId) {
      delete fleet.machines[instanceId]
      await fake.destroy(instanceId)
    },
    async saveDisk(instanceId, imageId) {
      const machine = fleet.machines[instanceId]
      if (machine)
        fleet.images[imageId] = structuredClone({
          disk: machine.disk,
          datastore: datastoreOf(fleet, machine),
        })
    },
    onPowerOff(listener) {
      powerOff = listener
    },
  }
  /** `shutdown -h now` */
  function shutDown(instanceId: string): void {
    turnOff(instanceId)
    powerOff(instanceId)
  }
  /** What machines do each second. */
  function tick(): void {
    for (const { instanceId, isOn } of Object.values(fleet.machines)) if (isOn) recordPing(world, instanceId)
    runTimers()
  }
  return { hypervisor, fake, expired, tick, shutDown }
}
