import type {
  AddTagsInput,
  DescribeTagsInput,
  RemoveTagsInput,
  Tag,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import { AwsFault } from '../../wire/service.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { removeTags } from '../remove-tags.ts'
import { balancerByArn, groupByArn, listenerByArn } from './find.ts'

const MOST_TAGS = 50

/** @throws AwsFault DuplicateTagKeys, TooManyTags, ValidationError */
export function tagResource(world: World, arn: string, tags: readonly Tag[] | undefined): void {
  const keys = (tags ?? []).map(({ Key = '' }) => Key)
  if (new Set(keys).size < keys.length)
    throw new AwsFault('DuplicateTagKeys', `The same tag key is given twice: ${keys.join(', ')}`)
  if (keys.some((key) => /^aws:/i.test(key)))
    throw new AwsFault('ValidationError', 'Tag keys that start with aws: are reserved')
  const all = { ...world.tags.get(arn) }
  for (const { Key = '', Value = '' } of tags ?? []) all[Key] = Value
  if (Object.keys(all).length > MOST_TAGS)
    throw new AwsFault('TooManyTags', `A resource can have ${MOST_TAGS} tags at most`)
  if (Object.keys(all).length > 0) world.tags.set(arn, all)
}

/** @throws AwsFault LoadBalancerNotFound, TargetGroupNotFound, ListenerNotFound */
function checkResourcesExist(world: World, arn: string): void {
  if (arn.includes(':targetgroup/')) groupByArn(world, arn)
  else if (arn.includes(':listener/')) listenerByArn(world, arn)
  else balancerByArn(world, arn)
}

/** The model has a list, but AWS takes one resource (aws/aws-sdk-go-v2, issue 2715). */
export function addTags({ world }: Cloud, { ResourceArns: arns = [], Tags: tags }: AddTagsInput) {
  if (arns.length > 1) throw new AwsFault('ValidationError', 'Only one resource can be tagged at a time')
  for (const arn of arns) checkResourcesExist(world, arn)
  for (const arn of arns) tagResource(world, arn, tags)
  return {}
}

export function untagResources(
  { world }: Cloud,
  { ResourceArns: arns = [], TagKeys: keys }: RemoveTagsInput,
) {
  for (const arn of arns) checkResourcesExist(world, arn)
  for (const arn of arns) removeTags(world, arn, keys)
  return {}
}

/** The model limits this to twenty resources. */
export function describeTags({ world }: Cloud, { ResourceArns: arns = [] }: DescribeTagsInput) {
  for (const arn of arns) checkResourcesExist(world, arn)
  return {
    TagDescriptions: arns.map((arn) => ({
      ResourceArn: arn,
      Tags: Object.entries(world.tags.get(arn) ?? {}).map(([Key, Value]) => ({ Key, Value })),
    })),
  }
}
