import { isDeepStrictEqual } from 'node:util'
import type { ResolvedContext } from '../../context/context.ts'
import { deleteImageArchives } from '../../context/destroy.ts'
import { ownerTags } from '../../context/ownership.ts'
import type { S3Location } from '../../decisions/values/s3-url.ts'
import { ignoreErrors } from '../../platform/aws/errors.ts'
import { step } from '../../runtime/next-step.ts'
import { loadedImages, userArchives } from './image-lists.ts'
import { type LoadedImage, unusedArchives } from './loaded-images.ts'

/** The images that were loaded into a cluster. */
export async function readImages({ aws, changes, copy, log, spec }: ResolvedContext): Promise<LoadedImage[]> {
  // No earlier run can have loaded images into a brand-new cluster, so the call to AWS is skipped.
  const isBrandNew = changes.progress === 'new' && changes.stored === undefined && !copy
  if (isBrandNew) return []
  // A role that may not read the list can't have written it. Both a denied call and a corrupt list yield
  // undefined, so the result is wrapped in an object to tell them apart.
  const list = await ignoreErrors(
    ['AccessDenied'],
    loadedImages.read(aws.ssm, spec.clusterName).then((images) => ({ images })),
  )
  if (list && !list.images)
    log.warning(
      `the list of loaded images is corrupt, so new nodes won’t get the images. Run ${step('load-images')} with all images again`,
    )
  return list?.images ?? []
}

/** Stores the list, and deletes the archives of former builds. @param uploaded the archives that this run uploaded */
export async function storeImages(
  context: ResolvedContext,
  {
    before,
    after,
    uploaded,
  }: { before: readonly LoadedImage[]; after: readonly LoadedImage[]; uploaded: readonly S3Location[] },
): Promise<void> {
  const { aws, spec } = context
  const { clusterName: cluster, kmsKey } = spec
  if (!uploaded.length && isDeepStrictEqual(before, after)) return
  const [tags, listed = []] = await Promise.all([
    ownerTags(context),
    spec.imagesBucket ? userArchives.read(aws.ssm, cluster) : [],
  ])
  await loadedImages.write(context, cluster, { items: after, tags, kmsKey })
  const unused = unusedArchives(
    [...before.flatMap(({ archive }) => archive ?? []), ...uploaded, ...listed],
    after,
  )
  const deleted = await deleteImageArchives(context, cluster, unused)
  const kept = listed.filter(({ key }) => !deleted.includes(key))
  if (kept.length < listed.length) await userArchives.write(context, cluster, { items: kept, tags, kmsKey })
}
