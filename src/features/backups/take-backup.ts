import type { Context, ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { runPhase } from '../../context/phase.ts'
import { NEVER } from '../../decisions/state/expiry.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { readSecret, replaceSecret, writeSecret } from '../../platform/aws/parameters.ts'
import { readSettings } from '../../platform/aws/settings.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { describeFailure } from '../../platform/nodes/outcome.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { parseSettings } from '../../settings/stored/kept-settings.ts'
import { defaults } from '../../settings/table/spec.ts'
import { isKeyLost } from './backup-key.ts'
import { tidyWarning } from './backup-record.ts'
import { backUpNow, removeBackupProgram, type TakenBackup } from './backup-scripts.ts'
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
  if (!context.spec.backupTo) return endBackups(context)
  try {
    await ((await warnAboutLostKey(context)) ? takeBackup : configureBackups)(context)
    reportSchedule(context)
  } catch (error) {
    context.signal.throwIfAborted()
    context.log.warning(`backups could not be set up: ${firstLineOf(error)}. Run ${step('backup')}`)
  }
}

/** Whether a server took scheduled backups at the start of the run. */
const hasSchedule = ({ applied }: ResolvedContext['changes']) =>
  applied.some(({ backupKeep }) => backupKeep !== null)

/** After `backup-to: none`. The backups that were taken stay. */
async function endBackups(context: ResolvedContext): Promise<void> {
  const { aws, changes, log, runner, spec } = context
  const hadDestination = parseSettings(changes.stored ?? '{}')['backup-to'] !== undefined
  if (!hadDestination && !hasSchedule(changes)) return
  const running = (await context.nodes()).servers.filter(({ state }) => state === 'running')
  answersOf(await runner.run(removeBackupProgram(), running))
  const name = names.provenSchedule(spec.clusterName)
  if (await readSecret(aws.ssm, name))
    await replaceSecret(aws.ssm, { name, value: 'none', kmsKey: spec.kmsKey })
  log.info(`${spec.clusterName} takes no more backups. Those in the bucket stay`, OUTCOME)
}

/** Gives the servers' backups the settings that this run has stored, and its protection. A failure is only a warning. */
export async function updateBackups(context: ResolvedContext): Promise<void> {
  const { aws, changes, log, signal, spec } = context
  // Without a schedule, each `backup` brings the settings along.
  if (!spec.backupTo || !hasSchedule(changes) || signal.aborted) return
  try {
    const stored = await readSettings(aws.ssm, spec.clusterName)
    const isProtected = (changes.expiresAt ?? changes.view.expiresAt) === NEVER
    if (!stored || (stored === changes.stored && isProtected === changes.view.isProtected)) return
    // The next `up` or `backup` must still see that the key is lost, and then takes a new backup.
    if (!(await isKeyLost(context))) await configureBackups(context, stored)
  } catch (error) {
    signal.throwIfAborted()
    log.warning(`new backups would lack the changed settings: ${firstLineOf(error)}. Run ${step('backup')}`)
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
  if (output.includes('NoSuchBucket'))
    return `Create the bucket again, or run ${step('cluster', { 'backup-to': 's3://BUCKET/FOLDER' })} with another one, or with none.`
  if (/(token of the cluster|cluster token) has changed/.test(output))
    return `Store the new token, without K10…::server:, in the parameter ${names.token(cluster)}, and in ${names.agentToken(cluster)} if that parameter also has the old token. Then run ${thisStep()} again.`
  return undefined
}
