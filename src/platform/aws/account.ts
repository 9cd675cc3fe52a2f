import * as z from 'zod'
import { credentialFault } from './errors.ts'

const credentials = z.object({
  accessKeyId: z.string(),
  secretAccessKey: z.string(),
  sessionToken: z.string().exactOptional(),
})
export type Credentials = z.output<typeof credentials>

export const account = z.object({
  /** The endpoint of all services. */
  endpoint: z.string().optional(),
  credentials: credentials.optional(),
  /** The endpoint of a local cloud whose "own" machines are sandboxes of the command `local`, so that drills may cut their power. */
  site: z.string().optional(),
  /** Set by the command `local`, whose machines end with it, so that no sweep reaches them. */
  endsWithCommand: z.boolean().optional(),
  /** Set for a local cloud that is there to run workloads, not to stand in for AWS in a test. */
  local: z
    .object({
      region: z.string(),
      /** Values of `channel-url` and `artifact-url` for its clusters, and those from which it downloads releases. */
      mirror: z.record(z.string(), z.string()),
      sources: z.record(z.string(), z.string().optional()),
      /** Whether a post step stops it, so that clusters need no teardown. */
      endsWithJob: z.boolean(),
      /** Whether its machines share one installation of RKE2. */
      isPreinstalled: z.boolean().optional(),
    })
    .optional(),
})

/**
 * What this process uses instead of the job's AWS settings: renewed credentials, or a local cloud. It is not kept in the environment,
 * because the user's commands inherit that.
 */
export type Account = z.output<typeof account>

const ACCOUNT_VARIABLE = 'RKE2_ACTION_ACCOUNT'

let current: Account | undefined
let renewal: { renew(): Promise<Credentials>; running?: Promise<void> | undefined } | undefined

export function currentAccount(): Account {
  current ??= account.parse(JSON.parse(process.env[ACCOUNT_VARIABLE] || '{}'))
  return current
}

/** Credentials apply to all clients, the endpoint to those that are created later. Ends any renewal. `{}` goes back to the job's settings. */
export function useAccount(next: Account): void {
  current = next
  renewal = undefined
}

/** Passes the account to a background process of our own. Never give these variables to a command of the user. */
export const accountVariables = (): Record<string, string> => ({
  [ACCOUNT_VARIABLE]: JSON.stringify(currentAccount()),
})

/** From now on, `renew` replaces credentials that AWS calls expired. */
export function renewWith(renew: () => Promise<Credentials>): void {
  renewal = { renew }
}

/** Replaces the credentials now. Calls at the same time share one renewal. @throws what the function of `renewWith` throws */
export async function renewNow(): Promise<void> {
  const own = renewal
  if (!own) return
  own.running ??= own
    .renew()
    .then((renewed) => {
      current = { ...currentAccount(), credentials: renewed }
    })
    .finally(() => {
      own.running = undefined
    })
  await own.running
}

/**
 * Makes a call to AWS, and once more with renewed credentials if the first ones have expired. A job does not know their expiry in advance.
 * @throws the first error if the renewal fails
 */
export async function withRenewal<Result>(call: () => Promise<Result>): Promise<Result> {
  const used = currentAccount().credentials
  try {
    return await call()
  } catch (error) {
    if (!renewal || credentialFault(error) !== 'expired') throw error
    if (currentAccount().credentials === used) await renewNow().catch(() => Promise.reject(error))
    return call()
  }
}
