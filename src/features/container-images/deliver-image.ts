import type { Context, ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { names } from '../../decisions/state/names.ts'
import type { S3Location } from '../../decisions/values/s3-url.ts'
import { canFallBack, describeFailedCall, warnOfFallback } from '../../platform/aws/fallback.ts'
import { replaceSecret, writeSecret } from '../../platform/aws/parameters.ts'
import { presignGet } from '../../platform/aws/s3.ts'
import type { NodeAddress, Outcome } from '../../platform/nodes/node-runner.ts'
import { describeFailure } from '../../platform/nodes/outcome.ts'
import { runForEach } from '../../platform/nodes/run-together.ts'
import { batches } from '../../runtime/batches.ts'
import { settingOf, thisStep } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { sendStream } from '../api-access/send-stream.ts'
import { type LoadAnswer, loadImage } from './image-scripts.ts'
import { describeImage, formatMegabytes, type NamedImage } from './loaded-images.ts'
import type { Packed } from './pack-image.ts'
import { reportProgress } from './report-progress.ts'

// The three ways by which nodes get an image. Each returns the nodes that have failed.

/** Why a node lacks an image. */
export interface DeliveryFailure {
  readonly node: NodeAddress
  readonly fault: NonNullable<LoadAnswer['fault']>
  readonly detail: string
}

const failuresOf = (outcomes: readonly Outcome<LoadAnswer>[]): DeliveryFailure[] =>
  outcomes.flatMap((outcome): DeliveryFailure[] => {
    const { node } = outcome
    const { fault, detail } = outcome.ok
      ? outcome.answer
      : { fault: 'import' as const, detail: describeFailure(outcome) }
    return fault ? [{ node, fault, detail }] : []
  })

/** Adds the image's names on nodes that have it under another name. */
export const nameImage = async ({ runner }: Context, image: NamedImage, nodes: readonly NodeAddress[]) =>
  nodes.length ? failuresOf(await runner.run(loadImage(image), nodes)) : []

// S3 checks the expiry when a download begins.
const URL_SECONDS = 900

// Parameter Store takes three writes a second for the whole account, and the lease needs some too.
const WRITE_GAP_MS = 500
/** When a phase has last stored a URL. */
const storedAt = new WeakMap<Context, number>()

/** After the first image the parameter exists, so one write is enough. */
async function storeUrl(context: ResolvedContext, name: string, value: string): Promise<void> {
  const { aws, clock, signal, spec } = context
  const secret = { name, value, kmsKey: spec.kmsKey }
  const last = storedAt.get(context)
  if (last === undefined) {
    // With the user's bucket, the lease, the settings and the list of archives may just have used up this second's writes.
    if (spec.imagesBucket) await clock.sleep(WRITE_GAP_MS, signal)
    const description = 'Where the nodes of an RKE2 cluster find an image'
    await writeSecret(aws.ssm, { ...secret, description, tags: await ownerTags(context) })
  } else {
    await clock.sleep(Math.max(0, last + WRITE_GAP_MS - clock.now()), signal)
    await replaceSecret(aws.ssm, secret)
  }
  storedAt.set(context, clock.now())
}

/** With a presigned URL, nodes need no access to the bucket. The URL travels in a parameter, because commands stay readable for 30 days. */
export async function downloadImage(
  context: ResolvedContext,
  image: NamedImage,
  { archive, nodes }: { archive: S3Location; nodes: readonly NodeAddress[] },
): Promise<DeliveryFailure[]> {
  const { runner, spec } = context
  const name = names.imageUrl(spec.clusterName)
  try {
    await storeUrl(context, name, await presignGet(context, archive, URL_SECONDS))
  } catch (error) {
    // A long session token may make the URL too large for a parameter.
    if (!canFallBack(error, context.signal)) throw error
    return nodes.map((node) => ({ node, fault: 'transfer', detail: describeFailedCall(error) }))
  }
  const FILE = archive.key.slice(archive.key.lastIndexOf('/') + 1)
  return failuresOf(await runner.run(loadImage(image, { URL_PARAMETER: name, FILE }), nodes))
}

// In bytes a second. Each session is limited to this rate, because the SSM agent pauses after each kilobyte (aws/amazon-ssm-agent#664).
const SESSION_RATE = 0.7e6
const SESSIONS = 10

/** Sends the archive to each node through a port session. @param why S3 is not used */
export async function sendImage(
  context: Context,
  image: NamedImage,
  { packed, nodes, why }: { packed: Packed; nodes: readonly NodeAddress[]; why: string },
): Promise<DeliveryFailure[]> {
  const groups = batches(nodes, SESSIONS)
  const minutes = Math.ceil((groups.length * packed.bytes) / SESSION_RATE / 60)
  warnOfFallback(context, 'images go through the tunnel, which is much slower than S3', why)
  context.log.info(
    `${describeImage(image)} (${formatMegabytes(packed.bytes)}) goes through the tunnel to ${pluralize(nodes.length, 'node')}, which takes up to ${pluralize(minutes, 'minute')}`,
  )
  const failures: DeliveryFailure[] = []
  const progress = reportProgress(context, `sending ${describeImage(image)}`, packed.bytes * nodes.length)
  let sent = 0
  async function* read() {
    for await (const chunk of packed.read()) {
      yield chunk
      sent += chunk.length
      progress(sent)
    }
  }
  const send = (nodeContext: Context, node: NodeAddress) =>
    sendStream(nodeContext, node, {
      reason: 'load',
      what: describeImage(image),
      next: `Run ${thisStep()} again, or set ${settingOf('images-bucket', 's3://BUCKET/FOLDER')}.`,
      read,
      receive: ({ runner }, PORT) => runner.run(loadImage(image, { PORT }), [node]),
    })
  for (const group of groups) failures.push(...failuresOf((await runForEach(context, group, send)).flat()))
  return failures
}
