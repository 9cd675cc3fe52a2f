import type { Context } from '../../context/context.ts'
import { storeSettings } from '../../context/resolve-settings.ts'
import type { Operation, Plan } from '../../operations/frame/operation.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { OUTCOME } from '../../runtime/events.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { plain } from '../../runtime/markdown-table.ts'
import { settingOf, step } from '../../runtime/next-step.ts'
import { assertBucketExists, reportSchedule, warnAboutLostKey } from './phases/configure-backups.ts'
import { inheritBackupKeep } from './phases/inherit-keep.ts'
import { takeBackup } from './phases/take-backup.ts'

/** Takes a backup now. The cluster remembers the destination and the schedule. */
export const backup: Operation<Parsed, Plan, 'backup' | 'objects'> = {
  name: 'backup',
  tolerates: ['removal', 'drill', 'settings'],
  reportsCluster: false,
  sharesCluster: true,
  prepare: inheritBackupKeep,
  plan: (context) => assertBucketExists(context).then(() => ({ steps: [] })),
  work: (_plan, _inputs, io) => ({
    phases: [storeSettings, { name: 'backup', run: (context) => backUp(context, io) }],
  }),
}

async function backUp(context: Context, io: ActionIo<'backup' | 'objects'>): Promise<void> {
  const { log, spec } = context
  await warnAboutLostKey(context)
  const { place, objects, server, result } = await takeBackup(context)
  io.output('backup', place)
  io.output('objects', String(objects))
  reportSchedule(context)
  await io.summary(plain(`Backup of ${spec.clusterName}: ${result}`))
  if (spec.backupTo)
    log.info(`to list all backups, run ${step('list', { backups: place.replace(/\/[^/]*$/, '') })}`, OUTCOME)
  else
    log.warning(
      `the backup is stored only on ${server} and would be lost with that machine. Set ${settingOf('backup-to', 's3://BUCKET/FOLDER')}`,
    )
}
