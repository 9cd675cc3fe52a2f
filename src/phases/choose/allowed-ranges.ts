import { RUNNER } from '../../decisions/settings/access.ts'
import type { ClusterSpec } from '../../decisions/settings/spec.ts'
import { hintOf, messageOf, UserError } from '../../runtime/errors.ts'
import { fetchWithRetry } from '../../runtime/http-request.ts'
import type { RetryOptions } from '../../runtime/retry-request.ts'

const TIMEOUT_MS = 10_000
const ADDRESS = /^\d{1,3}(\.\d{1,3}){3}$/

/** Ranges outside the VPC. */
export interface ClientRanges {
  /** The ranges that may reach the API. */
  readonly allowed: readonly string[]
  /** The ranges that may reach the exposed ports. */
  readonly exposed: readonly string[]
}

/** The ranges in the settings, with `runner` replaced by its public address. @throws UserError when that can't be determined */
export async function clientRanges(spec: ClusterSpec, retry: RetryOptions = {}): Promise<ClientRanges> {
  const { allowedCidrs, expose, exposeCidrs, addressUrl } = spec
  const exposed = exposeCidrs.length ? exposeCidrs : allowedCidrs
  const ranges = { allowed: allowedCidrs, exposed: expose.length ? exposed : [] }
  if (![...ranges.allowed, ...ranges.exposed].includes(RUNNER)) return ranges
  const input = ranges.allowed.includes(RUNNER) ? 'allowed-cidrs' : 'expose-cidrs'
  const own = `${await ownAddress(addressUrl, input, retry)}/32`
  const resolve = (some: readonly string[]) => some.map((range) => (range === RUNNER ? own : range))
  return { allowed: resolve(ranges.allowed), exposed: resolve(ranges.exposed) }
}

async function ownAddress(url: string, input: string, retry: RetryOptions): Promise<string> {
  const answer = await fetchWithRetry(url, { method: 'GET', timeoutMs: TIMEOUT_MS, ...retry }).catch(
    (cause) => {
      retry.signal?.throwIfAborted()
      throw unknownAddress(input, `${url}: ${messageOf(cause)}`, cause)
    },
  )
  const address = answer.text.trim()
  if (ADDRESS.test(address)) return address
  throw unknownAddress(input, `${url} did not return an IPv4 address (status ${answer.status})`)
}

const unknownAddress = (input: string, what: string, cause?: unknown) =>
  new UserError(`${input}: the public address of this machine is unknown: ${what}`, {
    code: 'own-address-unknown',
    hint: hintOf(cause) ?? 'Replace "runner" with this machine’s CIDR range, or set another address-url.',
    cause,
  })
