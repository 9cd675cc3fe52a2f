import * as z from 'zod'
import { UserError } from '../../runtime/errors.ts'
import { httpRequest } from '../../runtime/http-request.ts'

// What the local cloud has besides AWS's APIs, see local-cloud/README.md.

const result = z.object({ error: z.string().optional() })
const listeners = z.array(z.object({ names: z.array(z.string()), port: z.int(), endpoint: z.string() }))

/**
 * Where this machine reaches the listeners of a load balancer, by their ports: `{ 6443: '127.0.0.1:40123' }`.
 * @param host the load balancer's DNS name
 */
export async function findRelays(endpoint: string, host: string): Promise<Record<number, string>> {
  const own = listeners.parse(await call(endpoint, 'balancers')).filter(({ names }) => names.includes(host))
  return Object.fromEntries(own.map((listener) => [listener.port, listener.endpoint]))
}

/** A POST, or without a request a GET. */
async function call(endpoint: string, path: string, request?: object, more = {}): Promise<unknown> {
  const options = request ? { method: 'POST', body: JSON.stringify(request) } : { method: 'GET' }
  const { text } = await httpRequest(`${endpoint}/_local-cloud/${path}`, {
    ...options,
    timeoutMs: 30_000,
    ...more,
  })
  return JSON.parse(text)
}

/**
 * Forwards `hostPort` of this machine's loopback to a listener of the load balancer `host`. `findRelays` names it from then on.
 * @returns why that failed, such as EADDRINUSE
 */
export const publishPort = async (
  endpoint: string,
  request: { host: string; port: number; hostPort: number },
): Promise<string | undefined> => result.parse(await call(endpoint, 'ports', request)).error

/**
 * A CIDR that this machine routes to one of the cluster's nodes; undefined if it has no route to them.
 * @param through addresses of the nodes to prefer
 */
export const findServiceRange = async (
  endpoint: string,
  request: { cluster: string; through: readonly string[] },
): Promise<string | undefined> =>
  z.object({ range: z.cidrv4().optional() }).parse(await call(endpoint, 'service-ranges', request)).range

/** The address of the node that gets the requests for that range; undefined if the cluster has none. */
export async function findEntryAddress(endpoint: string, cluster: string): Promise<string | undefined> {
  return z.record(z.string(), z.string()).parse(await call(endpoint, 'service-ranges'))[cluster]
}

/**
 * Cuts or restores the power of a sandbox outside EC2.
 * @param node its ID in Systems Manager
 * @throws UserError if the local cloud has no such machine, or can't start it
 */
export async function setPower(endpoint: string, node: string, on: boolean): Promise<void> {
  const { error } = result.parse(await call(endpoint, 'power', { node, on }))
  if (error)
    throw new UserError(`the local cloud could not power ${on ? 'on' : 'off'} ${node}: ${error}`, {
      code: 'power-not-switched',
    })
}

export const countMachines = async (endpoint: string): Promise<number> =>
  z.array(z.unknown()).parse(await call(endpoint, 'machines')).length

const added = z.union([z.object({ version: z.string() }), z.object({ error: z.string() })])

/** As long as the local cloud waits for the three files of a release. */
const DOWNLOAD_MS = 90 * 60_000

/**
 * Adds a release of RKE2 to the local cloud's mirror, which downloads it unless it is there.
 * @param requested a version or a channel
 * @returns the exact version
 * @throws UserError when there is no such release, or the download fails
 */
export async function addRelease(endpoint: string, requested: string, signal: AbortSignal): Promise<string> {
  const answer = added.parse(
    await call(endpoint, 'releases', { version: requested }, { timeoutMs: DOWNLOAD_MS, signal }),
  )
  if ('version' in answer) return answer.version
  throw new UserError(`rke2-version: ${answer.error.replace(/^--rke2: /, '')}`, {
    code: 'release-unavailable',
  })
}
