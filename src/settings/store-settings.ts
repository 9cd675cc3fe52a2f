import type { ResolvedContext } from '../context/context.ts'
import { ownerTags } from '../context/ownership.ts'
import { writeSettings } from '../platform/aws/settings.ts'
import { readApplied, withApplied } from './stored/applied-record.ts'

/** Stores the settings for the next run, unless they are unchanged. Call it after the checks that promise to create nothing when they fail. */
export async function storeSettings(context: ResolvedContext, text = context.changes.after): Promise<void> {
  const { aws, spec, changes } = context
  if (changes.areLost) return
  if (text === changes.stored && text === changes.after) return
  await writeSettings(aws.ssm, spec.clusterName, {
    text,
    tags: await ownerTags(context),
    kmsKey: spec.kmsKey,
  })
}

/** Records that a restore has finished. From then on `restore-from` is refused, as nothing is left to resume. */
export async function finishRestore(context: ResolvedContext): Promise<void> {
  const text = context.changes.after
  if (readApplied(text).isRestoring)
    await storeSettings(context, withApplied(text, { isRestoring: undefined }))
}
