import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { answers, type NodeAnswer, queryNodes } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import type { ServerProbe } from '../../actions/verify-ha/checks/probes/server-script.ts'
import {
  type Check,
  fail,
  noAnswer,
  pass,
  skip,
  type Verdict,
  warn,
} from '../../actions/verify-ha/checks/verdict/check.ts'
import { longestGapSeconds } from '../../decisions/values/cron.ts'
import { formatAge } from '../../decisions/values/format-age.ts'
import { step } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { tidyWarning } from './backup-record.ts'
import { type BucketContent, findNewestBackup } from './backup-scripts.ts'
import { LOST_KEY, RESCUE } from './backup-secrets.ts'
import { evaluateCopies, LATE_SECONDS, readCopies, type ServerCopies } from './snapshot-copies.ts'

export const snapshots: Check = {
  name: 'snapshots',
  claim:
    'etcd has a readable snapshot that is as recent as its schedule requires, and backups can be restored.',
  settles: true,
  onHosts: true,
  repairable: true,
  async run({ servers, context }) {
    const probes = await servers('etcd')
    const [copies, bucket] = await Promise.all([readCopies(context, probes), readBucket(context, probes)])
    const verdict = evaluateSnapshots(probes, copies, bucket)
    const hasBackups = answers(probes).some(({ answer }) => answer.snapshots.backup)
    if (verdict.status === 'fail') return verdict
    const evidence = [verdict.detail, ...(verdict.evidence ?? [])]
    if (context.backupTo && !hasBackups)
      return fail(
        'backups-not-set-up',
        `backup-to is ${context.backupTo}, but no server is set up for backups`,
        `Run ${step('backup')}.`,
        { evidence, isFinal: true },
      )
    const key = hasBackups ? await context.checkBackupKey?.() : undefined
    if (key === 'lost')
      return fail(
        'backup-key-lost',
        LOST_KEY,
        `Run ${step('backup')} now, to take one that can be restored. ${RESCUE}`,
        { evidence, isFinal: true },
      )
    if (key !== 'unknown' || verdict.status === 'warn') return verdict
    return warn(
      'backup-key-unknown',
      `${verdict.detail}; the role may not look for the key that a restore needs`,
      'Give the role this release’s policies/verify.json.',
      { evidence },
    )
  },
}

type BucketAnswer = NodeAnswer<BucketContent | null>

/** Asks a server that knows of a backup in S3 what is there now. A role that only verifies may not list the bucket. */
async function readBucket(
  context: CheckContext,
  servers: readonly NodeAnswer<ServerProbe>[],
): Promise<BucketAnswer | undefined> {
  const server = answers(servers).find(({ answer }) => answer.snapshots.backup?.place.startsWith('s3:'))
  return server && (await queryNodes(context, findNewestBackup(), [server.node]))[0]
}

type Snapshots = ServerProbe['snapshots'] & { readonly name: string }

export function evaluateSnapshots(
  servers: readonly NodeAnswer<ServerProbe>[],
  copies: readonly ServerCopies[] = [],
  bucket?: BucketAnswer,
): Verdict {
  const incomplete = noAnswer(servers)
  if (incomplete) return incomplete
  const found = answers(servers).map(({ node: { name }, answer }) => ({ name, ...answer.snapshots }))
  const onDisks = evaluateOnDisks(found)
  const own = found.some(({ s3 }) => s3) ? withCopies(onDisks, evaluateCopies(copies)) : onDisks
  const backups = evaluateWithBucket(
    found.flatMap(({ name, upSeconds, backup }) => (backup ? { name, upSeconds, ...backup } : [])),
    bucket,
  )
  if (!backups) return own
  if (backups.status !== 'fail' && (own.status === 'warn' || own.status === 'fail'))
    return { ...own, detail: `${own.detail}; ${backups.detail}` }
  return { ...backups, evidence: own.evidence ?? [] }
}

/** A problem with the snapshots themselves comes first, unless it is a warning and their copies have failed. */
function withCopies(onDisks: Verdict, copies: Verdict): Verdict {
  const comesFirst = onDisks.status === 'warn' ? copies.status !== 'fail' : onDisks.status !== 'pass'
  if (comesFirst) return onDisks
  return { ...copies, detail: `${onDisks.detail}; ${copies.detail}`, evidence: onDisks.evidence ?? [] }
}

/** The snapshots of RKE2's own schedule. */
function evaluateOnDisks(found: readonly Snapshots[]): Verdict {
  const evidence = found.map(describe)
  const broken = found.filter(({ fault }) => fault)
  if (broken.length)
    return warn(
      'snapshot-broken',
      broken.map(({ name, newest, fault }) => `${name}: the newest snapshot, ${newest}, ${fault}`).join('; '),
      `Check the free space on that disk, and take another snapshot: ${SAVE}`,
      // RKE2 may still be compressing the snapshot.
      { evidence, temporary: true },
    )
  const scheduled = found.filter(({ disabled }) => !disabled)
  const [newest] = found
    .filter(({ count }) => count)
    .toSorted((one, other) => one.ageSeconds - other.ageSeconds)
  if (!scheduled.length && !newest)
    return skip('snapshots are turned off (etcd-disable-snapshots), so a lost cluster can’t be restored')
  // Cached, since servers usually have the same schedule, and evaluating it is slow.
  const gaps = new Map(
    [...new Set(scheduled.map(({ schedule }) => schedule))].map((each) => [each, longestGapSeconds(each)]),
  )
  // RKE2 takes snapshots by default. Only one who has given it a bucket relies on them.
  const problem = scheduled.some(({ s3 }) => s3) ? fail : warn
  const unreadable = scheduled.find(({ schedule }) => !gaps.get(schedule))
  if (unreadable)
    return problem(
      'schedule-never-runs',
      `${unreadable.name}: the schedule "${unreadable.schedule}" never runs`,
      'Correct etcd-snapshot-schedule-cron in rke2-server-config. The default is 0 */12 * * *.',
      { evidence },
    )
  const overdue = scheduled.filter((one) => isOverdue(one, gaps.get(one.schedule)))
  // Every server takes its own snapshots, and one is enough to restore the cluster.
  if (scheduled.length && overdue.length === scheduled.length)
    return problem(
      'snapshot-overdue',
      newest
        ? `the newest snapshot is ${formatAge(newest.ageSeconds)} old`
        : 'there is no snapshot, although one was due',
      `To find the cause, run journalctl -u rke2-server | grep -i snapshot on a server. Take a snapshot now: ${SAVE}`,
      { evidence },
    )
  const where = scheduled.some(({ s3 }) => s3) ? '' : '; only on the servers’ own disks'
  const total = found.reduce((sum, { count }) => sum + count, 0)
  return pass(
    newest
      ? `the newest of ${pluralize(total, 'snapshot')} is ${formatAge(newest.ageSeconds)} old${where}`
      : 'no snapshot is due yet because etcd has just started',
    { evidence },
  )
}

const SAVE = 'rke2 etcd-snapshot save'

/** A server that was off may have missed its times, so etcd must have been up for one whole interval. */
function isOverdue({ count, ageSeconds, upSeconds }: Snapshots, gapSeconds = 0): boolean {
  const limit = gapSeconds + LATE_SECONDS
  return upSeconds > limit && (!count || ageSeconds > limit)
}

function describe(found: Snapshots): string {
  const { name, disabled, schedule, directory, s3, count, newest, ageSeconds, bytes } = found
  const plan = disabled ? 'turned off' : `schedule ${schedule}${s3 ? ', to be copied to S3' : ''}`
  const last = count
    ? `; newest: ${newest}, ${formatAge(ageSeconds)} old, ${(bytes / 1_000_000).toFixed(1)} MB`
    : ''
  return `${name}: ${pluralize(count, 'snapshot')} in ${directory}, ${plan}${last}`
}

type Backups = NonNullable<ServerProbe['snapshots']['backup']> & Pick<Snapshots, 'name' | 'upSeconds'>

// If the others don't take a backup, the last of seven servers does so after half an hour.
const MAX_DELAY_SECONDS = 3600

// Servers that were off notice within minutes that a backup is due.
const CATCH_UP_SECONDS = 600

/** A backup counts only while it is in the bucket. */
function evaluateWithBucket(
  servers: readonly Backups[],
  bucket: BucketAnswer | undefined,
): Verdict | undefined {
  const known = evaluateBackups(servers)
  if (!bucket) return known
  if ('reason' in bucket)
    return known?.status === 'fail'
      ? known
      : warn(
          'backups-unknown',
          `${bucket.node.name} could not list the bucket, so the backups may be gone: ${bucket.reason}`,
          `Run ${step('backup')} to take a backup now, or to see why it fails.`,
        )
  if (!bucket.answer) return known
  const { newest } = bucket.answer
  if (newest) return evaluateBackups(servers.map((server) => ({ ...server, ...newest })))
  return fail(
    'backups-missing',
    'the backups were deleted, or their bucket was, so the cluster can’t be restored',
    `Check the bucket and its lifecycle rules, and run ${step('backup')}. To do without backups, run ${step('cluster', { 'backup-to': 'none' })}.`,
    { isAnswered: true, isFinal: true },
  )
}

/** What the servers know of backups. Undefined if none of them was ever asked for one. */
export function evaluateBackups(servers: readonly Backups[]): Verdict | undefined {
  const [newest] = servers
    .filter(({ place }) => place)
    .toSorted((one, other) => one.ageSeconds - other.ageSeconds)
  const every = Math.max(0, ...servers.map(({ everySeconds }) => everySeconds))
  const failed = servers.find(
    ({ error, errorAgeSeconds }) => error && !(newest && newest.ageSeconds < errorAgeSeconds),
  )
  const where = newest?.place.startsWith('s3:') ? '' : `, only on ${newest?.name}`
  const detail = newest
    ? `the newest backup is ${formatAge(newest.ageSeconds)} old: ${newest.place}${where}`
    : 'there is no backup yet'
  const remedy = `Run ${step('backup')} to take a backup now, or to see why it fails.`
  if (failed)
    return fail(
      'backup-failed',
      `${detail}; the last attempt failed on ${failed.name}: ${failed.error}`,
      remedy,
      { isAnswered: true },
    )
  const age = newest?.ageSeconds ?? Math.max(...servers.map(({ ageSeconds }) => ageSeconds))
  if (every && age > every + Math.min(every, MAX_DELAY_SECONDS))
    return servers.every(({ upSeconds }) => upSeconds < CATCH_UP_SECONDS)
      ? warn('backup-pending', `${detail}; the servers have just started, and the next backup is due`, remedy)
      : fail('backup-overdue', `${detail}; the next backup is overdue`, remedy, { isAnswered: true })
  // Servers that have only seen the newest backup in the bucket know nothing of its error.
  const tidyError = servers.find((one) => one.tidyError && one.place === newest?.place)?.tidyError
  const untidy = tidyError && tidyWarning(tidyError)
  if (untidy) return warn('backup-cleanup-failed', `${detail}; ${untidy.detail}`, untidy.remedy)
  return newest || every ? pass(detail) : undefined
}
