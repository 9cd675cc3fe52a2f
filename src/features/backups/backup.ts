import type { Context, ResolvedContext } from '../../context/context.ts'
import type { Operation, Plan } from '../../operations/operation.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { plain } from '../../runtime/markdown-table.ts'
import { settingOf, step } from '../../runtime/next-step.ts'
import { storeSettings } from '../../settings/store-settings.ts'
import { assertBucketExists, reportSchedule, warnAboutLostKey } from './configure-backups.ts'
import { inheritBackupKeep } from './inherit-keep.ts'
import { takeBackup } from './take-backup.ts'

type BackupInputs = Parsed & { readonly 'on-server': boolean }

const NO_VOLUMES = 'the backup has the Kubernetes objects, but not the contents of volumes'

/** Takes a backup now. The cluster remembers the destination and the schedule. */
export const backup: Operation<BackupInputs, Plan, 'backup' | 'objects'> = {
  name: 'backup',
  intent: 'use',
  tolerates: ['removal', 'drill', 'settings'],
  prepare: inheritBackupKeep,
  async plan(context, inputs) {
    assertOneDestination(context, inputs['on-server'])
    await assertBucketExists(context)
    return { steps: [] }
  },
  work: (_plan, _inputs, io) => ({
    phases: [storeSettings, { name: 'backup', run: (context) => backUp(context, io) }],
  }),
}

/** @throws UserError unless the backup goes either to S3, or to a server at the user's request */
function assertOneDestination({ spec: { backupTo, clusterName } }: Context, onServer: boolean): void {
  if (backupTo && onServer)
    throw new UserError(`on-server: the backups of ${clusterName} go to ${backupTo}`, {
      code: 'backup-destination-conflict',
      hint: 'Remove on-server. Each server also keeps a copy of its last two backups.',
    })
  if (!backupTo && !onServer)
    throw new UserError(`no backup was taken, because ${clusterName} has no destination for it`, {
      code: 'backup-destination-missing',
      hint: `Set ${settingOf('backup-to', 's3://BUCKET/FOLDER')}. For a backup on a server’s disk, which is lost with that machine, set ${settingOf('on-server', true)}.`,
    })
}

async function backUp(context: ResolvedContext, io: ActionIo<'backup' | 'objects'>): Promise<void> {
  const { log, spec } = context
  await warnAboutLostKey(context)
  const { place, objects, server, result } = await takeBackup(context)
  io.output('backup', place)
  io.output('objects', String(objects))
  log.info(NO_VOLUMES, OUTCOME)
  reportSchedule(context)
  await io.summary(plain(`Backup of ${spec.clusterName}: ${result}. Note that ${NO_VOLUMES}.`))
  if (spec.backupTo)
    log.info(`to list all backups, run ${step('list', { backups: place.replace(/\/[^/]*$/, '') })}`, OUTCOME)
  else log.notice(`the backup is stored only on ${server}, and is lost with that machine`)
}
