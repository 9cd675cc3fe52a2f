import * as z from 'zod'
import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { answers, type NodeAnswer, queryNodes } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import type { ServerProbe } from '../../actions/verify-ha/checks/probes/server-script.ts'
import { fail, pass, type Verdict, warn } from '../../actions/verify-ha/checks/verdict/check.ts'
import { longestGapSeconds } from '../../decisions/values/cron.ts'
import { formatAge } from '../../decisions/values/format-age.ts'
import { defineScript, end, pythonProgram } from '../../platform/nodes/define-script.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import program from './scripts/snapshot-copies.py'

const copies = z.object({
  /** The newest snapshot of this server that is in S3. */
  arrived: z.object({ name: z.string(), place: z.string(), ageSeconds: z.number() }).nullable(),
  /** Its last upload, if that has failed. */
  failed: z.object({ error: z.string(), ageSeconds: z.number() }).nullable(),
  /** What happened before RKE2's configuration was last written says nothing about the present one. */
  settingsAgeSeconds: z.number(),
  end,
})

export const snapshotCopies = (directory: string) =>
  defineScript({
    name: 'snapshot-copies',
    body: pythonProgram(program),
    settings: { DIRECTORY: directory },
    answer: copies,
  })

/** A server that should copy its snapshots to S3, and what became of them. */
export type ServerCopies = NodeAnswer<z.output<typeof copies>> & { readonly onDisk: ServerProbe['snapshots'] }

export async function readCopies(
  context: CheckContext,
  servers: readonly NodeAnswer<ServerProbe>[],
): Promise<ServerCopies[]> {
  const uploading = answers(servers).filter(({ answer: { snapshots } }) => snapshots.s3 && snapshots.count)
  const found = uploading.map(async ({ node, answer: { snapshots: onDisk } }) => {
    const results = await queryNodes(context, snapshotCopies(onDisk.directory), [node])
    return results.map((result) => ({ ...result, onDisk }))
  })
  return (await Promise.all(found)).flat()
}

// RKE2 takes a snapshot in seconds, but a busy server may start it late.
export const LATE_SECONDS = 1800
// The default of etcd-s3-timeout.
const UPLOAD_SECONDS = 300

const RETRY = 'Then try again on a server: rke2 etcd-snapshot save'

/** One recent copy is enough to restore the cluster, so a failure on another server is a warning. */
export function evaluateCopies(servers: readonly ServerCopies[]): Verdict {
  const known = servers.flatMap((one) =>
    'answer' in one ? { name: one.node.name, onDisk: one.onDisk, ...one.answer } : [],
  )
  const failures = known.flatMap(({ name, failed, settingsAgeSeconds }) =>
    failed && failed.ageSeconds < settingsAgeSeconds ? { name, error: redactSecrets(failed.error) } : [],
  )
  const [newest] = known
    .filter(({ name }) => !failures.some((failure) => failure.name === name))
    .flatMap(({ arrived, onDisk }) => (arrived && isRecent(arrived, onDisk) ? arrived : []))
    .toSorted((one, other) => one.ageSeconds - other.ageSeconds)
  const [failure] = failures
  if (failure)
    return (newest ? warn : fail)(
      'upload-failed',
      `the last copy to S3 failed on ${failure.name}: ${failure.error}`,
      `Check the settings etcd-s3-*, the bucket, and the servers’ access to it. ${RETRY}`,
    )
  if (newest) return pass(`the newest copy in S3 is ${formatAge(newest.ageSeconds)} old: ${newest.place}`)
  const [silent] = servers.filter((one) => 'reason' in one)
  if (silent)
    return warn(
      'copies-unknown',
      `the copies in S3 were not checked, as ${silent.node.name} could not list them: ${silent.reason}`,
      'When the API answers, this lists them: kubectl get etcdsnapshotfiles',
    )
  const overdue = known.find(
    ({ onDisk, settingsAgeSeconds }) =>
      onDisk.ageSeconds > UPLOAD_SECONDS && onDisk.ageSeconds < settingsAgeSeconds,
  )
  if (overdue)
    return fail(
      'copy-missing',
      `${overdue.onDisk.newest} on ${overdue.name} has not reached S3, and neither has another recent snapshot`,
      `RKE2 uploads nothing while the Secret in etcd-s3-config-secret is missing. For other causes, run journalctl -u rke2-server | grep S3 there. ${RETRY}`,
    )
  return pass('no copy has reached S3 yet', {
    untested: ['no upload to S3 was due yet, so none has been tested'],
  })
}

const isRecent = (
  copy: { name: string; ageSeconds: number },
  { newest, schedule }: ServerProbe['snapshots'],
) => copy.name === newest || copy.ageSeconds <= (longestGapSeconds(schedule) ?? 0) + LATE_SECONDS
