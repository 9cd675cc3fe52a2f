import { createHash } from 'node:crypto'

/** The repository whose jobs get the roles. */
export interface Repository {
  /** `acme/shop`; on GitLab also with subgroups. */
  readonly path: string
  /** Host name of a GitLab; undefined for GitHub. */
  readonly gitlab?: string | undefined
}

/** The role for pull requests only reaches clusters and saves whose name begins with this. */
export const PULL_REQUEST_PREFIX = 'pr-'

/** Tags of a CI role, by which a run finds its boundary, its key, the path of its nodes' roles and the budget of pull requests; and the tag of a provider, with the stack that created it. */
export const setupTags = {
  boundary: 'rke2-action:permissions-boundary',
  kmsKey: 'rke2-action:kms-key',
  iamPath: 'rke2-action:iam-path',
  /** `true` if the boundary is the company's, and not made by the stack. */
  foreignBoundary: 'rke2-action:foreign-boundary',
  hours: 'rke2-action:pull-request-hours',
  pullRequestBoundary: 'rke2-action:pull-request-boundary',
  instanceTypes: 'rke2-action:instance-types',
  volumeSize: 'rke2-action:volume-size',
  vpc: 'rke2-action:vpc',
  ecr: 'rke2-action:ecr',
  publicBalancer: 'rke2-action:public-balancer',
  balancerSubnets: 'rke2-action:balancer-subnets',
  stack: 'rke2-action:stack',
} as const

/** The host name of the OIDC issuer. */
export const issuerOf = ({ gitlab }: Repository): string => gitlab ?? 'token.actions.githubusercontent.com'

/** The hash tells a-b/c from a/b-c. Names of roles must not begin with `rke2-`, because that prefix is for the roles of nodes. */
export function setupNames(repository: Repository) {
  const path = repository.path.toLowerCase()
  const hash = createHash('sha256')
    .update(`${issuerOf(repository)}/${path}`)
    .digest('hex')
  const id = `${path.replace(/[^a-z0-9]+/g, '-').slice(0, 40)}-${hash.slice(0, 8)}`
  return { stack: `rke2-action-${id}`, mainRole: `ci-${id}`, pullRequestRole: `ci-${id}-pr` }
}

/** Which role of a stack a text names as the caller, such as an error of AWS. */
export function setupRoleIn(text: string): 'main' | 'pull-request' | undefined {
  const found = /:assumed-role\/ci-[a-z0-9-]+-[0-9a-f]{8}(-pr)?\//.exec(text)
  return found ? (found[1] ? 'pull-request' : 'main') : undefined
}
