import { spentText } from '../cluster/price/cost-so-far.ts'
import { usdText } from '../cluster/price/price.ts'
import { timeTag } from '../cluster/state/tags.ts'
import { runUrl } from '../github/run-url.ts'
import { plain, table } from '../kit/markdown-table.ts'
import { pluralize } from '../kit/pluralize.ts'
import type { ListedCluster } from '../phases/list-clusters.ts'

const COLUMNS = [
  'name',
  'topology',
  'servers',
  'agents',
  'status',
  'RKE2',
  'age',
  'ends',
  'USD',
  'created by',
]

/** Lines for a log or a terminal, with aligned columns. @param now in milliseconds since the epoch */
export function listLines(clusters: readonly ListedCluster[], now: number): string[] {
  const rows = [COLUMNS.map((name) => name.toUpperCase()), ...clusters.map((one) => cellsOf(one, now))]
  const widths = COLUMNS.map((_, at) => Math.max(...rows.map((row) => row[at]?.length ?? 0)))
  return rows.map((row) =>
    row
      .map((cell, at) => cell.padEnd(widths[at] ?? 0))
      .join('  ')
      .trimEnd(),
  )
}

/** The list of clusters for a job summary. Anybody can write tags, so their text must not become markup. */
export const listMarkdown = (clusters: readonly ListedCluster[], now: number): string =>
  table(
    COLUMNS,
    clusters.map((one) => cellsOf(one, now).map(plain)),
  )

const cellsOf = (cluster: ListedCluster, now: number): string[] => [
  cluster.name,
  cluster.topology,
  String(cluster.servers),
  String(cluster.agents),
  statusOf(cluster),
  cluster.rke2Version || '-',
  Number.isNaN(cluster.createdAt) ? '-' : roughly(now - cluster.createdAt),
  endOf(cluster, now),
  'usd' in cluster.spent ? spentText(cluster.spent) : '-',
  runUrl(cluster),
]

function statusOf({ servers, agents, notRunning }: ListedCluster): string {
  if (!servers && !agents) return 'no machines'
  return notRunning ? `${pluralize(notRunning, 'machine')} down` : 'running'
}

function endOf({ endsAt }: ListedCluster, now: number): string {
  if (Number.isNaN(endsAt)) return '-'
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
    usd: 'usd' in spent ? usdText(spent.usd) : null,
    run: runUrl({ run, repository }),
    repository,
  }))

const timeOrNull = (time: number) => (Number.isNaN(time) ? null : timeTag(time))
