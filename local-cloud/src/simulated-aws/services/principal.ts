import type { Call } from '../wire/service.ts'
import type { World } from '../world/world.ts'
import { callingNode } from './ssm/caller.ts'

/** The caller's identity. */
export interface Principal {
  /** `arn:aws:sts::…:assumed-role/<role>/<session>`, or the user's. */
  arn: string
  /** For a role session `AROA…:<session>`; for the user its access key. */
  userId: string
  roleName: string | undefined
}

/** The account's only user, whose access key is in the ready line. */
export const accountUser = ({ account, userKey }: World): Principal => ({
  arn: `arn:aws:iam::${account}:user/local-cloud`,
  userId: userKey.accessKeyId,
  roleName: undefined,
})

/** The role session of a machine or an assumed role that signed the call; undefined for the account's user. */
export function principalOf(world: World, call: Pick<Call, 'accessKeyId'>): Principal | undefined {
  const node = callingNode(world, call)
  const session = world.sessions.get(call.accessKeyId ?? '')
  const roleName = node ? node.roleName : session?.roleName
  const name = node?.id ?? session?.sessionName
  if (name === undefined) return undefined
  return {
    arn: `arn:aws:sts::${world.account}:assumed-role/${roleName}/${name}`,
    userId: `${world.roles.get(roleName ?? '')?.id ?? world.account}:${name}`,
    roleName,
  }
}
