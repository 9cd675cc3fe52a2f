const ISSUER = 'token.actions.githubusercontent.com'

/**
 * Allows runs of one repository on one branch to assume a role with their OIDC token. It checks the branch and not a GitHub
 * environment, because a job that calls a reusable workflow can't have one. The subject is listed in both of GitHub's formats: with
 * names only, and with ids that are never reused. (GitHub, "OpenID Connect", immutable subject claims: the default for repositories
 * that were created or renamed since 15 July 2026.)
 */
export function trustPolicy(options: {
  account: string
  owner: string
  ownerId: string
  repository: string
  repositoryId: string
  branch: string
}) {
  const { account, owner, ownerId, repository, repositoryId, branch } = options
  return {
    Version: '2012-10-17',
    Statement: [
      {
        Effect: 'Allow',
        Principal: { Federated: `arn:aws:iam::${account}:oidc-provider/${ISSUER}` },
        Action: 'sts:AssumeRoleWithWebIdentity',
        Condition: {
          StringEquals: {
            [`${ISSUER}:aud`]: 'sts.amazonaws.com',
            [`${ISSUER}:sub`]: [
              `repo:${owner}@${ownerId}/${repository}@${repositoryId}:ref:refs/heads/${branch}`,
              `repo:${owner}/${repository}:ref:refs/heads/${branch}`,
            ],
          },
        },
      },
    ],
  }
}
