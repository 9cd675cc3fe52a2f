import * as z from 'zod'
import { s3UrlFault } from '../../decisions/values/s3-url.ts'
import { checked, count, duration, durationOrNone, flag } from '../../decisions/values/values.ts'
import { NEW_CLUSTER, OF_THE_ORIGIN, type RestoreKind, type Setting } from '../../settings/table/setting.ts'

export const MOST_BACKUPS = 1000
const USUAL_BACKUPS = 14
const DAY = 86_400
const ENDS_BACKUPS = 'its default would end the backups'

/** A test would leave its backups in the original's bucket. */
const keepsBackingUp = ({ isIsolated, isTest }: RestoreKind) => !isIsolated && !isTest

/** Backups of a cluster, and a new cluster from one. */
export const backupSettings = {
  'backup-to': {
    schema: checked(s3UrlFault).optional(),
    description:
      'Where to store backups: s3://BUCKET/FOLDER. Each cluster gets a subfolder. The cluster remembers it, until you set `none`.',
    onChange: 'applied',
    unset: 'none',
    ifOmitted: () => ENDS_BACKUPS,
    brings(destination, { settings, intent }) {
      if (!destination) return { 'backup-every': undefined }
      // `backup` takes one itself, and a schedule that nobody asked for would prune it.
      return intent === 'use' || settings['backup-every'] !== undefined ? {} : { 'backup-every': DAY }
    },
    inRestore: keepsBackingUp,
    inCopy: 'backups',
    actions: ['backup'],
    valueName: 'S3-URL',
    steps: ['install-cilium'],
  },
  'backup-every': {
    schema: durationOrNone
      .refine((seconds) => seconds === 0 || seconds >= 60, 'must be at least 1m, or none')
      .optional(),
    description:
      'Backup interval, such as 6h, or 1d for midnight UTC. `none` ends scheduled backups. Requires `backup-to`. Default: `1d`, but `backup` starts no schedule unasked.',
    onChange: 'applied',
    unset: 'its-default',
    ifOmitted: (seconds, byDefault, settings) =>
      Boolean(seconds && settings['backup-to']) && !byDefault && ENDS_BACKUPS,
    inRestore: keepsBackingUp,
    inCopy: 'backups',
    actions: ['backup'],
    steps: ['install-cilium'],
  },
  'backup-keep': {
    schema: count(1, MOST_BACKUPS, 'backups').prefault(String(USUAL_BACKUPS)),
    description: 'Number of backups to keep in S3. Older ones are deleted once a new backup is verified.',
    onChange: 'applied',
    unset: 'its-default',
    ifOmitted: (keep, byDefault) => Number(byDefault) < Number(keep) && 'its default would delete backups',
    inRestore: ({ isIsolated, lost }, keep) =>
      // A lower number would delete backups, and the user may have raised it since the snapshot.
      !isIsolated && Number(keep) > Number(lost['backup-keep'] ?? USUAL_BACKUPS),
    inCopy: 'backups',
    actions: ['backup'],
    steps: ['install-cilium'],
  },
  'restore-from': {
    schema: checked((text) => (text.includes('://') ? s3UrlFault(text) : undefined)).optional(),
    description:
      'Create the cluster from an etcd snapshot: a file, s3://BUCKET/KEY, or an S3 folder with one cluster’s snapshots, of which the newest is used.',
    onChange: NEW_CLUSTER,
    ifOmitted: 'stays',
    inRestore: OF_THE_ORIGIN,
    inCopy: 'backups',
    actions: [],
    valueName: 'FILE|S3-URL',
  },
  'restore-token-file': {
    schema: z.string().optional(),
    description:
      'File with the original cluster’s token (/var/lib/rancher/rke2/server/token). rke2-action’s own backups need it only if their key is missing from Parameter Store.',
    onChange: 'not-kept',
    inCopy: 'backups',
    actions: [],
  },
  'restore-max-age': {
    schema: duration.optional(),
    description:
      'Refuse to restore a snapshot older than this, so that a nightly test notices when backups stop.',
    onChange: 'not-kept',
    inCopy: 'backups',
    actions: [],
  },
  isolate: {
    schema: flag.optional(),
    description:
      'Restore without agents, into a VPC with no outbound access. With `false`, workloads start with the original cluster’s credentials. Default: `true`.',
    onChange: { ...NEW_CLUSTER, implied: (stored) => stored['restore-from'] !== undefined },
    ifOmitted: 'stays',
    inRestore: OF_THE_ORIGIN,
    inCopy: 'backups',
    actions: [],
  },
} as const satisfies Record<string, Setting>
