import { createServer, type IncomingMessage } from 'node:http'
import { connect } from 'node:net'
import type { Duplex } from 'node:stream'
import { movePrefix, prefixOf } from './address-prefix.ts'
import { type BalancerSocket, createBalancers } from './balancer.ts'
import { deleteSavedDisk } from './disk.ts'
import { API_ADDRESS, INTERNET_ADDRESS, METADATA_ADDRESS, RESOLVER_ADDRESS, S3_ADDRESS } from './firewall.ts'
import type { Hypervisor, MachineSpec } from './hypervisor.ts'
import { createMachine, type Machine } from './machine.ts'
import { createMetadataService } from './metadata-service.ts'
import { bucketName, MIRROR_NAME } from './mirror.ts'
import { probeHttps } from './probe-https.ts'
import { createQueue } from './queue.ts'
import { type RequestHandler, requestListener, type UpgradeHandler } from './request-listener.ts'
import { type Forward, type Names, startResolver } from './resolver.ts'
import { createRouter, probeTcp } from './router.ts'
import { routedIpOf } from './sandbox.ts'
import { isOnSite } from './site.ts'
import { type Programs, prepareStore, type Store } from './store.ts'
import { createNotifySockets } from './units/notify-sockets.ts'

export interface HypervisorOptions {
  store: Store
  programs: Programs
  /** Waits inside machines are divided by this factor. */
  speed: number
  /** The control plane that servers start: light, upstream, or upstream if its programs are available (auto). */
  controlPlane: string
  /** What the errors of the simulated RKE2 name as the way to a real RKE2. */
  realCluster?: string | undefined
  /** Directory for the load balancers' Unix sockets, which the launcher connects to. */
  balancerDirectory: string
  onBalancerSockets: (sockets: BalancerSocket[]) => void
  /** Gets the running machines whenever they change, in the order in which they were powered on. */
  onRunning?: ((machines: MachineSpec[]) => void) | undefined
  /** Resolves the names that the VPC doesn't have. */
  forwardDns?: Forward | undefined
  /** Called for errors that happen after the response was sent. */
  report: (error: unknown) => void
}

/** A machine, as listed by the host API. */
interface MachineView {
  instanceId: string
  privateIp: string
  /** By which the host reaches it. */
  routedIp: string
  hostname: string
  on: boolean
  /** Pid of its init process in the cloud's pid namespace; undefined when it is off. */
  init: number | undefined
}

export interface Cloud {
  hypervisor: Hypervisor
  machines(): MachineView[]
  names(): Names
  /** Runs a script as root on a machine, as in a login shell. */
  run(instanceId: string, script: string): Promise<{ code: number; output: string }>
  /**
   * Starts the services on the link-local addresses. `handle` serves requests for the APIs and the mirror. `pulls` is the socket that
   * serves image pulls, if there is one.
   */
  serve(handle: RequestHandler, upgrade?: UpgradeHandler, pulls?: string): Promise<void>
}

/** Must run in its own mount, network and pid namespaces: this network namespace becomes the VPC's router. */
export async function createHypervisor(options: HypervisorOptions): Promise<Cloud> {
  const { store, programs, speed, balancerDirectory, onBalancerSockets, report } = options
  const { controlPlane, realCluster } = options
  await prepareStore(store, programs, { speed, controlPlane, realCluster })
  const router = createRouter()
  const balancers = createBalancers({ ...router, directory: balancerDirectory, onBalancerSockets })
  const notifySockets = createNotifySockets(report)
  const machines = new Map<string, Machine>()
  const running = new Set<MachineSpec>()
  const powerOffListeners: ((instanceId: string) => void)[] = []
  const inOrder = createQueue()
  let names: Names = {}
  let links = 0
  await router.setFirewall([])

  const machineOf = (instanceId: string): Machine => {
    const machine = machines.get(instanceId)
    if (!machine) throw new Error(`the machine ${instanceId} does not exist`)
    return machine
  }
  const applyHopLimits = () =>
    inOrder('hop limits', () => router.setHopLimits([...machines.values()].map((one) => one.spec)))
  const byAddress = (address: string) =>
    [...machines.values()].find(({ spec }) => routedIpOf(spec) === address)
  /** With addresses as the machine that asks knows them. */
  const namesFor = (asker: string): Names => {
    const own = prefixOf(byAddress(asker)?.spec.privateIp ?? asker)
    return Object.fromEntries(
      Object.entries(names).map(([name, all]) => [
        name,
        all.map((one) => movePrefix(one, prefixOf(asker), own)),
      ]),
    )
  }

  const hypervisor: Hypervisor = {
    create: (spec) =>
      inOrder(spec.instanceId, async () => {
        // A load balancer may have used the address before, and the router still has it for its health checks.
        await router.releaseAddress(routedIpOf(spec))
        const machine = await createMachine({
          spec,
          store,
          speed,
          report,
          notifySockets,
          nextLink: () => `vm${++links}`,
          onPower: (isOn) => {
            running[isOn ? 'add' : 'delete'](spec)
            options.onRunning?.([...running])
          },
          onPowerOff: () => {
            for (const listener of powerOffListeners) listener(spec.instanceId)
          },
        })
        machines.set(spec.instanceId, machine)
        await Promise.all([applyHopLimits(), machine.powerOn()])
      }),
    start: (id) => inOrder(id, () => machineOf(id).powerOn()),
    stop: (id, how) => inOrder(id, () => machineOf(id).powerOff(how)),
    destroy: (id) =>
      inOrder(id, async () => {
        // An instance whose launch failed has no machine.
        const machine = machines.get(id)
        await machine?.powerOff({ force: true })
        await machine?.discard()
        machines.delete(id)
      }),
    setHopLimit: (id, hops) =>
      inOrder(id, () => {
        machineOf(id).spec.hopLimit = hops
        return applyHopLimits()
      }),
    saveDisk: (id, imageId) => inOrder(id, () => machineOf(id).save(imageId)),
    deleteDisk: (imageId) => deleteSavedDisk(store, imageId),
    consoleOutput: (id) => machines.get(id)?.console() ?? '',
    onPowerOff: (listener) => void powerOffListeners.push(listener),
    setFirewall: (rules, limits) => inOrder('firewall', () => router.setFirewall(rules, limits)),
    setBalancers: (listeners) => inOrder('balancers', () => balancers.set(listeners)),
    setNames(next) {
      names = {
        ...next,
        [MIRROR_NAME]: [INTERNET_ADDRESS],
        [bucketName(programs.agent.region)]: [S3_ADDRESS],
      }
    },
    async probeTcp(probe) {
      await router.claimAddress(probe.from)
      return probeTcp(probe)
    },
    async probeHttps(probe) {
      await router.claimAddress(probe.from)
      return probeHttps(probe)
    },
  }
  hypervisor.setNames({})

  return {
    hypervisor,
    names: () => names,
    run: async (id, script) => machineOf(id).run(script),
    machines: () =>
      [...machines.values()].map(({ spec, init }) => ({
        instanceId: spec.instanceId,
        privateIp: spec.privateIp,
        routedIp: routedIpOf(spec),
        hostname: spec.hostname,
        on: init() !== undefined,
        init: init(),
      })),
    async serve(handle, upgrade = (_request, socket) => void socket.destroy(), pulls) {
      const metadata = createMetadataService({
        now: Date.now,
        treeOf: (address) => {
          const spec = byAddress(address)?.spec
          if (!spec || isOnSite(spec)) return undefined
          return {
            ...(spec.userData === undefined ? {} : { 'user-data': spec.userData }),
            ...spec.metadata(),
          }
        },
      })
      await startResolver(RESOLVER_ADDRESS, namesFor, options.forwardDns)
      await new Promise<void>((resolve) => metadata.listen(80, METADATA_ADDRESS, resolve))
      for (const address of [API_ADDRESS, S3_ADDRESS, INTERNET_ADDRESS]) {
        const server = createServer(requestListener(handle, report)).on('upgrade', upgrade)
        if (pulls && address === INTERNET_ADDRESS) server.on('connect', relayPull(pulls))
        await new Promise<void>((resolve) => server.listen(80, address, resolve))
      }
    },
  }
}

/** Forwards a machine's CONNECT request to the image pull proxy outside these namespaces. */
const relayPull = (socketPath: string) => (request: IncomingMessage, client: Duplex, head: Buffer) => {
  const outside = connect(socketPath)
  outside.on('error', () => client.destroy()).on('close', () => client.destroy())
  client.on('error', () => outside.destroy()).on('close', () => outside.destroy())
  outside.write(`CONNECT ${request.url} HTTP/1.1\r\nHost: ${request.url}\r\n\r\n`)
  outside.write(head)
  client.pipe(outside).pipe(client)
}
