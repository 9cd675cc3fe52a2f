import { resolve } from 'node:path'
import type { OpenedContext } from '../../context/context.ts'
import { runPhase } from '../../context/phase.ts'
import { readProgress } from '../../context/progress.ts'
import { BACKUP_KEY, names } from '../../decisions/state/names.ts'
import { formatAge } from '../../decisions/values/format-age.ts'
import { parseS3Url } from '../../decisions/values/s3-url.ts'
import { readSecret } from '../../platform/aws/parameters.ts'
import { readSettings } from '../../platform/aws/settings.ts'
import { UserError } from '../../runtime/errors.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { readTextFile } from '../../runtime/read-text-file.ts'
import type { Requested } from '../../settings/resolve/request.ts'
import type { RestoredFrom } from '../../settings/resolve/restored-settings.ts'
import { parseSettings } from '../../settings/stored/kept-settings.ts'
import { type Settings, settingsError } from '../../settings/table/settings.ts'
import { backupFaults } from './backup-faults.ts'
import { unsealRecord } from './backup-key.ts'
import { countObjects } from './backup-record.ts'
import type { BackupSecrets } from './backup-secrets.ts'
import { cannotRestore, readSnapshot } from './read-snapshot.ts'
import { type BackupSnapshot, restoreFaults } from './restore-faults.ts'

/**
 * With `restore-from`, checks the snapshot and adds what it says about its cluster to the request. An interrupted restore continues with the snapshot that it began with.
 * @throws UserError before anything is created, if it can't be restored, or the cluster exists with other data
 */
export async function prepareRestore(given: OpenedContext, requested: Requested): Promise<Requested> {
  const { 'restore-from': source }: Partial<Settings> = requested.chosen
  if (source === undefined) return requested
  const { place, isolate, isComplete, token } = await findEarlier(given, source, requested.chosen)
  const chosen: Partial<Settings> = {
    ...(place && { isolate }),
    ...requested.chosen,
    'restore-from': place ?? source,
  }
  if (isComplete) return { ...requested, chosen }
  const conflicts = backupFaults(chosen)
  if (conflicts.length) throw settingsError(conflicts)

  const restore = await runPhase('restore', given, (own) =>
    checkSnapshot(own, place ?? source, { chosen, formerToken: token }),
  )
  return { ...requested, chosen, restore }
}

async function checkSnapshot(
  own: OpenedContext,
  source: string,
  { chosen, formerToken }: { chosen: Partial<Settings>; formerToken: string | undefined },
) {
  const startedAt = own.clock.now()
  const snapshot = await readSnapshot(own, source, async (backup) => (await findSecrets(own, backup)).token)
  const { token, settings, registries, isProtected = false } = await findSecrets(own, snapshot)
  own.log.secret(token)
  const faults = restoreFaults(snapshot, token, chosen, { now: startedAt, maxAge: own.spec.restoreMaxAge })
  if (faults.length) throw cannotRestore(snapshot.place, faults)
  const { kinds, ranges, rke2Version } = snapshot.content
  own.log.info(
    `the snapshot is intact and the token matches: ${countObjects(kinds)} objects, RKE2 ${rke2Version}, ${formatAge((startedAt - snapshot.takenAt) / 1000)} old`,
  )
  const original: RestoredFrom = {
    place: snapshot.place,
    cluster: snapshot.record?.cluster,
    settings: { ...parseSettings(settings), registries },
    isProtected,
    sharesToken: token === formerToken,
    fixed: { ...ranges, 'rke2-version': rke2Version },
  }
  return { snapshot, token, startedAt, original }
}

/** What an earlier run has restored under this name, or has begun to. */
async function findEarlier(context: OpenedContext, source: string, chosen: Partial<Settings>) {
  const { aws, spec } = context
  const cluster = spec.clusterName
  const [stored, token, progress, { servers }] = await Promise.all([
    readSettings(aws.ssm, cluster),
    readSecret(aws.ssm, names.token(cluster)),
    readProgress(context),
    context.nodes(),
  ])
  const kept: Partial<Settings> = parseSettings(stored ?? '{}')
  if (!servers.length && progress !== 'new' && chosen.isolate !== false && !kept.isolate) {
    const message = `restore-from: ${cluster} has lost its servers, but its other resources still exist`
    throw new UserError(message, {
      code: 'cluster-lost',
      hint: `To replace it, set ${settingOf('isolate', false)}. For a test, choose another cluster-name. Nothing was changed.`,
    })
  }
  const place = servers.length ? kept['restore-from'] : undefined
  const isComplete = servers.length > 0 && progress === 'started'
  const asked = parseS3Url(source) ? source.replace(/\/$/, '') : resolve(source)
  // With `teardown: always` the run is a restore test, which must not pass by reusing an earlier restore.
  const isSame =
    `${place}/`.startsWith(`${asked}/`) && !(spec.teardown === 'always' && (isComplete || !kept.isolate))
  // The user's own machines exist before their cluster does, so servers without a token are no cluster yet.
  if (!isSame && (isComplete || (servers.length > 0 && token)))
    throw new UserError(
      `restore-from: ${cluster} already exists${place ? `, restored from ${place}` : ''}, and a restore can only create a new cluster`,
      { code: 'cluster-exists', hint: 'Choose another cluster-name. Nothing was changed.' },
    )
  return { place, isolate: kept.isolate, isComplete, token }
}

async function findSecrets(
  context: OpenedContext,
  { place, record }: Pick<BackupSnapshot, 'place' | 'record'>,
): Promise<BackupSecrets> {
  const file = context.spec.restoreTokenFile
  const own = record && (await unsealRecord(context, record))
  if (file) return { settings: '{}', registries: '', ...own, token: readToken(file) }
  if (own) return own
  const withFile = `${settingOf('restore-token-file', 'FILE')}, a copy of /var/lib/rancher/rke2/server/token from its cluster.`
  throw record
    ? cannotRestore(
        place,
        [`its token is encrypted with a key that is not in the parameter ${BACKUP_KEY}`],
        `Copy that parameter from the account that took the backup, in ${record.region}. Or set ${withFile}`,
      )
    : cannotRestore(place, ['its token is not stored next to the snapshot'], `Set ${withFile}`)
}

/** Errors don't repeat the path, which may be the token itself by mistake. */
function readToken(path: string): string {
  const read = readTextFile(path)
  const token = ('text' in read ? read.text : '').trim().replace(/^K10[0-9a-f]*::[^:]*:/, '')
  if (/^[^\n"\\]{1,1000}$/.test(token)) return token
  throw settingsError([
    {
      input: 'restore-token-file',
      message:
        'fault' in read
          ? read.fault.replaceAll(path, 'at that path')
          : 'expected one line in that file: the token, without quotes or backslashes',
    },
  ])
}
