import { randomBytes } from 'node:crypto'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { parseS3Url, type S3Location, s3Url } from '../../decisions/values/s3-url.ts'
import { ensureClusterBucket } from '../../platform/aws/cluster-bucket.ts'
import { canFallBack, describeFailedCall } from '../../platform/aws/fallback.ts'
import { isDenied } from '../../platform/aws/s3.ts'
import { DETAIL } from '../../runtime/events.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { userArchives } from './image-lists.ts'
import { shortImageName } from './image-name.ts'
import type { LocalImage } from './image-sources.ts'
import { archiveLocation, formatMegabytes } from './loaded-images.ts'
import { reportProgress } from './report-progress.ts'
import { uploadObject } from './upload-object.ts'

/** `refused` says why S3 can't be used. */
type ImageUpload = { readonly archive: S3Location } | { readonly refused: string }

/** @param expected the images that will probably be uploaded too */
type Uploader = (
  context: ResolvedContext,
  image: LocalImage,
  expected?: readonly LocalImage[],
) => Promise<ImageUpload>

/** A function that uploads each image once, however often it is asked. It must be called for one image after another. */
export function createUploader(): Uploader {
  const uploads = new Map<string, ImageUpload>()
  /** The archives that are listed, but not uploaded yet, by the id of their image. */
  const planned = new Map<string, S3Location>()
  let place: Awaited<ReturnType<typeof chooseFolder>> | undefined

  /** Lists all expected archives at once, because a write of the whole list for each image would exceed Parameter Store's rate. */
  async function plan(
    context: ResolvedContext,
    folder: S3Location,
    image: LocalImage,
    others: readonly LocalImage[],
  ) {
    const locate = ({ id }: LocalImage) =>
      archiveLocation(folder, context.spec.clusterName, id, randomBytes(4).toString('hex'))
    const archive = locate(image)
    const added = new Map(
      others.filter(({ id }) => !uploads.has(id) && !planned.has(id)).map((one) => [one.id, locate(one)]),
    ).set(image.id, archive)
    await editList(context, (listed) => [...listed, ...added.values()])
    for (const [id, one] of added) planned.set(id, one)
    return archive
  }

  return async (context, image, expected = []) => {
    const known = uploads.get(image.id)
    if (known) return known
    place ??= await chooseFolder(context)
    if ('refused' in place) return place
    const archive = planned.get(image.id) ?? (await plan(context, place.folder, image, expected))
    const upload = await uploadImage(context, { folder: place.folder, archive }, image)
    if ('refused' in upload) {
      place = upload
      // A role that may not upload may not delete either.
      const keys = new Set([...planned.values()].map(({ key }) => key))
      await editList(context, (listed) => listed.filter(({ key }) => !keys.has(key)))
    }
    planned.delete(image.id)
    uploads.set(image.id, upload)
    return upload
  }
}

/** Changes the list of archives in the user's bucket. The cluster's own bucket needs none. */
async function editList(
  context: ResolvedContext,
  edit: (listed: S3Location[]) => S3Location[],
): Promise<void> {
  const { clusterName: cluster, imagesBucket, kmsKey } = context.spec
  if (!imagesBucket) return
  const items = edit((await userArchives.read(context.aws.ssm, cluster)) ?? [])
  await userArchives.write(context, cluster, { items, tags: await ownerTags(context), kmsKey })
}

// Without images-bucket the tunnel can stand in for S3. It is slow, so S3 is worth a short wait.
const S3_OUTAGE_SECONDS = 60

const withS3Limit = (context: Context) =>
  context.spec.imagesBucket ? context : { ...context, optionalSeconds: S3_OUTAGE_SECONDS }

async function chooseFolder(context: ResolvedContext): Promise<{ folder: S3Location } | { refused: string }> {
  const folder = parseS3Url(context.spec.imagesBucket ?? '')
  if (folder) return { folder }
  const own = await ensureClusterBucket(
    withS3Limit(context),
    context.spec.clusterName,
    await ownerTags(context),
  )
  return 'folder' in own ? own : refusal(context, own.refused, own.error)
}

const refusal = ({ spec }: Context, cause: string, error: unknown) => ({
  refused: spec.imagesBucket
    ? `${cause}. The role needs policies/images-bucket.json`
    : `${cause}. ${isDenied(error) ? 'Give the role policies/images.json, or set' : 'To use a bucket of your own, set'} ${settingOf('images-bucket', 's3://BUCKET/FOLDER')}`,
})

async function uploadImage(
  context: Context,
  { folder, archive }: { folder: S3Location; archive: S3Location },
  image: LocalImage,
): Promise<ImageUpload> {
  const { log } = context
  const what = `uploading ${shortImageName(image.name)}`
  log.info(`${what} (${formatMegabytes(image.bytes)}) to ${s3Url(folder)}`, DETAIL)
  let isUnreadable = false
  async function* read() {
    try {
      yield* image.read()
    } catch (error) {
      isUnreadable = true
      throw error
    }
  }
  try {
    await uploadObject(withS3Limit(context), archive, read(), {
      onProgress: reportProgress(context, what, image.bytes),
    })
    return { archive }
  } catch (error) {
    // A bucket that the user has named must work, unless the role lacks a right.
    const isOptional = !context.spec.imagesBucket && canFallBack(error, context.signal)
    if (isUnreadable || !(isOptional || isDenied(error))) throw error
    return refusal(context, describeFailedCall(error), error)
  }
}
