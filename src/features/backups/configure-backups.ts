import { ensurePolicies } from '../../actions/provision-nodes/ensure-policies.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { permitBackups } from '../../context/destroy.ts'
import { backupFolder } from '../../decisions/permissions/snapshot-policy.ts'
import { NEVER } from '../../decisions/state/expiry.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { formatAge } from '../../decisions/values/format-age.ts'
import { s3Url } from '../../decisions/values/s3-url.ts'
import { readSecret } from '../../platform/aws/parameters.ts'
import { listObjects } from '../../platform/aws/s3.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { ensureKey, isKeyLost } from './backup-key.ts'
import { bootstrapKeyOf, LOST_KEY, RESCUE } from './backup-secrets.ts'
import { sealSecrets } from './seal-secrets.ts'
import { snapshotKeyOf } from './snapshot-encryption.ts'

const folderOf = ({ spec }: Context) => backupFolder(spec.backupTo, spec.clusterName)

/** @throws UserError if the bucket of `backup-to` does not exist, or can't be read */
export async function assertBucketExists(context: Context): Promise<void> {
  const folder = folderOf(context)
  if (folder) await listObjects(context, folder)
}

/** Warns if the backups so far can't be restored any more. Call it before the servers get the current key. @returns whether that is so */
export async function warnAboutLostKey(context: ResolvedContext): Promise<boolean> {
  if (context.changes.progress !== 'started' || !(await isKeyLost(context))) return false
  context.log.warning(`${LOST_KEY}. ${RESCUE} A new backup follows`)
  return true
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
export async function configureBackups(
  context: ResolvedContext,
  settings = context.changes.after,
): Promise<ClusterNode[]> {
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
    ...(await sealCluster(context, settings)),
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

async function sealCluster(context: ResolvedContext, settings: string) {
  const { aws, clock, spec, log } = context
  const { clusterName: cluster, registries } = spec
  const [key, token] = await Promise.all([ensureKey(context), readSecret(aws.ssm, names.token(cluster))])
  if (!token)
    throw new UserError(`the parameter ${names.token(cluster)} is missing, and a backup needs it`, {
      code: 'token-missing',
      hint: `To read it back from a server, run ${step('cluster')}.`,
    })
  log.secret(key)
  log.secret(token)
  const isProtected = (await context.nodes()).servers.some(({ expiresAt }) => expiresAt === NEVER)
  const sealed = sealSecrets(key, { token, registries, settings, isProtected })
  // For a server that misses this change, and reads it in the next backup.
  const change = { keep: spec.backupKeep, configuredAt: clock.now() }
  return {
    bootstrapKey: bootstrapKeyOf(token),
    snapshotKey: snapshotKeyOf(token),
    record: { format: 1, cluster, region: aws.region, sealed, ...change },
  }
}
