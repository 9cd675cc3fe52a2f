import type { Hypervisor, MachineSpec } from '../../../local-cloud/src/machines/hypervisor.ts'
import { recordHypervisor } from '../../../local-cloud/src/services/record-hypervisor.ts'
import type { Answer } from '../../../local-cloud/src/services/recorded-agent.ts'
import type { World } from '../../../local-cloud/src/world/world.ts'
import { converge, datastoreOf } from './kubernetes.ts'
import { type Disk, editConfig, emptyDisk, type Fleet, type Machine, startRke2 } from './machine.ts'
import { settingsOf } from './script-settings.ts'

/** When a machine shuts itself down, in milliseconds since the epoch. */
export const endOf = ({ disk: { timer } }: Machine): number => (timer.moved ?? timer.atLaunch) * 1000

/** How long the timer that a script writes waits after a reboot. Earlier releases have no such time. */
const graceOf = (script: string): number => Number(/GRACE_SECONDS=(\d+)/.exec(script)?.[1] ?? 0)

function startTimer(machine: Machine, now: number): void {
  const { timer } = machine.disk
  machine.timerFrom ??= now + (timer.hasRun ? timer.graceSeconds * 1000 : 0)
  timer.hasRun = true
}

/** timer.sh, if the script has it. A timer that runs goes on as it is. */
export function writeTimer({ disk: { timer } }: Machine, script: string): void {
  if (graceOf(script)) Object.assign(timer, { graceSeconds: graceOf(script), hasRun: true })
}

/** resume.sh */
export function resume(machine: Machine, now: number): void {
  machine.disk.paused = undefined
  machine.disk.timer.enabled = true
  startTimer(machine, now)
  startRke2(machine)
}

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

/** Recorded machines with a disk, and the timer that shuts them down. */
export function poweredMachines(world: World, fleet: Fleet, answer: Answer) {
  const recorded = recordHypervisor({ world, answer })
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
    if (machine.disk.timer.enabled) startTimer(machine, world.clock.now())
    if (machine.disk.paused === instanceId) resume(machine, world.clock.now())
    else if (machine.disk.enabled) startRke2(machine)
    runTimers()
    converge(fleet)
  }

  function turnOff(instanceId: string): void {
    Object.assign(fleet.machines[instanceId] ?? {}, { isOn: false, timerFrom: undefined, rke2: undefined })
  }

  const hypervisor: Hypervisor = {
    ...recorded,
    async create(spec) {
      const subnet = world.network.subnets.get(world.instances.get(spec.instanceId)?.subnetId ?? '')
      firstBoot(fleet, spec, subnet?.vpcId ?? '')
      await recorded.create(spec)
      turnOn(spec.instanceId)
    },
    async start(instanceId) {
      await recorded.start(instanceId)
      turnOn(instanceId)
    },
    async stop(instanceId, options) {
      turnOff(instanceId)
      await recorded.stop(instanceId, options)
    },
    async destroy(instanceId) {
      delete fleet.machines[instanceId]
      await recorded.destroy(instanceId)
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
  return { hypervisor, recorded, expired, runTimers, shutDown }
}
