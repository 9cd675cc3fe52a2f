import { AwsFault, type Call } from '../../wire/service.ts'
import { issueKey } from '../../world/issued-key.ts'
import type { Registration } from '../../world/managed-node.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { callingNode } from './caller.ts'

/**
 * Credentials of a role for a node. A hybrid node gets its activation's role. An EC2 instance would get the role of Default Host Management, which
 * is not set up in this account. Otherwise, even machines without an instance profile would be online.
 */
export function requestManagedInstanceRoleToken(
  { world }: Cloud,
  { Fingerprint: fingerprint }: { Fingerprint: string },
  call: Call,
) {
  if (callingNode(world, call))
    throw new AwsFault(
      'AccessDeniedException',
      `Systems Manager's instance management role is not configured for account: ${world.account}`,
    )
  const node = signingNode(world, call)
  if (node.fingerprint !== fingerprint)
    throw new AwsFault('MachineFingerprintDoesNotMatch', 'Fingerprint does not match', { status: 400 })
  const credentials = issueKey(world, node.nodeId, 'role')
  world.credentials.set(node.nodeId, credentials)
  return {
    AccessKeyId: credentials.accessKeyId,
    SecretAccessKey: credentials.secretAccessKey,
    SessionToken: credentials.token,
    TokenExpirationDate: new Date(credentials.expiresAt),
    UpdateKeyPair: world.faults.triggers('rotate-node-key'),
  }
}

/** Rotates a node's key. The request is signed with the old one. */
export function updateManagedInstancePublicKey(
  { world }: Cloud,
  { NewPublicKey: publicKey }: { NewPublicKey: string; NewPublicKeyType: string },
  call: Call,
) {
  const node = signingNode(world, call)
  world.registrations.set(node.nodeId, { ...node, publicKey })
  return {}
}

/**
 * The hybrid node that signed the request with its own key.
 * @throws AwsFault InvalidInstanceId, InvalidSignatureException
 */
function signingNode(world: World, { accessKeyId = '', signedBy }: Call): Registration {
  const node = world.registrations.get(accessKeyId)
  if (!node) throw new AwsFault('InvalidInstanceId', `Instance ${accessKeyId} is not registered.`)
  if (!signedBy?.(node.publicKey))
    throw new AwsFault(
      'InvalidSignatureException',
      `The request's signature was not made with the key that ${accessKeyId} registered.`,
    )
  return node
}
