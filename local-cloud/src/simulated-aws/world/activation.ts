/** A permission for machines outside EC2 to become managed nodes. */
export interface Activation {
  id: string
  /** A secret, like a password. */
  code: string
  description: string | undefined
  /** Name of the nodes that register with it. */
  defaultInstanceName: string | undefined
  /** The role whose credentials its nodes get. */
  iamRole: string
  registrationLimit: number
  registrations: number
  tags: Readonly<Record<string, string>>
  /** Milliseconds since the epoch. */
  createdAt: number
  expiresAt: number
}

export const isExpired = ({ expiresAt }: Activation, now: number) => expiresAt <= now

/** Why no node can register with an activation, or undefined. */
export function activationFault(
  activation: Activation | undefined,
  code: string,
  now: number,
): string | undefined {
  if (!activation) return 'the activation does not exist'
  if (activation.code !== code) return 'the activation code does not match'
  if (isExpired(activation, now)) return 'the activation has expired'
  if (activation.registrations >= activation.registrationLimit)
    return `its registration limit of ${activation.registrationLimit} is reached`
  return undefined
}
