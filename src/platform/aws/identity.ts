import {
  AssumeRoleWithWebIdentityCommand,
  GetCallerIdentityCommand,
  type STSClient,
} from '@aws-sdk/client-sts'
import { required } from '../../runtime/required.ts'

export interface Identity {
  readonly account: string
  /** aws, aws-cn or aws-us-gov. */
  readonly partition: string
  readonly arn: string
}

const identities = new WeakMap<STSClient, Promise<Identity>>()
/** By the client's configuration, which it shares with its variants. Those don't share a request, because they may not wait as long. */
const known = new WeakMap<object, Identity>()

/** The identity of the caller, fetched once per client. @throws UserError if the credentials are not valid, or AWS doesn't answer */
export function callerIdentity(sts: STSClient): Promise<Identity> {
  const identity = identities.get(sts) ?? fetchIdentity(sts)
  identities.set(sts, identity)
  // A failed request can be retried.
  identity.catch(() => identities.delete(sts))
  return identity
}

async function fetchIdentity(sts: STSClient): Promise<Identity> {
  const earlier = known.get(sts.config)
  if (earlier) return earlier
  const { Account: account = '', Arn: arn = '' } = await sts.send(new GetCallerIdentityCommand({}))
  const identity = { account, partition: arn.split(':')[1] || 'aws', arn }
  known.set(sts.config, identity)
  return identity
}

/** The EC2 instance whose role this is. For credentials from instance metadata, the session name is the instance id. */
export const instanceOf = ({ arn }: Identity): string | undefined =>
  /:assumed-role\/.*\/(i-[0-9a-f]{8,17})$/.exec(arn)?.[1]

/** Assumes a role with an OIDC token. Needs no other credentials. The new ones are valid for an hour. */
export async function assumeRoleByToken(
  sts: STSClient,
  options: { roleArn: string; sessionName: string; token: string },
) {
  const { Credentials } = await sts.send(
    new AssumeRoleWithWebIdentityCommand({
      RoleArn: options.roleArn,
      RoleSessionName: options.sessionName,
      WebIdentityToken: options.token,
    }),
  )
  return {
    accessKeyId: required(Credentials?.AccessKeyId, 'AccessKeyId in the response of STS'),
    secretAccessKey: required(Credentials?.SecretAccessKey, 'SecretAccessKey in the response of STS'),
    sessionToken: required(Credentials?.SessionToken, 'SessionToken in the response of STS'),
  }
}
