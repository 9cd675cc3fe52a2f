import type { Tags } from '../decisions/state/tags.ts'
import { isDenied } from '../platform/aws/aws-trouble.ts'
import { describeFailedCall, warnOfFallback } from '../platform/aws/fallback.ts'
import type { Context } from './context.ts'

/**
 * Creates something that needs no tag of ours. Tagging is a permission of its own, and a role that lacks it creates the thing without tags.
 * @param what for the warning, such as "the key of backups"
 */
export async function withOptionalTags<T>(
  context: Context,
  { what, tags }: { readonly what: string; readonly tags: Tags },
  create: (tags: Tags) => Promise<T>,
): Promise<T> {
  try {
    return await create(tags)
  } catch (error) {
    if (!Object.keys(tags).length || !isDenied(error)) throw error
    const created = await create({})
    const instead = `your tags are missing on ${what}. The role needs the current policies/tags.json and backup.json`
    warnOfFallback(context, instead, describeFailedCall(error))
    return created
  }
}
