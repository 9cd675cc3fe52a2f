import { usdText } from '../../decisions/price/price.ts'
import type { Doubtful } from '../../decisions/state/doubt.ts'
import { NEVER, UNLIMITED } from '../../decisions/state/expiry.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { runUrl } from '../../platform/github/run-url.ts'
import { compact } from '../../runtime/compact.ts'
import { plain, table } from '../../runtime/markdown-table.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { ListedBackup } from '../backups/list-backups.ts'
import { spentText } from '../plan/cost-so-far.ts'
import type { ListedSave } from './list.ts'
import type { ListedCluster } from './list-clusters.ts'

export interface List {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

/** The lists of clusters and of saved clusters, as far as there are any. @param now in milliseconds since the epoch */
export const listsOf = (
  clusters: readonly ListedCluster[],
  saves: readonly ListedSave[],
  now: number,
): List[] => [
  ...toList(clusters.map((one) => cellsOf(one, now))),
  ...toList(saves.map((one) => saveCells(one, now))),
]

/** The list of backups, if there are any. @param now in milliseconds since the epoch */
export const backupLists = (backups: readonly ListedBackup[], now: number): List[] =>
  toList(
    backups.map(({ url, takenAt, bytes }) => ({
      backup: url,
      age: roughly(now - takenAt),
      MB: (bytes / 1e6).toFixed(1),
    })),
  )

/** The list of volumes that have outlived their clusters, if there are any. */
export const volumeLists = (volumes: readonly Doubtful[]): List[] =>
  toList(
    volumes.map(({ name, cluster, usdPerMonth }) => ({
      'kept volume': name,
      'of cluster': cluster,
      'USD a month': usdPerMonth === null ? 'unknown' : usdText(usdPerMonth),
    })),
  )

const toList = (rows: readonly Record<string, string>[]): List[] =>
  rows[0] ? [{ columns: Object.keys(rows[0]), rows: rows.map(Object.values<string>) }] : []

/** Lines for a log or a terminal, with aligned columns. */
export function listLines({ columns, rows }: List): string[] {
  const all = [columns.map((name) => name.toUpperCase()), ...rows]
  const widths = columns.map((_, at) => Math.max(...all.map((row) => row[at]?.length ?? 0)))
  return all.map((row) =>
    row
      .map((cell, at) => cell.padEnd(widths[at] ?? 0))
      .join('  ')
      .trimEnd(),
  )
}

/** A list for a job summary. Anybody can write tags, so their text must not become markup. */
export const listMarkdown = ({ columns, rows }: List): string =>
  table(
    columns,
    rows.map((row) => row.map(plain)),
  )

const saveCells = (save: ListedSave, now: number) => ({
  'saved as': save.name,
  from: save.cluster,
  servers: String(save.servers),
  agents: String(save.agents),
  status: save.status,
  RKE2: save.rke2Version || '-',
  age: roughly(now - save.savedAt),
  expires: endOf(save.expiresAt, now),
  GiB: save.gib?.toFixed(1) ?? '-',
  'USD a month': save.usdPerMonth === undefined ? '-' : usdText(save.usdPerMonth),
})

const cellsOf = (cluster: ListedCluster, now: number) => ({
  name: cluster.name,
  topology: cluster.topology,
  servers: String(cluster.servers),
  agents: String(cluster.agents),
  status: statusOf(cluster),
  RKE2: cluster.rke2Versions.join(' and ') || '-',
  age: Number.isNaN(cluster.createdAt) ? '-' : roughly(now - cluster.createdAt),
  expires: endOf(cluster.endsAt, now),
  USD: 'usd' in cluster.spent ? spentText(cluster.spent) : '-',
  'created by': runUrl(cluster),
})

function statusOf({ servers, agents, notRunning, missing, pending }: ListedCluster): string {
  if (!servers && !agents) return 'no machines'
  const faults = compact([
    missing && `${pluralize(missing, 'machine')} missing`,
    notRunning && `${pluralize(notRunning, 'machine')} down`,
    pending.length && `pending: ${pending.join(', ')}`,
  ])
  return faults.join('; ') || 'running'
}

function endOf(endsAt: number, now: number): string {
  if (Number.isNaN(endsAt)) return '-'
  if (endsAt === NEVER) return 'protected'
  if (endsAt === UNLIMITED) return 'never'
  return endsAt > now ? `in ${roughly(endsAt - now)}` : 'expired'
}

const UNITS = [
  [86_400_000, 'd'],
  [3_600_000, 'h'],
  [60_000, 'min'],
] as const

/** `29 d`, `3 h`, `12 min`: rounded down, in the largest unit of which there are two. */
function roughly(milliseconds: number): string {
  const [length, unit] = UNITS.find(([one]) => milliseconds >= 2 * one) ?? [60_000, 'min']
  return `${Math.floor(Math.max(0, milliseconds) / length)} ${unit}`
}

/** The output `clusters`. Workflows read its keys. */
export const listOutput = (clusters: readonly ListedCluster[], region: string) =>
  clusters.map(({ spent, createdAt, endsAt, run, repository, ...cluster }) => ({
    ...cluster,
    region,
    createdAt: timeOrNull(createdAt),
    expiresAt: timeOrNull(endsAt),
    protected: endsAt === NEVER,
    usd: 'usd' in spent ? usdText(spent.usd) : null,
    run: runUrl({ run, repository }),
    repository,
  }))

/** The output `saved`. Workflows read its keys. */
export const savedOutput = (saves: readonly ListedSave[]) =>
  saves.map(
    ({ images: _, parameters: _parameters, available: _available, complete: _complete, ...save }) => ({
      ...save,
      savedAt: timeTag(save.savedAt),
      expiresAt: timeOrNull(save.expiresAt),
      gib: save.gib ?? null,
      usdPerMonth: save.usdPerMonth === undefined ? null : usdText(save.usdPerMonth),
    }),
  )

/** The output `backups`. Workflows read its keys. */
export const backupsOutput = (backups: readonly ListedBackup[]) =>
  backups.map((backup) => ({ ...backup, takenAt: timeTag(backup.takenAt) }))

const timeOrNull = (time: number) => (Number.isNaN(time) ? null : timeTag(time))
