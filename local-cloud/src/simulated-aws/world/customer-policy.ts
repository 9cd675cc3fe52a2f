import { MANAGED_POLICIES } from './managed-policy.ts'
import { type Policy, policySchema } from './policy.ts'
import type { World } from './world.ts'

/** A customer managed policy. */
export interface CustomerPolicy {
  arn: string
  id: string
  name: string
  path: string
  description: string | undefined
  document: string
  /** Milliseconds since the epoch. */
  createdAt: number
}

// Thousands of calls are evaluated against the same few policies.
const parsed = new Map<string, Policy>()

/** Parses a document that was validated when it was created. */
function policyOf(document: string): Policy {
  const known = parsed.get(document) ?? policySchema.parse(document)
  parsed.set(document, known)
  return known
}

/** A managed policy, AWS's own or the account's; undefined when there is none of that ARN. */
export function managedPolicy({ policies }: World, arn: string): Policy | undefined {
  const own = policies.get(arn)
  return own ? policyOf(own.document) : MANAGED_POLICIES[arn]
}

/** The policies of a role, and its permissions boundary. */
export interface Rights {
  policies: readonly Policy[]
  /** Undefined where there is none. */
  boundary: readonly Policy[] | undefined
}

export function rightsOf(world: World, roleName: string | undefined): Rights {
  const role = world.roles.get(roleName ?? '')
  if (!role) return { policies: [], boundary: undefined }
  const attached = role.attached.flatMap((arn) => managedPolicy(world, arn) ?? [])
  const { permissionsBoundary: boundary } = role
  return {
    policies: [...[...role.inline.values()].map(policyOf), ...attached],
    // A deleted boundary allows nothing.
    boundary: boundary === undefined ? undefined : [managedPolicy(world, boundary) ?? []].flat(),
  }
}

/** The policies of the account's user; undefined when everything is allowed. */
export const userRights = ({ userPolicy }: World): Rights | undefined =>
  userPolicy && { policies: [userPolicy], boundary: undefined }
