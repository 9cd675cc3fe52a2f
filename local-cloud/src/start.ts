import { rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { createInterface } from 'node:readline'
import { UserError } from '../../src/runtime/errors.ts'
import { KEEP_HOST_NETWORK } from './host/access/host-network.ts'
import { createBalancerRelays } from './host/launcher/balancer-relays.ts'
import type { DiskPlan } from './host/launcher/check-disk.ts'
import { type CloudEvent, cloudEvent, PULLS } from './host/launcher/cloud-event.ts'
import { forwardDns } from './host/launcher/forward-dns.ts'
import { planHostResources, withHostResources } from './host/launcher/host-resources.ts'
import { type HostServices, serveHostServices } from './host/launcher/host-services.ts'
import { dialRegistry, serveImagePulls } from './host/launcher/image-pulls.ts'
import type { NamespaceAccess } from './host/launcher/namespace-access.ts'
import { openRelay } from './host/launcher/relay.ts'
import initScript from './host/launcher/scripts/cloud-init.sh'
import { type CloudProcess, spawnCloud } from './host/launcher/spawn-cloud.ts'
import { makeStateDirectory } from './host/launcher/state-directory.ts'
import { withUplink } from './host/launcher/uplink.ts'
import type { ReleaseDisk } from './host/preinstall/release-disk.ts'
import { needsSimulatedCilium, type Release } from './host/releases/inspect-release.ts'
import type { Mode } from './host/releases/mode.ts'
import { type Artifacts, describeParts } from './host/releases/open-artifacts.ts'
import type { Tools } from './host/tools/ensure-tools.ts'
import type { ControlPlaneSetup } from './host/tools/kubernetes/ensure-control-plane.ts'
import { MIRROR_NAME } from './machines/mirror.ts'
import type { FaultSettings } from './simulated-aws/fault-options.ts'

export interface StartOptions {
  /** Path of the bundle that contains this program. */
  program: string
  /** Directory in which the state directory is created. */
  base: string
  access: NamespaceAccess
  /** Loopback port of the APIs; 0 picks a free one. */
  port: number
  speed: number
  region: string
  tools: Tools
  setup: ControlPlaneSetup
  rke2: Mode
  /** The user's mirror of RKE2. Without one, simulated releases are built on first request. */
  artifacts: Artifacts | undefined
  /** Downloads another release into that mirror; undefined if it is a fixed one. */
  fetchRelease: ((requested: string) => Promise<Release>) | undefined
  /** Whether machines and their pods reach the internet. */
  hasUplink: boolean
  disks: DiskPlan | undefined
  releaseDisk: ReleaseDisk | undefined
  /** What the ready line names as kubectl. */
  kubectl: string
  /** Directory of the real SSM agent's programs; empty for the simulated agent. */
  ssmAgent: string
  faults: FaultSettings
  /** IAM policy, as JSON text, that applies to calls with the announced key. */
  userPolicy: string | undefined
  orgPolicy?: string | undefined
  /** Whether AWS refuses what it refuses to new accounts. */
  isNewAccount: boolean
  /** What the errors of the simulated RKE2 name as the way to a real RKE2. */
  realCluster: string | undefined
  /** Stop at the end of standard input, for callers that the cloud must not outlive. */
  stopWithStdin: boolean
  /** The caller gets the terminal's signals too, and still needs the cloud for its own cleanup. */
  sharesTerminal: boolean
}

/**
 * Starts the cloud in its own namespaces, relays connections to it, and prints one line of JSON when it is ready. Deletes
 * everything at SIGINT, SIGTERM or SIGHUP.
 * @throws UserError when the cloud exits by itself.
 */
export async function start(options: StartOptions): Promise<void> {
  const { access, base } = options
  const state = makeStateDirectory(base, ['store', 'balancers'])
  // Clean up, whatever goes wrong from here on.
  process.on('exit', () => rmSync(state, { recursive: true, force: true }))
  await serveImagePulls(join(state, PULLS), dialRegistry, serveHostServices(hostServices(options)))
  const cloud = launch(options, options.hasUplink ? withUplink(access, state) : access, state)
  let stopping = false
  const stop = () => {
    stopping = true
    cloud.stop()
  }
  process.on('SIGTERM', stop)
  for (const signal of ['SIGINT', 'SIGHUP'] as const)
    process.on(signal, () => options.sharesTerminal || stop())
  if (options.stopWithStdin) process.stdin.on('end', stop).on('error', stop).resume()
  follow(cloud, state, async ({ event: _, ...started }) => {
    const relay = await openRelay(join(state, 'api.sock'), options.port)
    console.log(JSON.stringify({ ...readyOf(relay.port, options), ...started }))
  })
  await cloud.ended
  if (!stopping) throw new UserError('the local cloud exited unexpectedly', { hint: 'See its output above.' })
}

const hostServices = ({ hasUplink, fetchRelease }: StartOptions): HostServices => ({
  ...(hasUplink && {
    '/dns/udp': (query) => forwardDns('udp', query),
    '/dns/tcp': (query) => forwardDns('tcp', query),
  }),
  ...(fetchRelease && {
    '/releases': async (requested) => {
      const release = await fetchRelease(requested.toString())
      return JSON.stringify({ version: release.version, withSimulatedCilium: needsSimulatedCilium(release) })
    },
  }),
})

function launch(options: StartOptions, access: NamespaceAccess, state: string): CloudProcess {
  const init = join(state, 'init.sh')
  writeFileSync(init, initScript)
  const { rke2, program, speed, region, tools, setup, ssmAgent, artifacts, faults } = options
  const hostResources = rke2 === 'real' ? planHostResources(basename(state)) : undefined
  const { root, command } = hostResources ? withHostResources(access, state, hostResources) : access
  const mirror = artifacts && {
    directory: artifacts.directory,
    versions: artifacts.releases.map(({ version }) => version),
    withSimulatedCilium: artifacts.releases.filter(needsSimulatedCilium).map(({ version }) => version),
    withoutArchives: artifacts.releases.filter((one) => one.archiveBytes).map(({ version }) => version),
    canFetch: options.fetchRelease !== undefined,
  }
  const { controlPlane, kubernetes } = setup
  const settings = {
    rke2,
    state,
    speed,
    region,
    tools,
    controlPlane,
    kubernetes,
    ssmAgent,
    mirror,
    hostResources,
    userNamespace: !root,
    faults,
    userPolicy: options.userPolicy,
    orgPolicy: options.orgPolicy,
    isNewAccount: options.isNewAccount,
    hasUplink: options.hasUplink,
    disks: options.disks,
    releaseDisk: options.releaseDisk,
    realCluster: options.realCluster,
  }
  const cloud = ['bash', init, state, process.execPath, program, 'run-cloud', JSON.stringify(settings)]
  return spawnCloud(root, [...(root ? KEEP_HOST_NETWORK : []), ...command, ...cloud], state)
}

function follow(
  cloud: CloudProcess,
  state: string,
  onReady: (event: Extract<CloudEvent, { event: 'ready' }>) => Promise<void>,
): void {
  const setBalancers = createBalancerRelays(state)
  let last: Promise<void> = Promise.resolve()
  createInterface({ input: cloud.stdout }).on('line', (line) => {
    const event = cloudEvent.parse(JSON.parse(line))
    last = last.then(() => (event.event === 'ready' ? onReady(event) : setBalancers(event.sockets)))
  })
}

const readyOf = (port: number, { rke2, region, artifacts, setup, kubectl }: StartOptions) => ({
  endpoint: `http://127.0.0.1:${port}`,
  region,
  channelUrl: `http://127.0.0.1:${port}/v1-release/channels`,
  artifactUrl: `http://${MIRROR_NAME}/rke2`,
  parts: describeParts(artifacts),
  rke2,
  hasHubble: !artifacts?.releases.some(needsSimulatedCilium),
  controlPlane: setup.description,
  kubectl,
  pid: process.pid,
})
