import { once } from 'node:events'
import { chmod } from 'node:fs/promises'
import { createServer } from 'node:http'
import { dirname, join } from 'node:path'
import * as z from 'zod'
import { systemClock } from '../../src/runtime/clock.ts'
import { describeError } from '../../src/runtime/errors.ts'
import { createPublishedPorts } from './host/access/publish-ports.ts'
import { createHostRoutes, type Uplink } from './host/access/routes.ts'
import { diskPlan } from './host/launcher/check-disk.ts'
import { type CloudEvent, PULLS } from './host/launcher/cloud-event.ts'
import { askLauncher } from './host/launcher/host-services.ts'
import { releaseDisk } from './host/preinstall/release-disk.ts'
import { shareRelease } from './host/preinstall/share-release.ts'
import { hostArchitecture } from './host/releases/architecture.ts'
import { RELEASES, type Releases } from './host/releases/known-releases.ts'
import { mode } from './host/releases/mode.ts'
import { controlPlaneChoice } from './host/tools/kubernetes/control-plane-choice.ts'
import { createHostApi } from './host-api.ts'
import { hostResourcesSchema } from './machines/cgroups.ts'
import { createHypervisor } from './machines/create-hypervisor.ts'
import { bucketName, createMirror, MIRROR_NAME } from './machines/mirror.ts'
import { requestListener } from './machines/request-listener.ts'
import { routedIpOf } from './machines/sandbox.ts'
import { tunnelToMachine } from './machines/tunnel-to-machine.ts'
import { nameStandIns } from './name-stand-ins.ts'
import { addRelease, simulatedReleases, userMirrorSchema, userReleases } from './serve-releases.ts'
import { faultSettings } from './simulated-aws/fault-options.ts'
import { authorityOf } from './simulated-aws/services/authority.ts'
import { createServices } from './simulated-aws/services/create-services.ts'
import { serveS3 } from './simulated-aws/services/s3/serve-s3.ts'
import { createSessionChannels } from './simulated-aws/services/ssm/sessions/channels.ts'
import { createSessionGateway } from './simulated-aws/services/ssm/sessions/gateway.ts'
import { createWire } from './simulated-aws/wire/create-wire.ts'
import { formatFault } from './simulated-aws/world/faults.ts'
import { policySchema } from './simulated-aws/world/policy.ts'
import { createWorld } from './simulated-aws/world/world.ts'

const Settings = z.object({
  rke2: mode,
  state: z.string(),
  speed: z.number(),
  region: z.string(),
  tools: z.object({
    etcd: z.string(),
    etcdctl: z.string(),
    kubectl: z.string(),
    helm: z.string(),
    site: z.string(),
  }),
  ssmAgent: z.string(),
  controlPlane: controlPlaneChoice,
  kubernetes: z.record(z.string(), z.string()),
  userNamespace: z.boolean(),
  faults: faultSettings,
  userPolicy: policySchema.optional(),
  orgPolicy: policySchema.optional(),
  isNewAccount: z.boolean(),
  hasUplink: z.boolean(),
  disks: diskPlan.optional(),
  realCluster: z.string().optional(),
  releaseDisk: releaseDisk.optional(),
  mirror: userMirrorSchema.optional(),
  hostResources: hostResourcesSchema.optional(),
})

const report = (error: unknown) => console.error(describeError(error))

/** Undefined if the host can't have routes to the machines. */
function readUplink(): Uplink | undefined {
  const [address, prefix] = process.env['LOCAL_CLOUD_UPLINK']?.split(' ') ?? []
  if (address && !prefix)
    console.error(
      'warning: this machine has routes for all private ranges that the local cloud could use, so it reaches nodes and Services only through expose',
    )
  return address && prefix ? { address, prefix } : undefined
}

const emit = (event: CloudEvent) => console.log(JSON.stringify(event))

/**
 * Runs the cloud itself, in its own namespaces: APIs, machines and network in one process.
 * @param program path of the bundle that contains this program; the nodes' programs are next to it
 */
export async function runCloud(program: string, settings: string): Promise<void> {
  const given = Settings.parse(JSON.parse(settings))
  const { rke2, state, speed, region, tools, controlPlane, kubernetes, ssmAgent } = given
  const { userNamespace, mirror: userMirror, hostResources, faults } = given
  const bundled = (name: string) => join(dirname(program), name)
  // Keeps the relative paths of sockets below the limit of 107 bytes.
  process.chdir(state)
  const hasRealCilium =
    rke2 === 'real' &&
    userMirror?.versions.some((version) => !userMirror.withSimulatedCilium.includes(version))
  const store = {
    path: join(state, 'store'),
    overlayOptions: userNamespace ? ',userxattr' : '',
    hostResources,
    hasRealCilium,
    hasUplink: given.hasUplink,
    servers: given.disks?.nodes.servers,
    ...(await shareRelease(given, join(state, 'store'), console.error)),
  }
  const launcher = join(state, PULLS)
  const uplink = readUplink()
  const routes = uplink && createHostRoutes(uplink)
  const ports = createPublishedPorts()
  const cloud = await createHypervisor({
    store,
    speed,
    controlPlane,
    realCluster: given.realCluster,
    report,
    forwardDns: given.hasUplink
      ? (transport, query) => askLauncher(launcher, `/dns/${transport}`, query)
      : undefined,
    balancerDirectory: join(state, 'balancers'),
    programs: {
      node: process.execPath,
      ...tools,
      agent: { bundle: bundled('agent.js'), real: ssmAgent, region },
      kubernetes,
    },
    onBalancerSockets(sockets) {
      ports.setListeners(sockets)
      emit({ event: 'balancers', sockets })
    },
    onRunning(machines) {
      const running = machines.map((spec) => ({
        address: routedIpOf(spec),
        cluster: world.tags.get(spec.instanceId)?.['rke2-action:cluster'],
      }))
      routes?.setMachines(running).catch(report)
    },
  })
  const world = createWorld({
    clock: systemClock,
    vpcPrefix: uplink?.prefix,
    speed,
    region,
    signal: new AbortController().signal,
    throttles: faults.throttling === 'aws',
    userPolicy: given.userPolicy,
    orgPolicy: given.orgPolicy,
    isNewAccount: given.isNewAccount,
    onFault: (fault) => console.error(formatFault(fault)),
  })
  for (const fault of faults.faults) world.faults.inject(fault)
  if (faults.seed !== undefined) world.faults.injectRandom(faults.seed)
  const channels = createSessionChannels(world)
  const handlers = createServices(world, cloud.hypervisor, { report, channels })
  const authority = authorityOf(world)
  const gateway = createSessionGateway({ handlers, authority, region, channels })
  const aws = nameStandIns(
    serveS3(world, gateway.before(createWire(handlers, { region, authority })), join(state, 's3')),
    () => ({ rke2, cilium: userMirror?.withSimulatedCilium.length ? 'simulated' : rke2 }),
  )
  // Channels keep pointing to the releases of the start.
  const releases: Releases = userMirror ? [...userMirror.versions] : RELEASES
  const fetchRelease = (version: string) => askLauncher(launcher, '/releases', version)
  const add = userMirror && ((version: string) => addRelease(userMirror, version, fetchRelease))
  const releaseOptions = { directory: join(store.path, 'artifacts'), arch: hostArchitecture(), bundled }
  const mirror = createMirror(
    userMirror ? userReleases(userMirror, releaseOptions, fetchRelease) : simulatedReleases(releaseOptions),
  )
  const mirrorNames = [MIRROR_NAME, bucketName(region)]
  await cloud.serve(
    (request, response) =>
      mirrorNames.includes(request.headers.host ?? '') ? mirror(request, response) : aws(request, response),
    gateway.upgrade,
    // The launcher pulls images for the machines.
    rke2 === 'real' ? launcher : undefined,
  )
  const socket = join(state, 'api.sock')
  const hostServer = createServer(
    requestListener(
      createHostApi({ world, cloud, state, aws, releases, addRelease: add, ports, hostRoutes: routes }),
      report,
    ),
  )
  hostServer.on('upgrade', gateway.upgrade).on('connect', tunnelToMachine(cloud.names)).listen(socket)
  await once(hostServer, 'listening')
  // The launcher may run as another user. The directory's mode keeps everybody else out.
  await chmod(socket, 0o666)
  emit({ event: 'ready', ...world.userKey, isPreinstalled: store.preinstalled !== undefined })
}
