import { openContext } from '../context/open-context.ts'
import { allNodes } from '../decisions/state/nodes.ts'
import { latestTime } from '../decisions/state/tags.ts'
import { readSettings } from '../platform/aws/settings.ts'
import { type JobRecord, jobFiles } from '../platform/github/job-files.ts'
import { sourceOf } from '../platform/machines/find-machines.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { parseSettings } from '../settings/stored/kept-settings.ts'
import { specOf } from '../settings/table/spec.ts'
import { usageMarkdown } from './usage-markdown.ts'

/**
 * At the end of a reusable workflow's job: tells how to use the cluster, unless the cleanup job may delete it.
 * @param status of the job: success, failure or cancelled
 */
export async function summarizeUsage(record: JobRecord, status: string, io: ActionIo): Promise<void> {
  const { teardown = 'always' } = jobFiles.call.tryRead(io.env) ?? {}
  // Only the user's command has failed.
  const isKept = status === 'failure' && teardown === 'never' && !jobFiles.clusterFailed.isSet(io.env)
  if (teardown === 'always' || (status !== 'success' && !isKept)) return
  const context = openContext(record, io)
  // The user's command may have moved the expiry, or deleted the cluster.
  const [nodes, stored = '{}'] = await Promise.all([
    context.nodes().then(allNodes),
    readSettings(context.aws.ssm, record.clusterName),
  ])
  const expiresAt = nodes.map((node) => node.expiresAt).reduce(latestTime, Number.NaN)
  if (Number.isNaN(expiresAt)) return
  const isCharged = nodes.some((node) => sourceOf(node).isCharged)
  await io.summary(
    usageMarkdown(record, specOf(parseSettings(stored)), { expiresAt, now: io.clock.now(), isCharged }),
  )
}
