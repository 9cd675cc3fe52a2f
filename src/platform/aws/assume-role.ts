import { AssumeRoleWithWebIdentityCommand, type STSClient } from '@aws-sdk/client-sts'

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
    accessKeyId: Credentials?.AccessKeyId ?? '',
    secretAccessKey: Credentials?.SecretAccessKey ?? '',
    sessionToken: Credentials?.SessionToken ?? '',
  }
}
