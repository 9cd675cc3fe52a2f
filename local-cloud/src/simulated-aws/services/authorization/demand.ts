import type { Question } from '../../world/policy.ts'
import type { ConditionKeys } from '../../world/policy-condition.ts'
import type { World } from '../../world/world.ts'

/** A permission that a call requires. `action` is set when it differs from the operation's name. */
export interface Demand extends Omit<Question, 'action'> {
  action?: string
  /** An alternative action that is also sufficient. */
  or?: string
}

// biome-ignore lint/suspicious/noExplicitAny: each rule reads the input of its own operation
export type Rule = (world: World, input: any) => readonly Demand[]

/** Operation → required permissions. */
export type Rules = Readonly<Record<string, Rule>>

/** Operations without resource-level permissions: a policy must allow `*`. */
export const anyResource = (operations: string): Rules =>
  Object.fromEntries(operations.split(' ').map((name) => [name, () => [{ resource: '*', keys: {} }]]))

type Tags = Readonly<Record<string, string>>

/** Condition keys for a resource's tags: AWS's common key, and those of `services`. */
export const resourceTags = (tags: Tags | undefined, ...services: string[]): ConditionKeys =>
  Object.fromEntries(
    Object.entries(tags ?? {}).flatMap(([key, value]) =>
      ['aws', ...services].map((service) => [`${service}:resourcetag/${key}`.toLowerCase(), [value]]),
    ),
  )

/** Condition keys for the tags in a request. */
export function requestTags(
  tags: readonly { Key?: string | undefined; Value?: string | undefined }[] | undefined,
): ConditionKeys {
  if (!tags?.length) return {}
  const values = tags.map(({ Key = '', Value = '' }) => [`aws:requesttag/${Key}`.toLowerCase(), [Value]])
  return { ...Object.fromEntries(values), 'aws:tagkeys': tags.map(({ Key = '' }) => Key) }
}

/** The keys of a call that removes tags. */
export const removedTags = (keys: readonly string[] | undefined): ConditionKeys =>
  keys?.length ? { 'aws:tagkeys': [...keys] } : {}
