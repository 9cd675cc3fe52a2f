import { createReadStream } from 'node:fs'
import type { Snapshot } from '../../cluster/backup/restore-faults.ts'
import type { ClusterNode } from '../../cluster/state/nodes.ts'
import { parseS3Url } from '../../cluster/values/s3-url.ts'
import type { Context } from '../../context/context.ts'
import { firstLineOf } from '../../kit/errors.ts'
import { thisStep } from '../../kit/next-step.ts'
import { answersOf } from '../../nodes/node-failure.ts'
import { fetchSnapshot } from '../../nodes/restore-scripts.ts'
import { allowNodes } from '../../phases/backup/allow-nodes.ts'
import { sendStream } from '../../phases/nodes/send-stream.ts'

/** Gets a snapshot onto a server, unless it is there. The role of the nodes may read that one object, and only meanwhile. */
export async function sendSnapshot(context: Context, snapshot: Snapshot, server: ClusterNode): Promise<void> {
  const { runner, log } = context
  const location = parseS3Url(snapshot.place)
  const [found] = answersOf(await runner.run(fetchSnapshot(snapshot.sha256), [server]))
  if (!found?.present) {
    log.info(`copying the snapshot to ${server.name}`)
    if (!location) return void (await sendFile(context, snapshot, server))
    const { bucket, key } = location
    await allowNodes(context, 'Restore', (partition) => [
      { Effect: 'Allow', Action: 's3:GetObject', Resource: `arn:${partition}:s3:::${bucket}/${key}` },
    ])
    answersOf(await runner.run(fetchSnapshot(snapshot.sha256, { BUCKET: bucket, KEY: key }), [server]))
  }
  if (location)
    await allowNodes(context, 'Restore', () => []).catch((error: unknown) => {
      context.signal.throwIfAborted()
      log.warning(
        `the role of the machines can still read ${snapshot.place}, until the cluster is deleted: ${firstLineOf(error)}`,
      )
    })
}

const sendFile = (context: Context, { place, sha256 }: Snapshot, server: ClusterNode) =>
  sendStream(context, server, {
    reason: 'restore',
    what: 'the snapshot',
    next: `Run ${thisStep()} again, or restore a copy in S3.`,
    read: () => createReadStream(place),
    receive: async ({ runner }, PORT) =>
      answersOf(await runner.run(fetchSnapshot(sha256, { PORT }), [server])),
  })
