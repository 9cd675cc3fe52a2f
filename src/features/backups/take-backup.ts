import type { Context, ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { runPhase } from '../../context/phase.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { readSecret, writeSecret } from '../../platform/aws/parameters.ts'
import { describeFailure } from '../../platform/nodes/outcome.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { defaults } from '../../settings/table/spec.ts'
import { tidyWarning } from './backup-record.ts'
import { backUpNow, type TakenBackup } from './backup-scripts.ts'
import { configureBackups, reportSchedule, warnAboutLostKey } from './configure-backups.ts'

/** With the number to keep, so that the newest backup has it for a restore. */
function scheduleOf({ spec: { backupTo, backupEvery, backupKeep } }: Context): string | undefined {
  const keep = backupKeep === defaults()['backup-keep'] ? '' : `, keeping ${backupKeep}`
  return backupTo && backupEvery ? `${backupTo.replace(/\/$/, '')} every ${backupEvery} s${keep}` : undefined
}

/**
 * Gives new servers the schedule, and all of them the current settings. Takes a backup if the key of the others is lost. A failure is only a
 * warning, so that it doesn't stop a repair.
 */
export async function renewBackups(context: ResolvedContext): Promise<void> {
  if (!context.spec.backupTo) return
  try {
    await ((await warnAboutLostKey(context)) ? takeBackup : configureBackups)(context)
    reportSchedule(context)
  } catch (error) {
    context.signal.throwIfAborted()
    context.log.warning(`backups could not be set up: ${firstLineOf(error)}. Run ${step('backup')}`)
  }
}

/** Takes a backup unless one has succeeded with the current bucket, schedule and `backup-keep`. @throws UserError if it fails */
export async function proveBackups(context: ResolvedContext): Promise<void> {
  const { aws, spec } = context
  const schedule = scheduleOf(context)
  if (!schedule || (await readSecret(aws.ssm, names.provenSchedule(spec.clusterName))) === schedule) return
  await runPhase('backup', context, takeBackup)
}

/** Configures the servers, and takes a backup on the first that can. @throws UserError with each server's failure */
export async function takeBackup(context: ResolvedContext) {
  const { aws, spec, log } = context
  const taken = await tryServers(context, await configureBackups(context))
  const { place, objects, bytes, tidyError } = taken
  const result = `${objects} objects, ${(bytes / 1_000_000).toFixed(1)} MB, saved and read back: ${place}`
  log.info(`✓ ${result}`, OUTCOME)
  const untidy = tidyError && tidyWarning(tidyError)
  if (untidy) log.warning(`${untidy.detail}. ${untidy.remedy}`)
  const value = scheduleOf(context)
  if (value)
    await writeSecret(aws.ssm, {
      name: names.provenSchedule(spec.clusterName),
      value,
      description: 'The schedule with which a backup of an RKE2 cluster has succeeded',
      tags: await ownerTags(context),
      kmsKey: spec.kmsKey,
    })
  return { ...taken, result }
}

async function tryServers(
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
    code: 'backup-failed',
    hint:
      hint ?? `A backup requires etcd quorum, free disk space and access to S3. Run ${step('verify-ha')}.`,
  })
}

/** What to do about a failure that the other servers would have too. */
function commonCause(output: string, cluster: string): string | undefined {
  if (/AccessDenied|KMS/.test(output))
    return `The policies of the bucket and of its KMS key, and any permissions boundary, must allow the servers’ role. If the bucket requires a specific encryption, make that the bucket’s default. A role of your own needs policies/node-snapshots.json. Then run ${thisStep()} again.`
  if (/(token of the cluster|cluster token) has changed/.test(output))
    return `Store the new token, without K10…::server:, in the parameter ${names.token(cluster)}, and in ${names.agentToken(cluster)} if that parameter also has the old token. Then run ${thisStep()} again.`
  return undefined
}
