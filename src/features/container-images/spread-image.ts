import type { ResolvedContext } from '../../context/context.ts'
import { nodeNamesOf } from '../../decisions/state/nodes.ts'
import type { S3Location } from '../../decisions/values/s3-url.ts'
import type { NodeAddress } from '../../platform/nodes/node-runner.ts'
import { DETAIL } from '../../runtime/events.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { type DeliveryFailure, downloadImage, nameImage, sendImage } from './deliver-image.ts'
import type { LocalImage } from './image-sources.ts'
import { describeImage, type NamedImage } from './loaded-images.ts'
import type { ImageInspection } from './survey-images.ts'
import type { createUploader } from './upload-image.ts'

export interface Spread {
  readonly image: NamedImage
  readonly failures: readonly DeliveryFailure[]
  /** The archive, if this run uploaded it. */
  readonly stored: { readonly archive: S3Location; readonly bytes: number } | undefined
}

const notArrived = (nodes: readonly NodeAddress[], detail: string) =>
  nodes.map((node): DeliveryFailure => ({ node, fault: 'transfer', detail }))

/**
 * Brings an image to the nodes that lack it. If a transfer fails, the next method is tried: the archive that is in S3, a new
 * upload, and the tunnel.
 * @param local given if this machine has the image
 */
export async function spreadImage(
  context: ResolvedContext,
  image: NamedImage,
  survey: ImageInspection,
  local?: { source: LocalImage; upload: ReturnType<typeof createUploader> },
): Promise<Spread> {
  const { log } = context
  const unnamed = survey.nodesWith(image, 'unnamed')
  const missing = survey.nodesWith(image, 'missing')
  let failures = [
    ...(await nameImage(context, image, unnamed)),
    ...notArrived(
      missing,
      'the cluster has no archive of the image, because the image came through the tunnel or with a saved cluster',
    ),
  ]
  const attempt = async (way: (nodes: NodeAddress[], why: string) => Promise<DeliveryFailure[]>) => {
    const waiting = failures.filter(({ fault }) => fault === 'transfer')
    if (!waiting[0]) return
    const left = await way(
      waiting.map(({ node }) => node),
      waiting[0].detail,
    )
    failures = [...failures.filter(({ fault }) => fault !== 'transfer'), ...left]
  }
  const download = (sized: NamedImage, archive: S3Location, nodes: NodeAddress[]) => {
    log.info(`importing ${describeImage(image)} on ${formatNames(nodeNamesOf(nodes))}`, DETAIL)
    return downloadImage(context, sized, { archive, nodes })
  }

  const { archive } = image
  if (archive) await attempt((nodes) => download(image, archive, nodes))
  let stored: Spread['stored']
  if (local) {
    // The stored archive may be from another source, with layers that are compressed differently.
    const sized = { ...image, bytes: local.source.bytes, unpackedBytes: local.source.unpackedBytes }
    await attempt(async (nodes) => {
      const upload = await local.upload(context, local.source)
      if ('refused' in upload) return notArrived(nodes, upload.refused)
      stored = { archive: upload.archive, bytes: sized.bytes }
      return download(sized, upload.archive, nodes)
    })
    await attempt((nodes, why) => sendImage(context, sized, { packed: local.source, nodes, why }))
    // Nodes that join later need an archive, even if no node lacks the image now.
    if (!archive && !missing.length) {
      const upload = await local.upload(context, local.source)
      if ('archive' in upload) stored = { archive: upload.archive, bytes: sized.bytes }
      else log.warning(`nodes that join later won’t get ${describeImage(image)}: ${upload.refused}`)
    }
  }
  const changed = unnamed.length + missing.length
  const total = changed + survey.nodesWith(image, 'loaded').length
  if (total && !failures.length)
    log.info(
      `${describeImage(image)} (${image.id.slice(7, 19)}) is on ${pluralize(total, 'node')}${changed ? '' : ' already'}`,
    )
  return { image, failures, stored }
}
