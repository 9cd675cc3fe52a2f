import { formatCounts } from '../../actions/teardown/find-resources.ts'
import { openAccount } from '../../context/open-context.ts'
import { usdText } from '../../decisions/price/price.ts'
import { doubtMarkdown } from '../../decisions/state/doubt.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { runUrl } from '../../platform/github/run-url.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { plain, table } from '../../runtime/markdown-table.ts'
import type { Settings } from '../../settings/table/settings.ts'
import type { SweptImage } from '../machine-images/sweep-images.ts'
import { type Spent, spentText } from '../plan/cost-so-far.ts'
import type { SweptCluster } from './sweep-cluster.ts'
import { type Sweep, sweep as sweepClusters } from './sweep-clusters.ts'

type SweepInputs = Pick<Settings, 'aws-region' | 'timeout'> & {
  'dry-run': boolean
  'delete-saved': readonly string[]
}

export async function runSweep(
  { 'aws-region': region, timeout, 'dry-run': dryRun, 'delete-saved': unwanted }: SweepInputs,
  io: ActionIo<'swept' | 'kept' | 'images' | 'report' | 'doubtful'>,
): Promise<void> {
  const { log, output } = io
  const account = openAccount(region, io, { timeout, pacesAll: true })
  const swept = await sweepClusters({
    ...account,
    log: log.scoped('sweep'),
    timeout,
    dryRun,
    unwanted,
  })
  const { clusters, images, failures } = swept
  const namesOf = (group: readonly SweptCluster[]) => JSON.stringify(group.map(({ name }) => name))
  const isSwept = ({ decision, failed }: SweptCluster) => decision === 'remove' && !failed
  output('swept', namesOf(clusters.filter(isSwept)))
  output('kept', namesOf(clusters.filter((one) => !isSwept(one))))
  output('report', JSON.stringify(clusters.map(toReport)))
  output('images', JSON.stringify(images.map(imageToReport)))
  output('doubtful', JSON.stringify(swept.doubtful))
  await io.summary(sweepMarkdown(swept, dryRun, unwanted.length > 0))
  if (failures.length) throw new AggregateError(failures)
}

/** The output `report`. Workflows read its keys. */
const toReport = (swept: SweptCluster) => ({
  name: swept.name,
  decision: swept.decision,
  why: swept.why,
  removed: swept.removed,
  expiresAt: Number.isNaN(swept.expiresAt) ? null : timeTag(swept.expiresAt),
  repository: swept.repository,
  run: runUrl(swept),
  resources: swept.resources,
  ...(swept.spent && costToReport(swept.spent)),
  found: swept.resourceNames,
})

/** The output `images`. */
const imageToReport = ({ spent, ...image }: SweptImage) => ({ ...image, ...costToReport(spent) })

const costToReport = (spent: Spent) =>
  'unknown' in spent
    ? { usd: null, noPrice: spent.unknown }
    : { usd: usdText(spent.usd), ...(spent.without ? { usdWithoutMachines: spent.without } : {}) }

const COST = { right: 'cost so far, USD' }
const COLUMNS = ['cluster', 'result', 'reason', 'created by', COST, 'resources']
const IMAGE_COLUMNS = ['image', 'content', 'result', 'reason', { right: 'GiB' }, COST]

/** The job summary of a sweep. Anybody can write tags, so their text must not end a cell or become markup. */
export function sweepMarkdown(
  { clusters, leases, images, roles, doubtful }: Omit<Sweep, 'failures'>,
  dryRun: boolean,
  onlySaves = false,
): string {
  const title = `## Sweep${dryRun ? ' (dry run: nothing was done)' : ''}`
  const found = clusters.length
    ? table(COLUMNS, clusters.map(row))
    : 'This region has no cluster with rke2-action’s tags.'
  const lapsed = leases.length
    ? [`Only expired leases remain, which cost nothing: ${leases.map(plain).join(', ')}`]
    : []
  const baked = images.length ? [table(IMAGE_COLUMNS, images.map(imageRow))] : []
  const strays = roles.length ? [`Expired, and not part of a cluster: ${roles.map(plain).join(', ')}`] : []
  const doubts = doubtful.length ? [doubtMarkdown(doubtful)] : []
  return [title, ...(onlySaves ? [] : [found]), ...lapsed, ...strays, ...baked, ...doubts].join('\n\n')
}

const imageRow = ({ id, content, why, gib, spent, ...swept }: SweptImage) =>
  [id, content, describeDecision(swept), why, gib.toFixed(1), spentText(spent)].map(plain)

const row = (swept: SweptCluster) =>
  [
    swept.name,
    `${describeDecision(swept)}${swept.doubtful?.length ? `, ${swept.doubtful.length} in doubt` : ''}`,
    swept.failure ? `${swept.why}; ${swept.failure}` : swept.why,
    `${swept.repository} ${runUrl(swept)}`,
    swept.spent ? spentText(swept.spent) : '',
    formatCounts(swept.resourceNames),
  ].map(plain)

function describeDecision({
  decision,
  removed,
  failed,
}: Pick<SweptCluster, 'decision' | 'removed' | 'failed'>): string {
  if (decision === 'keep') return 'stays'
  if (decision === 'mark') return 'marked'
  if (failed) return 'can’t be deleted'
  return removed ? 'deleted' : 'to be deleted'
}
