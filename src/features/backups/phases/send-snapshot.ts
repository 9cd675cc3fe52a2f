import { createReadStream } from 'node:fs'
import type { Context } from '../../../context/context.ts'
import { ownerTags } from '../../../context/ownership.ts'
import { names } from '../../../decisions/state/names.ts'
import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import { parseS3Url, type S3Location } from '../../../decisions/values/s3-url.ts'
import { sendStream } from '../../../phases/nodes/send-stream.ts'
import { replaceSecret, writeSecret } from '../../../platform/aws/parameters.ts'
import { getObject, presignGet } from '../../../platform/aws/s3.ts'
import { sourceOf } from '../../../platform/machines/find-machines.ts'
import { answersOf } from '../../../platform/nodes/node-failure.ts'
import { describeFailure } from '../../../platform/nodes/outcome.ts'
import { thisStep } from '../../../runtime/next-step.ts'
import type { Snapshot } from '../decisions/restore-faults.ts'
import { fetchSnapshot } from '../platform/restore-scripts.ts'

// S3 checks the expiry when a download begins.
const URL_SECONDS = 900

/** Gets a snapshot onto a server, unless it is there. */
export async function sendSnapshot(context: Context, snapshot: Snapshot, server: ClusterNode): Promise<void> {
  const { runner, log } = context
  const { place, sha256 } = snapshot
  const [found] = answersOf(await runner.run(fetchSnapshot(sha256), [server]))
  if (found?.present) return
  log.info(`copying the snapshot to ${server.name}`)
  const location = parseS3Url(place)
  if (location && (await download(context, location, sha256, server))) return
  await sendStream(context, server, {
    reason: 'restore',
    what: 'the snapshot',
    next: `Run ${thisStep()} again, or restore a copy in a bucket that the server can reach.`,
    async *read() {
      yield* location ? await getObject(context, location, async (body) => body) : createReadStream(place)
    },
    receive: async (own, PORT) => answersOf(await own.runner.run(fetchSnapshot(sha256, { PORT }), [server])),
  })
}

/**
 * The server downloads with the rights that this run has just used to check the snapshot. The URL travels in a parameter, because commands
 * stay readable for 30 days.
 * @returns false if the download has failed, and the snapshot can be sent through a session instead
 */
async function download(context: Context, location: S3Location, sha256: string, server: ClusterNode) {
  const { aws, runner, spec, log } = context
  const tags = await ownerTags(context)
  const parameter = { name: names.snapshotUrl(spec.clusterName), kmsKey: spec.kmsKey }
  const description = 'Where the first server of an RKE2 cluster finds the snapshot to restore'
  const value = await presignGet(context, location, URL_SECONDS)
  await writeSecret(aws.ssm, { ...parameter, value, description, tags })
  const outcomes = await runner.run(fetchSnapshot(sha256, { URL_PARAMETER: parameter.name }), [server])
  // A deployment may not delete parameters. The URL expires anyway.
  await replaceSecret(aws.ssm, { ...parameter, value: 'used' }).catch(() => undefined)
  const failure = outcomes.find((outcome) => !outcome.ok)
  if (failure && !sourceOf(server).hasSessions) answersOf(outcomes)
  if (failure)
    log.warning(
      `${server.name} could not download the snapshot, so the snapshot is sent through Session Manager, which is slower: ${describeFailure(failure)}`,
    )
  return !failure
}
