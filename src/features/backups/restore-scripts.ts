import { gzipSync } from 'node:zlib'
import * as z from 'zod'
import { defineScript, pythonFunction, STOP_SECONDS } from '../../platform/nodes/define-script.ts'
import { type Configured, configuredSettings, type NodeIdentity } from '../../platform/nodes/scripts.ts'
import { SNAPSHOT_SECONDS } from './backup-scripts.ts'
import type { BackupSnapshot } from './restore-faults.ts'
import adoptBody from './scripts/adopt-restored.sh'
import fetchProgram from './scripts/fetch-snapshot.py'
import restoreBody from './scripts/restore-snapshot.sh'
import restoredObjects from './scripts/restored-objects.py'

const RESTORED_OBJECTS = pythonFunction('restored_objects', restoredObjects)
const LIST_SECONDS = 900

export interface WantedSnapshot {
  /** Of the database itself. */
  readonly sha256: string
  /** In case it is encrypted. */
  readonly key: string
}

/** Downloads a snapshot from a URL, or receives it as gzip on a local port. Without a source, only checks for the file. */
export const fetchSnapshot = (
  { sha256, key }: WantedSnapshot,
  source?: { SNAPSHOT_URL: string } | { PORT: string },
) =>
  defineScript({
    name: 'fetch-snapshot',
    body: `${pythonFunction('fetch_snapshot', fetchProgram)}fetch_snapshot >&3`,
    answer: z.object({ present: z.boolean() }),
    settings: { SHA256: sha256, SNAPSHOT_KEY: key, ...source },
    timeoutSeconds: SNAPSHOT_SECONDS,
  })

/** Makes the fetched snapshot the data of a server that has none. */
export const restoreSnapshot = (options: Configured & { node: NodeIdentity; sha256: string }) =>
  defineScript({
    name: 'restore-snapshot',
    body: restoreBody,
    answer: z.object({}),
    settings: {
      ...configuredSettings([options.node], options),
      SHA256: options.sha256,
      WITHIN: String(SNAPSHOT_SECONDS),
    },
    timeoutSeconds: SNAPSHOT_SECONDS + STOP_SECONDS,
  })

/** Records what the restored etcd has, and removes the Nodes of the original. `startedAt` is in milliseconds since the epoch. */
export function adoptRestored(
  nodeName: string,
  { place, takenAt, content, record }: BackupSnapshot,
  startedAt: number,
) {
  const { revision, kinds } = record ?? content
  const about = { place, takenAt, startedAt, hasList: record !== undefined }
  const SOURCE = gzipSync(JSON.stringify({ revision, kinds, about })).toString('base64')
  return defineScript({
    name: 'adopt-restored',
    body: `${RESTORED_OBJECTS}${adoptBody}`,
    answer: z.object({}),
    settings: { NODE_NAME: nodeName, SOURCE },
    timeoutSeconds: LIST_SECONDS,
  })
}

const comparison = z.object({
  place: z.string(),
  /** These three are milliseconds since the epoch. */
  takenAt: z.number(),
  startedAt: z.number(),
  endedAt: z.number(),
  /** Whether the backup came with a list of its objects. Otherwise the list was made from the snapshot itself. */
  hasList: z.boolean(),
  /** The current revision of etcd. */
  revision: z.int(),
  objects: z.int(),
  volumes: z.int(),
  kindCount: z.int(),
  /** At most 100 kinds: those that differ, then the largest. */
  kinds: z.array(
    z.object({ kind: z.string(), count: z.int(), hash: z.string(), restored: z.int(), same: z.boolean() }),
  ),
  /** Restored objects that are gone as expected, such as Nodes, their pods, and what was being deleted at the backup. */
  replaced: z.int(),
  /** How many other objects were missing when the restore ended. `missing` names the first of them. */
  missingCount: z.int(),
  missing: z.array(z.string()),
  secretsFault: z.string(),
})
export type RestoreComparison = z.output<typeof comparison>

/** Compares the restored objects with the list. Null on a server that did not restore them. */
export const compareRestored = (now: number) =>
  defineScript({
    name: 'compare-restored',
    body: `${RESTORED_OBJECTS}restored_objects compare >&3`,
    answer: comparison.nullable(),
    settings: { NOW: String(Math.round(now)) },
    timeoutSeconds: LIST_SECONDS,
  })

/** One hash of all objects that a server's own etcd has at a revision. */
export const digestObjects = (revision: number) =>
  defineScript({
    name: 'digest-objects',
    body: `${RESTORED_OBJECTS}restored_objects digest >&3`,
    answer: z.string(),
    settings: { REVISION: String(revision) },
    timeoutSeconds: LIST_SECONDS,
  })
