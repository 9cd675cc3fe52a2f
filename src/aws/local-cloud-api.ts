import * as z from 'zod'
import { UserError } from '../kit/errors.ts'
import { httpRequest } from '../kit/http-request.ts'

// What the local cloud has besides AWS's APIs, see local-cloud/README.md.

const listeners = z.array(z.object({ names: z.array(z.string()), port: z.int(), endpoint: z.string() }))

/**
 * Where this machine reaches the listeners of a load balancer, by their ports: `{ 6443: '127.0.0.1:40123' }`.
 * @param host the load balancer's DNS name
 */
export async function findRelays(endpoint: string, host: string): Promise<Record<number, string>> {
  const { text } = await httpRequest(`${endpoint}/_local-cloud/balancers`, {
    method: 'GET',
    timeoutMs: 30_000,
  })
  const own = listeners.parse(JSON.parse(text)).filter(({ names }) => names.includes(host))
  return Object.fromEntries(own.map((listener) => [listener.port, listener.endpoint]))
}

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
  const body = JSON.stringify({ version: requested })
  const options = { method: 'POST', timeoutMs: DOWNLOAD_MS, body, signal }
  const answer = added.parse(
    JSON.parse((await httpRequest(`${endpoint}/_local-cloud/releases`, options)).text),
  )
  if ('version' in answer) return answer.version
  throw new UserError(`rke2-version: ${answer.error.replace(/^--rke2: /, '')}`)
}
