/** A managed node, as reported by its SSM agent. */
export interface ManagedNode {
  instanceId: string
  agentVersion: string
  platformType: string
  platformName: string
  platformVersion: string
  computerName: string
  ipAddress: string
  /** Milliseconds since the epoch. */
  registeredAt: number
  lastContactAt: number
  /** From a drill's power cut until the agent's next full report. AWS would only notice the silence, minutes later. */
  isPoweredOff?: boolean
  /** Whether its agent reports through another machine, so that it needs no route of its own. */
  isBehindProxy?: boolean
}

/** A machine's registration, with the key that it signs with until it has the credentials of a role. */
export interface Registration {
  nodeId: string
  /** Hash of the hardware; for an EC2 instance its id. */
  fingerprint: string
  /** RSA, SubjectPublicKeyInfo, DER in base64. */
  publicKey: string
  /** Set for a machine outside EC2. */
  activation: { id: string; iamRole: string; name: string | undefined } | undefined
  /** Milliseconds since the epoch. */
  registeredAt: number
}

/** The agent reports at least every five minutes (AWS documentation); after two missed reports the connection is lost. */
const LOST_AFTER_SECONDS = 600
// An agent polls for 20 s at a time, whatever the speed of the world.
const SHORTEST_LOST_SECONDS = 30

export function pingStatus(
  { lastContactAt, isPoweredOff }: ManagedNode,
  now: number,
  speed: number,
): 'Online' | 'ConnectionLost' {
  const seconds = Math.max(LOST_AFTER_SECONDS / speed, SHORTEST_LOST_SECONDS)
  return isPoweredOff || now - lastContactAt > seconds * 1000 ? 'ConnectionLost' : 'Online'
}
