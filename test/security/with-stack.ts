import { start } from '../operations/running.ts'
import { type CallIam, deployStack, MAIN, PULL_REQUEST, sessionOf } from './stack.ts'

/** A play in an account with the stack of acme/shop. After `actAs`, commands have the credentials of that role, or of the account's user. */
export async function withStack(
  options = {},
  parameters: Record<string, string> = { BackupBucket: 'acme' },
  template?: string,
) {
  const played = await start(options)
  const { world } = played
  const user = { ...world.userKey }
  const iam: CallIam = (operation, input) => played.call('iam', operation, input)
  await deployStack(iam, world, parameters, template)
  /** Replaces the stack with today's. Its policies and roles keep their ARNs, as in CloudFormation. */
  const update = (values: Record<string, string> = {}) => {
    for (const name of [MAIN, PULL_REQUEST]) world.roles.delete(name)
    world.policies.clear()
    return deployStack(iam, world, { ...parameters, ...values })
  }
  const actAs = (role?: string) => {
    const { accessKeyId, secretAccessKey } = role ? sessionOf(world, role) : user
    Object.assign(world.userKey, { accessKeyId, secretAccessKey })
  }
  return { ...played, iam, actAs, update }
}
