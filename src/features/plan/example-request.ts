import type { ArnScope, Permission } from '../../decisions/permissions/permission.ts'
import type { SimulatedRequest } from '../../decisions/permissions/simulated-request.ts'
import { BUCKET_PREFIX, bucketName } from '../../decisions/state/bucket-name.ts'
import { names, OWN_PATH } from '../../decisions/state/names.ts'
import type { Tags } from '../../decisions/state/tags.ts'

export interface RunPlace extends ArnScope {
  /** IAM path of the nodes' role, if one is created. */
  readonly iamPath: string
  /** The tags in each request that creates a resource. */
  readonly tags: Tags
  /** ARN of the permissions boundary of the nodes' roles. */
  readonly boundary?: string | undefined
}

/** The ARN of a resource of this cluster that matches the pattern of a policy. */
export function exampleResource(pattern: string, place: RunPlace): string {
  if (pattern === '*') return pattern
  const [arn, partition, service, region, account, ...path] = pattern.split(':')
  return [
    arn,
    partition,
    service,
    region === '*' ? place.region : region,
    account === '*' ? place.account : account,
    examplePath(path.join(':'), place),
  ].join(':')
}

/** Replaces the wildcards in the last part of an ARN by this cluster's names. Each replacement may build on an earlier one. */
function examplePath(pattern: string, { cluster, region, account, iamPath }: RunPlace): string {
  const replacements: [string | RegExp, string][] = [
    // The cluster's bucket.
    [`${BUCKET_PREFIX}*-an`, bucketName(cluster, { account, region })],
    // Roles and instance profiles.
    [`${OWN_PATH}rke2-*`, `${iamPath}rke2-*`],
    [/rke2-\*$/, names.role(cluster, region)],
    // Parameters.
    [/parameter\/rke2-action\/\*$/, `parameter${names.token(cluster)}`],
    [/(?<=lease\.|settings\.)\*$/, cluster],
    // Any resource of ELB, and then of EC2.
    [/^\*$/, 'targetgroup/*'],
    [/^(loadbalancer\/net|targetgroup)\/\*$/, `$1/${cluster}-*`],
    [/^\*\/\*$/, 'instance/*'],
  ]
  return replacements.reduce((path, [wildcard, name]) => path.replace(wildcard, name), pattern)
}

/** A context that meets the condition, with all tags of the request: other policies may have conditions on those. */
export function exampleContext(
  condition: Permission['condition'],
  place: RunPlace,
): SimulatedRequest['context'] {
  const context: Record<string, string[]> = {}
  for (const [operator, allowed] of Object.entries(condition ?? {}))
    for (const [key, values] of Object.entries(allowed))
      context[key] = [operator === 'Null' ? exampleTag(key, place.tags) : exampleValue(values, place)]
  const createsResource = Object.keys(context).some((key) => /^aws:RequestTag\/|:CreateAction$/.test(key))
  return {
    ...context,
    ...(createsResource && requestTags(place.tags)),
    ...(place.boundary && { 'iam:PermissionsBoundary': [place.boundary] }),
  }
}

/** For a condition that only requires a tag to exist. @param key such as aws:ResourceTag/NAME */
const exampleTag = (key: string, tags: Tags): string => tags[key.replace(/^.*?\//, '')] ?? 'simulated'

/** The simulator fills in variables in policies, but not in the values of a request. */
function exampleValue(allowed: string | readonly string[], { account }: RunPlace): string {
  const [first = ''] = [allowed].flat()
  return first.replace(/\$\{aws:PrincipalAccount\}/, account)
}

export const requestTags = (tags: Tags): Record<string, readonly string[]> => ({
  ...Object.fromEntries(Object.entries(tags).map(([key, value]) => [`aws:RequestTag/${key}`, [value]])),
  'aws:TagKeys': Object.keys(tags),
})
