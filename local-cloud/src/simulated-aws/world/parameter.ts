export type Tier = 'Standard' | 'Advanced'

export interface Parameter {
  name: string
  type: 'String' | 'StringList' | 'SecureString'
  tier: Tier
  /** Encrypted for a SecureString. */
  value: string
  keyId: string | undefined
  version: number
  description: string | undefined
  policies: string | undefined
  /** Milliseconds since the epoch; set by an Expiration policy. */
  expiresAt: number | undefined
  /** Milliseconds since the epoch. */
  modifiedAt: number
}

/** Parameter Store's limits in bytes (AWS documentation). */
const TIER_BYTES: Readonly<Record<Tier, number>> = { Standard: 4096, Advanced: 8192 }

/** The tier for a value, or undefined when the value is too large for the requested tier. */
export function tierFor(
  requested: Tier | 'Intelligent-Tiering' | undefined,
  bytes: number,
  hasPolicies: boolean,
  before: Tier | undefined,
): Tier | undefined {
  if (bytes > TIER_BYTES.Advanced) return undefined
  // An advanced parameter can't be changed back to the standard tier.
  if (requested === 'Advanced' || before === 'Advanced') return 'Advanced'
  const fits = bytes <= TIER_BYTES.Standard && !hasPolicies
  if (requested === 'Intelligent-Tiering') return fits ? 'Standard' : 'Advanced'
  return fits ? 'Standard' : undefined
}
