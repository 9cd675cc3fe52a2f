import { readFile } from 'node:fs/promises'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import * as z from 'zod'
import { messageOf } from '../../src/runtime/errors.ts'
import type { PublishedPorts } from './host/access/publish-ports.ts'
import type { HostRoutes } from './host/access/routes.ts'
import { ENDPOINTS_FILE } from './host/launcher/balancer-relays.ts'
import { type Releases, redirectOf } from './host/releases/known-releases.ts'
import type { Cloud } from './machines/create-hypervisor.ts'
import { isOnSite, siteMachine } from './machines/site.ts'
import { faultSchema } from './simulated-aws/fault-options.ts'
import { listExistingResources } from './simulated-aws/world/existing-resources.ts'
import type { World } from './simulated-aws/world/world.ts'

const LISTENER_MS = 10_000

export interface HostApi {
  world: World
  cloud: Cloud
  state: string
  ports: PublishedPorts
  /** Undefined if the host can't reach the machines. */
  hostRoutes: HostRoutes | undefined
  /** Releases in the mirror, newest first. */
  releases: Releases
  /** Adds a version or channel to the mirror, and returns the exact version. Undefined with a simulated RKE2. */
  addRelease?: ((requested: string) => Promise<string>) | undefined
  /** AWS's APIs. */
  aws: (request: IncomingMessage, response: ServerResponse) => Promise<void>
}

const siteRequest = z.strictObject({
  machine: z.int(),
  hostname: z
    .string()
    .regex(/^[a-z0-9-]{1,63}$/, 'hostname: use a-z, 0-9 and -')
    .optional(),
  script: z.string().optional(),
})
const powerRequest = z.strictObject({ node: z.string(), on: z.boolean() })
const portRequest = z.strictObject({ host: z.string(), port: z.int(), hostPort: z.int().min(1).max(65_535) })
const endpoints = z.array(z.object({ addresses: z.array(z.string()), port: z.int(), endpoint: z.string() }))
/**
 * Everything that the host can reach besides AWS's APIs: RKE2's release channels, and under `/_local-cloud/` the local cloud's own routes: `balancers`,
 * `machines`, `ports`, `service-ranges`, `releases`, `site`, `power`, `resources`, `calls`, and `faults` (POST `{ "name": "throttle:RunInstances", "count": 2 }` injects, DELETE removes all).
 */
export function createHostApi({
  world,
  cloud,
  state,
  aws,
  releases,
  addRelease,
  ports,
  hostRoutes,
}: HostApi) {
  const balancers = async () => {
    const known = endpoints.parse(
      JSON.parse(await readFile(join(state, ENDPOINTS_FILE), 'utf8').catch(() => '[]')),
    )
    const namesOf = (addresses: readonly string[]) =>
      Object.entries(cloud.names())
        .filter(([, of]) => of.length > 0 && of.every((address) => addresses.includes(address)))
        .map(([name]) => name)
    return known.map((one) => ({
      names: namesOf(one.addresses),
      ...one,
      endpoint: ports.endpointOf(one) ?? one.endpoint,
    }))
  }
  const routes: Record<string, (request: IncomingMessage) => unknown> = {
    'GET /_local-cloud/balancers': balancers,
    'POST /_local-cloud/ports': async (request) => {
      const { host, port, hostPort } = portRequest.parse(await json(request))
      const listener = () => ({ addresses: cloud.names()[host] ?? [], port })
      // provision-nodes asks while the load balancer is still provisioning.
      const deadline = performance.now() + LISTENER_MS
      while (!ports.isOpen(listener()) && performance.now() < deadline) await sleep(50)
      await ports.publish(hostPort, listener())
      return {}
    },
    'POST /_local-cloud/service-ranges': async (request) => {
      const { cluster, through } = z
        .strictObject({ cluster: z.string(), through: z.array(z.string()).default([]) })
        .parse(await json(request))
      return { range: await hostRoutes?.serviceRange(cluster, through) }
    },
    'GET /_local-cloud/service-ranges': () => hostRoutes?.entries() ?? {},
    'GET /_local-cloud/machines': () => cloud.machines(),
    'GET /_local-cloud/resources': () => listExistingResources(world),
    'GET /_local-cloud/calls': () => Object.fromEntries(world.calls),
    // Machines outside EC2: { "machine": 1, "hostname": "a" } installs one, or reinstalls it. With "script", it runs that on it as root.
    'POST /_local-cloud/site': async (request) => {
      const { machine, hostname, script } = siteRequest.parse(await json(request))
      const spec = siteMachine(machine, hostname)
      if (script !== undefined) return cloud.run(spec.instanceId, script)
      await cloud.hypervisor.destroy(spec.instanceId)
      await cloud.hypervisor.create(spec)
      return { hostname: spec.hostname, address: spec.privateIp }
    },
    'POST /_local-cloud/power': async (request) => {
      await setPower({ world, cloud }, powerRequest.parse(await json(request)))
      return {}
    },
    'POST /_local-cloud/releases': async (request) => {
      const { version } = z.strictObject({ version: z.string() }).parse(await json(request))
      if (!addRelease) throw new Error('this local cloud was started without --rke2')
      return { version: await addRelease(version) }
    },
    'GET /_local-cloud/faults': () => world.faults.pending(),
    'POST /_local-cloud/faults': async (request) => {
      world.faults.inject(faultSchema.parse(await json(request)))
      return world.faults.pending()
    },
    'DELETE /_local-cloud/faults': () => {
      world.faults.clear()
      return world.faults.pending()
    },
  }
  return async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const path = (request.url ?? '/').split('?')[0] ?? '/'
    const channel = path.match(/^\/v1-release\/channels\/([^/]+)$/)?.[1]
    if (channel !== undefined) return redirectToRelease(redirectOf(channel, releases), response)
    if (!path.startsWith('/_local-cloud/')) return aws(request, response)
    const route = routes[`${request.method} ${path}`]
    if (!route) return answer(response, 404, { error: `no such route: ${request.method} ${path}` })
    try {
      answer(response, 200, await route(request))
    } catch (error) {
      answer(response, 400, { error: reasonOf(error) })
    }
  }
}

/** Switches a machine outside EC2, given by its ID in Systems Manager. Off is a power loss, without a shutdown. */
async function setPower(
  { world, cloud }: Pick<HostApi, 'world' | 'cloud'>,
  { node: id, on }: z.output<typeof powerRequest>,
): Promise<void> {
  const node = world.nodes.get(id)
  const [machine, twin] = cloud
    .machines()
    .filter((one) => isOnSite(one) && one.hostname === node?.computerName)
  if (!node || !machine) throw new Error(`no machine outside EC2 is registered as ${id}`)
  if (twin) throw new Error(`several machines have the host name ${machine.hostname}`)
  if (on === machine.on) return
  if (on) return cloud.hypervisor.start(machine.instanceId)
  await cloud.hypervisor.stop(machine.instanceId, { force: true })
  world.nodes.set(id, { ...node, isPoweredOff: true })
}

function reasonOf(error: unknown): string {
  if (error instanceof z.ZodError) return error.issues.map(({ message }) => message).join('; ')
  return messageOf(error)
}

function answer(response: ServerResponse, status: number, body: unknown): void {
  response.writeHead(status, { 'Content-Type': 'application/json' }).end(`${JSON.stringify(body)}\n`)
}

/** Redirects like update.rke2.io: the last path element is the version. */
function redirectToRelease(release: string | undefined, response: ServerResponse): void {
  if (release === undefined) return void response.writeHead(404).end('no such channel\n')
  const location = `https://github.com/rancher/rke2/releases/tag/${encodeURIComponent(release)}`
  response.writeHead(302, { Location: location }).end()
}
