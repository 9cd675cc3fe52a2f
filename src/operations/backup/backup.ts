import { tidyWarning } from '../../cluster/backup/tidy-warning.ts'
import { storeSettings } from '../../context/keep-settings.ts'
import type { Operation, Plan } from '../../job/operation.ts'
import type { Kit } from '../../kit/define-action.ts'
import type { Parsed } from '../../kit/inputs.ts'
import { plain } from '../../kit/markdown-table.ts'
import { settingOf, step, thisStep } from '../../kit/next-step.ts'
import { assertBucketExists, configureBackups } from '../../phases/backup/configure-backups.ts'

/** Takes a backup now. The cluster keeps its place and schedule. */
export const backup: Operation<Parsed, Plan, 'backup' | 'objects'> = {
  name: 'backup',
  reportsCluster: false,
  plan: (context) => assertBucketExists(context).then(() => ({ steps: [] })),
  work: (_plan, _inputs, kit) => ({
    phases: [storeSettings, (context) => backUp({ ...context, log: kit.log.scoped('backup') }, kit)],
  }),
}

async function backUp(context: Context, kit: Kit<'backup' | 'objects'>): Promise<void> {
  const { log, spec } = context
  const { place, objects, bytes, server, tidyError } = await takeBackup(
    context,
    await configureBackups(context),
  )
  const result = `${objects} objects, ${(bytes / 1_000_000).toFixed(1)} MB, saved and read back: ${place}`
  kit.output('backup', place)
  kit.output('objects', String(objects))
  log.info(`✓ ${result}`)
  await kit.summary(plain(`Backup of ${spec.clusterName}: ${result}`))
  const untidy = tidyError && tidyWarning(tidyError)
  if (untidy) log.warning(`${untidy.detail}. ${untidy.remedy}`)
  if (!spec.backupTo)
    log.warning(
      `it is only on ${server}, and is lost with that machine: set ${settingOf('backup-to', 's3://BUCKET/FOLDER')}`,
    )
}

import { names } from '../../cluster/state/names.ts'
import type { ClusterNode } from '../../cluster/state/nodes.ts'
import type { Context } from '../../context/context.ts'
import { UserError } from '../../kit/errors.ts'
import { backUpNow, type TakenBackup } from '../../nodes/backup-scripts.ts'
import { describeFailure } from '../../nodes/outcome.ts'

/** Takes a backup on the first of the servers that can. @throws UserError with the reason of each */
async function takeBackup(
  { runner, log, spec }: Context,
  servers: readonly ClusterNode[],
): Promise<TakenBackup & { server: string }> {
  const failures: string[] = []
  let hint: string | undefined
  for (const server of servers) {
    log.info(`taking a snapshot on ${server.name}`)
    const [outcome] = await runner.run(backUpNow(), [server])
    if (!outcome) continue
    if (outcome.ok) {
      for (const failure of failures) log.warning(failure)
      return { ...outcome.answer, server: server.name }
    }
    failures.push(`${server.name}: ${describeFailure(outcome)}`)
    hint = commonCause(outcome.output, spec.clusterName)
    if (hint) break
  }
  throw new UserError(`the backup of ${spec.clusterName} failed\n${failures.join('\n')}`, {
    hint:
      hint ?? `A backup needs a quorum of etcd, free disk space, and a way to S3. Run ${step('verify-ha')}.`,
  })
}

/** What to do about a failure that the other servers would have too. */
function commonCause(output: string, cluster: string): string | undefined {
  if (/AccessDenied|KMS/.test(output))
    return 'The policies of the bucket and of its KMS key, and any permissions boundary, must allow the role of the machines. A role of your own needs policies/node-snapshots.json.'
  if (output.includes('token of the cluster has changed'))
    return `Store the new token, without K10…::server:, in the parameter ${names.token(cluster)}, also in ${names.agentToken(cluster)} if that has the old token too, and run ${thisStep()} again.`
  return undefined
}
