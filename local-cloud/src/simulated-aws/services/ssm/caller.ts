import { AwsFault, type Call } from '../../wire/service.ts'
import { profileOf } from '../../world/instance.ts'
import type { World } from '../../world/world.ts'

/** A machine that signed a call with its own credentials. */
export interface CallingNode {
  /** `i-…`, or `mi-…` of a machine outside EC2 */
  id: string
  roleName: string | undefined
}

/** The role of an instance without an instance profile. It can't have policies (EC2 user guide, instance identity roles). */
const IDENTITY_ROLE = 'aws:ec2-instance'

/** The machine that signed the call; undefined for other or expired keys. */
export function callingNode(
  world: World,
  { accessKeyId = '' }: Pick<Call, 'accessKeyId'>,
): CallingNode | undefined {
  const key = world.keys.get(accessKeyId)
  if (!key || key.credentials.expiresAt <= world.clock.now()) return undefined
  const { nodeId: id, of } = key
  return { id, roleName: of === 'identity' ? IDENTITY_ROLE : roleOf(world, id) }
}

function roleOf(world: World, id: string): string | undefined {
  const instance = world.instances.get(id)
  if (!instance) return world.registrations.get(id)?.activation?.iamRole
  return profileOf(world, instance)?.roleName
}

/**
 * Checks that the caller is the agent of the given machine, for operations that only agents may call.
 * @throws AwsFault for any other caller
 */
export function requireAgent(world: World, call: Call, nodeId: string | undefined): CallingNode {
  const node = callingNode(world, call)
  if (!node)
    throw new AwsFault(
      'UnrecognizedClientException',
      'The security token included in the request is invalid.',
    )
  if (nodeId !== undefined && nodeId !== node.id)
    throw new AwsFault(
      'AccessDeniedException',
      `Instance ${node.id} may not act for ${nodeId}: a role's credentials act for their own instance.`,
    )
  return node
}
