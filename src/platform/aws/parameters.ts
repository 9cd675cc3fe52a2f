import {
  AddTagsToResourceCommand,
  DeleteParametersCommand,
  GetParameterCommand,
  ListTagsForResourceCommand,
  PutParameterCommand,
  paginateDescribeParameters,
  paginateGetParametersByPath,
  RemoveTagsFromResourceCommand,
  type SSMClient,
  type Tag,
} from '@aws-sdk/client-ssm'
import { OWN_PATH } from '../../decisions/state/names.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { batches } from '../../runtime/batches.ts'
import { shareCalls } from '../../runtime/share-calls.ts'
import { hasStaleTags, ignoreErrors } from './errors.ts'
import { allPages } from './pages.ts'
import { listOnce, type RegionScan } from './region-scan.ts'
import { tagList, tagsOf } from './tag-list.ts'

interface NewParameter {
  readonly name: string
  readonly value: string
  readonly type: 'String' | 'SecureString'
  readonly description: string
  readonly tags: Tags
  readonly kmsKey?: string | undefined
}

interface Secret extends Omit<NewParameter, 'type'> {
  /** The input `kms-key`. Every write must name it: without it, AWS encrypts the new value with aws/ssm. */
  readonly kmsKey: string | undefined
}

/**
 * Creates a parameter. Only one of several callers can create the same one.
 * @returns whether this caller created it; an existing parameter keeps its value
 */
export async function createParameter(
  ssm: SSMClient,
  { name, value, type, description, tags, kmsKey }: NewParameter,
): Promise<boolean> {
  const parameter = { Name: name, Value: value, Type: type, Description: description, KeyId: kmsKey }
  const create = async (Tags?: Tag[]) => {
    const call = ssm.send(new PutParameterCommand({ ...parameter, ...(Tags?.length ? { Tags } : {}) }))
    return (await ignoreErrors(['ParameterAlreadyExists'], call)) !== undefined
  }
  try {
    return await create(tagList(tags))
  } catch (error) {
    if (!hasStaleTags(error)) throw error
    const created = await create()
    // If the response was lost, the SDK's second attempt has found the parameter of its first.
    const isUntagged = created || !Object.keys(await parameterTags(ssm, name)).length
    if (isUntagged) await tagParameter(ssm, name, tags)
    return created
  }
}

/** Stores a secret. An existing parameter keeps its value. @returns whether it was created */
export const ensureSecret = (ssm: SSMClient, secret: Secret): Promise<boolean> =>
  createParameter(ssm, { ...secret, type: 'SecureString' })

/** Gives an existing secret a new value. */
export async function replaceSecret(
  ssm: SSMClient,
  { name, value, kmsKey }: Pick<Secret, 'name' | 'value' | 'kmsKey'>,
): Promise<void> {
  await ssm.send(
    new PutParameterCommand({
      Name: name,
      Value: value,
      Type: 'SecureString',
      KeyId: kmsKey,
      Overwrite: true,
    }),
  )
}

/** Stores a secret, and overwrites an existing one. */
export async function writeSecret(ssm: SSMClient, secret: Secret): Promise<void> {
  if (!(await ensureSecret(ssm, secret))) await replaceSecret(ssm, secret)
}

// The most that DescribeParameters allows. AWS filters after paging, so each list goes through all parameters of the region (boto/boto3, issue 1632).
const PAGE_SIZE = 50

interface ListedParameter {
  readonly name: string
  /** Milliseconds since the epoch. */
  readonly writtenAt: number
  /** Undefined for the default key. */
  readonly kmsKey: string | undefined
}

/** All parameters below a path. Does not read their values. */
export async function listParameters(ssm: SSMClient, path: string): Promise<ListedParameter[]> {
  const ParameterFilters = [{ Key: 'Path', Option: 'Recursive', Values: [path] }]
  const pages = paginateDescribeParameters({ client: ssm, pageSize: PAGE_SIZE }, { ParameterFilters })
  return (await allPages(pages, 'Parameters')).map(({ Name: name = '', LastModifiedDate, KeyId }) => ({
    name,
    writtenAt: LastModifiedDate?.getTime() ?? Number.NaN,
    kmsKey: KeyId === 'alias/aws/ssm' ? undefined : KeyId,
  }))
}

const listOwnShared = shareCalls((ssm: SSMClient) => listParameters(ssm, OWN_PATH))

/** The parameters of all clusters and saves. A listing goes through the whole region whatever its path, so searches share this one. */
export const listOwnParameters = (ssm: SSMClient, scan?: RegionScan): Promise<ListedParameter[]> =>
  listOnce(scan, 'parameters', () => listOwnShared(ssm))

/** The parameters below a cluster's paths. Only a role that may read them can look them up, so other roles go through the region. */
export async function lookUpParameters(
  ssm: SSMClient,
  paths: readonly string[],
): Promise<Omit<ListedParameter, 'kmsKey'>[]> {
  const lookUp = (Path: string) =>
    allPages(paginateGetParametersByPath({ client: ssm }, { Path, Recursive: true }), 'Parameters')
  const found = await ignoreErrors(['AccessDenied'], Promise.all(paths.map(lookUp)))
  if (!found) return below(paths, await listOwnParameters(ssm))
  return found.flat().map(({ Name: name = '', LastModifiedDate }) => ({
    name,
    writtenAt: LastModifiedDate?.getTime() ?? Number.NaN,
  }))
}

export const below = (paths: readonly string[], listed: readonly ListedParameter[]): ListedParameter[] =>
  listed.filter(({ name }) => paths.some((path) => name.startsWith(`${path}/`)))

/** Names of all parameters below one of a cluster's paths. */
export const findParameters = async (ssm: SSMClient, path: string): Promise<string[]> =>
  (await lookUpParameters(ssm, [path])).map(({ name }) => name)

/** Tags of a parameter; empty if it does not exist. */
export const parameterTags = (ssm: SSMClient, name: string): Promise<Tags> =>
  tagsInSsm(ssm, 'Parameter', name)

export const tagParameter = (ssm: SSMClient, name: string, tags: Tags): Promise<void> =>
  tagInSsm(ssm, 'Parameter', name, tags)

type Taggable = 'Parameter' | 'ManagedInstance'

export async function tagsInSsm(ssm: SSMClient, ResourceType: Taggable, ResourceId: string): Promise<Tags> {
  const call = ssm.send(new ListTagsForResourceCommand({ ResourceType, ResourceId }))
  return tagsOf((await ignoreErrors(['InvalidResourceId'], call))?.TagList)
}

export async function tagInSsm(ssm: SSMClient, ResourceType: Taggable, ResourceId: string, tags: Tags) {
  const call = ssm.send(new AddTagsToResourceCommand({ ResourceType, ResourceId, Tags: tagList(tags) }))
  await ignoreErrors(['InvalidResourceId'], call)
}

export async function untagInSsm(
  ssm: SSMClient,
  ResourceType: Taggable,
  ResourceId: string,
  keys: readonly string[],
) {
  const call = ssm.send(new RemoveTagsFromResourceCommand({ ResourceType, ResourceId, TagKeys: [...keys] }))
  await ignoreErrors(['InvalidResourceId'], call)
}

// The limit of DeleteParameters.
const AT_ONCE = 10

export async function deleteParameters(ssm: SSMClient, names: readonly string[]): Promise<void> {
  for (const batch of batches(names, AT_ONCE)) await ssm.send(new DeleteParametersCommand({ Names: batch }))
}

/** The value of a SecureString; undefined if it does not exist. Mask it at once. */
export async function readSecret(ssm: SSMClient, name: string): Promise<string | undefined> {
  const answer = await ignoreErrors(
    ['ParameterNotFound'],
    ssm.send(new GetParameterCommand({ Name: name, WithDecryption: true })),
  )
  return answer?.Parameter?.Value
}
