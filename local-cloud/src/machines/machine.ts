import { once } from 'node:events'
import { readFile, rm } from 'node:fs/promises'
import type { Server } from 'node:http'
import { join, relative } from 'node:path'
import { createMachineCgroups } from './cgroups.ts'
import { createDisk, removeDisk, saveDisk } from './disk.ts'
import { enter } from './enter.ts'
import type { MachineSpec } from './hypervisor.ts'
import { pidInside, processesOf, signalAll } from './processes.ts'
import { runScript } from './run-script.ts'
import { bootSandbox, type Sandbox } from './sandbox.ts'
import type { Store } from './store.ts'
import { createControlServer } from './units/control-server.ts'
import { createJournal } from './units/journal.ts'
import type { NotifySockets } from './units/notify-sockets.ts'
import type { ServiceHost } from './units/service-host.ts'
import { createUnitFiles } from './units/unit-files.ts'
import { createUnitManager, type UnitManager } from './units/unit-manager.ts'

export interface Machine {
  spec: MachineSpec
  /** Pid of its init process in the cloud's pid namespace; undefined when it is off. */
  init(): number | undefined
  /** Resolves when the machine has booted. Enabled units may still be starting. */
  powerOn(): Promise<void>
  powerOff(options: { force: boolean }): Promise<void>
  /** Deletes the disk of a machine that is off. */
  discard(): Promise<void>
  /** Copies its disk for an image. @throws Error when it is on: files would be half written */
  save(imageId: string): Promise<void>
  console(): string
  /** Runs a script as root, as in a login shell. @throws Error when the machine is off */
  run(script: string): Promise<{ code: number; output: string }>
}

export interface MachineOptions {
  spec: MachineSpec
  store: Store
  speed: number
  report: (error: unknown) => void
  notifySockets: NotifySockets
  /** Returns an unused name for the router's end of the machine's veth. */
  nextLink: () => string
  /** Called when the guest shut itself down, but not for a reboot. */
  onPowerOff: () => void
  /** Called whenever the machine has booted or is off. */
  onPower: (isOn: boolean) => void
}

/** EC2 keeps the last 64 KB of console output. */
const CONSOLE_BYTES = 65_536
/** Time for processes to exit at shutdown before they are killed, milliseconds. */
const SHUTDOWN_MS = 2_000

interface Running {
  sandbox: Sandbox
  manager: UnitManager
  control: Server
}

/** Creates a machine with its disk. `powerOn` boots it. */
export async function createMachine({
  spec,
  store,
  speed,
  report,
  notifySockets,
  nextLink,
  onPowerOff,
  onPower,
}: MachineOptions): Promise<Machine> {
  const disk = join(store.path, 'machines', spec.instanceId)
  const journal = createJournal(Date.now)
  let consoleText = ''
  let running: Running | undefined
  const writeConsole = (line: string) => {
    consoleText = `${consoleText}${line}\n`.slice(-CONSOLE_BYTES)
  }
  await createDisk(disk, spec, store)

  const notifyPath = relative(process.cwd(), join(disk, 'control/notify'))
  const hostOf = (sandbox: Sandbox): ServiceHost => ({
    notifySocket: async () => {
      await notifySockets.listen(notifyPath, (notification) => running?.manager.notify(notification))
      return '/run/local-cloud/notify'
    },
    findProcess: (pid) => processesOf(sandbox.init).find((each) => pidInside(each) === pid),
    launch: (launch) => enter({ init: sandbox.init, groups: sandbox.groups, ...launch }),
    readFile: (path) => readFile(join(`/proc/${sandbox.init}/root`, path), 'utf8').catch(() => undefined),
    journal,
    speed,
    console: writeConsole,
  })

  const powerOn = async () => {
    const cgroups = await createMachineCgroups(store.hostResources?.cgroups ?? [], spec.instanceId)
    const sandbox = await bootSandbox({ spec, store, disk, cgroups, link: nextLink() })
    writeConsole(`${spec.hostname} login: `)
    const files = createUnitFiles(() => `/proc/${sandbox.init}/root`)
    const manager = createUnitManager(files, hostOf(sandbox))
    const power = (kind: 'poweroff' | 'reboot') =>
      void powerOff({ force: false }).then(() => (kind === 'reboot' ? powerOn() : onPowerOff()))
    const control = createControlServer({
      manager,
      files,
      journal,
      hostname: spec.hostname,
      speed,
      power,
      report,
    })
    const mine: Running = { sandbox, manager, control }
    running = mine
    onPower(true)
    await listenAt(control, join(disk, 'control/manager.sock'))
    void sandbox.ended.catch(report).then(() => {
      if (running !== mine) return
      forget(mine)
      onPowerOff()
    })
    await manager.startEnabled()
  }
  const forget = ({ manager, control }: Running) => {
    running = undefined
    onPower(false)
    notifySockets.close(notifyPath)
    manager.abandonAll()
    control.close()
    control.closeAllConnections()
  }
  const powerOff = async ({ force }: { force: boolean }) => {
    const mine = running
    if (!mine) return
    if (!force) await shutDown(mine)
    forget(mine)
    await mine.sandbox.cutPower()
  }

  return {
    spec,
    init: () => running?.sandbox.init,
    powerOn,
    powerOff,
    discard: () => removeDisk(disk),
    save: (imageId) => saveDisk(disk, store, imageId),
    console: () => consoleText,
    run: (script) => {
      if (!running) throw new Error(`${spec.hostname} is off`)
      const { init, groups } = running.sandbox
      return runScript({ init, groups }, script)
    },
  }
}

/** Stops the units as configured, then signals the remaining processes. */
async function shutDown({ manager, sandbox }: Running): Promise<void> {
  const limit = new Promise<void>((resolve) => setTimeout(resolve, SHUTDOWN_MS).unref())
  await Promise.race([manager.stopAll(), limit])
  signalAll(processesOf(sandbox.init), 'SIGTERM')
  for (let left = 20; left > 0 && processesOf(sandbox.init).length; left--)
    await new Promise((resolve) => setTimeout(resolve, 50))
}

async function listenAt(server: Server, path: string): Promise<void> {
  await rm(path, { force: true })
  // Socket paths are limited to 107 bytes, and the state directory may be deep, so use a relative path.
  server.listen(relative(process.cwd(), path))
  await once(server, 'listening')
}
