import { randomBytes } from 'node:crypto'
import { posix } from 'node:path'
import type { Context } from '../../../context/context.ts'
import { permitBackups } from '../../../context/destroy.ts'
import { NotListedError, retryUntilVisible } from '../../../context/retry-until-visible.ts'
import { names } from '../../../decisions/state/names.ts'
import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import { formatAge } from '../../../decisions/values/format-age.ts'
import { s3Url } from '../../../decisions/values/s3-url.ts'
import { ensurePolicies } from '../../../phases/provision/ensure-policies.ts'
import { ensureSecret, listParameters, readSecret } from '../../../platform/aws/parameters.ts'
import { listObjects } from '../../../platform/aws/s3.ts'
import { answersOf } from '../../../platform/nodes/node-failure.ts'
import { firstLineOf, UserError } from '../../../runtime/errors.ts'
import { OUTCOME } from '../../../runtime/events.ts'
import { step, thisStep } from '../../../runtime/next-step.ts'
import { BACKUP_KEY, bootstrapKeyOf } from '../decisions/backup-secrets.ts'
import { backupFolder } from '../decisions/snapshot-policy.ts'
import { sealSecrets } from '../platform/seal-secrets.ts'

const folderOf = ({ spec }: Context) => backupFolder(spec.backupTo, spec.clusterName)

/** @throws UserError if the bucket of `backup-to` does not exist, or can't be read */
export async function assertBucketExists(context: Context): Promise<void> {
  const folder = folderOf(context)
  if (folder) await listObjects(context, folder)
}

/** Gives new servers the schedule, and all of them the current settings. A failure is only a warning, so that it doesn't stop a repair. */
export async function renewBackups(context: Context): Promise<void> {
  if (!context.spec.backupTo) return
  try {
    await configureBackups(context)
    reportSchedule(context)
  } catch (error) {
    context.signal.throwIfAborted()
    context.log.warning(`backups could not be set up: ${firstLineOf(error)}. Run ${step('backup')}`)
  }
}

export function reportSchedule(context: Context): void {
  const { spec, log } = context
  const place = folderOf(context)
  if (place && spec.backupEvery)
    log.info(
      `a backup goes to ${s3Url(place)} every ${formatAge(spec.backupEvery).replace(/^1 /, '')}, and the last ${spec.backupKeep} are kept`,
      OUTCOME,
    )
}

/** Gives the servers all that a backup needs, and starts their schedule. @returns the servers that were configured, at least one */
export async function configureBackups(context: Context): Promise<ClusterNode[]> {
  const { spec, runner, log } = context
  const { servers } = await context.nodes()
  const running = servers.filter(({ state }) => state === 'running')
  if (!running.length)
    throw new UserError(`no server of ${spec.clusterName} is running`, {
      code: 'no-running-server',
      hint: `Run ${step('cluster')} first.`,
    })
  const place = folderOf(context)
  const destination = { bucket: place?.bucket ?? '', folder: place?.key ?? '' }
  if (place) await ensurePolicies(context)
  const script = permitBackups(context, {
    ...destination,
    ...(await sealCluster(context)),
    everySeconds: spec.backupEvery ?? 0,
    servers: servers.map(({ instanceId }) => instanceId),
  })
  const outcomes = await runner.run(script, running)
  const ready = running.filter((_, at) => outcomes[at]?.ok)
  if (!ready.length) answersOf(outcomes)
  for (const { name } of servers.filter((server) => !ready.includes(server)))
    log.warning(
      `${name} did not receive the backup settings. Run ${thisStep()} again when the server is back`,
    )
  return ready
}

async function sealCluster(context: Context) {
  const { aws, spec, log, changes } = context
  const { clusterName: cluster, registries } = spec
  const [key, token] = await Promise.all([ensureKey(context), readSecret(aws.ssm, names.token(cluster))])
  if (!token)
    throw new UserError(`the parameter ${names.token(cluster)} is missing, and a backup needs it`, {
      code: 'token-missing',
      hint: `To read it back from a server, run ${step('cluster')}.`,
    })
  log.secret(key)
  log.secret(token)
  const sealed = sealSecrets(key, { token, registries, settings: changes?.after ?? '{}' })
  return { bootstrapKey: bootstrapKeyOf(token), record: { format: 1, cluster, region: aws.region, sealed } }
}

/** The parameter keeps its KMS key, because other clusters share it and their roles may lack this one. */
async function warnAboutDefaultKey({ aws, log }: Context): Promise<void> {
  const listed = await listParameters(aws.ssm, posix.dirname(BACKUP_KEY))
  if (listed.some(({ name, kmsKey }) => name === BACKUP_KEY && !kmsKey))
    log.warning(
      `kms-key: the parameter ${BACKUP_KEY}, which unlocks the backups, was created earlier and is still encrypted with aws/ssm. To change its key, see policies/nodes.md`,
    )
}

/** Reads or creates the key of the backups. If two runs create it at once, both get the same key. */
const ensureKey = (context: Context): Promise<string> =>
  retryUntilVisible(context, BACKUP_KEY, async () => {
    const { aws, log, spec } = context
    const key = await readSecret(aws.ssm, BACKUP_KEY)
    if (key && spec.kmsKey) await warnAboutDefaultKey(context)
    if (key) return key
    const description = 'Decrypts the tokens in backups of rke2-action. Without it they cannot be restored.'
    const value = randomBytes(32).toString('hex')
    if (
      !(await ensureSecret(aws.ssm, { name: BACKUP_KEY, value, description, tags: {}, kmsKey: spec.kmsKey }))
    )
      throw new NotListedError()
    log.notice(
      `created the parameter ${BACKUP_KEY}, which a restore needs. It is not deleted with the cluster. Keep a copy outside this account`,
    )
    return value
  })
