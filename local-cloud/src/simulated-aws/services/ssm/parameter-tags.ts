import type {
  AddTagsToResourceRequest,
  ListTagsForResourceRequest,
  RemoveTagsFromResourceRequest,
  Tag,
} from '@aws-sdk/client-ssm'
import { AwsFault } from '../../wire/service.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { removeTags } from '../remove-tags.ts'
import { storedParameter } from './parameter-lookup.ts'

const MOST_TAGS = 50

export const parameterTagKey = (name: string) => `parameter/${name}`

/** @throws AwsFault TooManyTagsError, ValidationException */
export const tagParameter = (world: World, name: string, tags: readonly Tag[]): void =>
  tagResource(world, parameterTagKey(name), tags)

function tagResource(world: World, key: string, tags: readonly Tag[]): void {
  const reserved = tags.find(({ Key = '' }) => /^aws:/i.test(Key))
  if (reserved)
    throw new AwsFault('ValidationException', `Tag key ${reserved.Key} starts with the reserved aws:`)
  const all = { ...world.tags.get(key) }
  for (const { Key = '', Value = '' } of tags) all[Key] = Value
  if (Object.keys(all).length > MOST_TAGS)
    throw new AwsFault('TooManyTagsError', `A resource can have a maximum of ${MOST_TAGS} tags.`)
  if (Object.keys(all).length > 0) world.tags.set(key, all)
}

interface Resource {
  ResourceType?: string | undefined
  ResourceId?: string | undefined
}

/** @returns where the tags of a resource are kept @throws AwsFault for anything but a parameter or a hybrid node that exists */
function taggedKey(world: World, { ResourceType: type, ResourceId: id = '' }: Resource): string {
  if (type !== 'Parameter' && type !== 'ManagedInstance')
    throw new AwsFault(
      'InvalidResourceType',
      `the local cloud can tag only parameters and hybrid nodes, not ${type}`,
    )
  const exists = type === 'Parameter' ? storedParameter(world, id) : world.registrations.get(id)?.activation
  if (!exists) throw new AwsFault('InvalidResourceId', `${type} ${id} not found.`)
  return type === 'Parameter' ? parameterTagKey(id) : id
}

export function addTagsToResource({ world }: Cloud, input: AddTagsToResourceRequest) {
  tagResource(world, taggedKey(world, input), input.Tags ?? [])
  return {}
}

export function removeTagsFromResource({ world }: Cloud, input: RemoveTagsFromResourceRequest) {
  removeTags(world, taggedKey(world, input), input.TagKeys)
  return {}
}

export function listTagsForResource({ world }: Cloud, input: ListTagsForResourceRequest) {
  const tags = world.tags.get(taggedKey(world, input)) ?? {}
  return { TagList: Object.entries(tags).map(([Key, Value]) => ({ Key, Value })) }
}
