import { names } from '../../decisions/state/names.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { inheritTags } from '../../decisions/state/user-tags.ts'
import { optionalClients } from './call-options.ts'
import type { AwsClients } from './clients.ts'
import { findStackTags } from './find-setup.ts'
import { parameterTags } from './parameters.ts'

/**
 * The user's tags for a parameter that a command creates without knowing the cluster's settings, such as a lease. They are those of the
 * cluster's token, or else those that `setup` has given to the caller's role. Never throws, and waits for no outage.
 */
export async function findUserTags(aws: AwsClients, cluster: string): Promise<Tags> {
  const quick = optionalClients(aws)
  const ofToken = await parameterTags(quick.ssm, names.token(cluster)).catch(() => ({}))
  return inheritTags(Object.keys(ofToken).length ? ofToken : await findStackTags(quick).catch(() => ({})))
}
