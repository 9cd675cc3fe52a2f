import { randomBytes } from 'node:crypto'
import { ensureClusterBucket } from '../../aws/cluster-bucket.ts'
import { userArchives } from '../../aws/image-lists.ts'
import { isDenied } from '../../aws/s3.ts'
import { uploadObject } from '../../aws/s3-upload.ts'
import { archiveLocation, formatMegabytes } from '../../cluster/images/loaded-images.ts'
import { shortImageName } from '../../cluster/values/image-name.ts'
import { parseS3Url, type S3Location, s3Url } from '../../cluster/values/s3-url.ts'
import type { Context } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import type { LocalImage } from '../../images/image-sources.ts'
import { firstLineOf } from '../../kit/errors.ts'
import { settingOf } from '../../kit/next-step.ts'
import { reportProgress } from './report-progress.ts'

/** `refused` says why S3 can't be used. */
export type Upload = { readonly archive: S3Location } | { readonly refused: string }

/** A function that uploads each image once, however often it is asked. */
export function createUploader(): (context: Context, image: LocalImage) => Promise<Upload> {
  const uploads = new Map<string, Promise<Upload>>()
  let place: ReturnType<typeof chooseFolder> | undefined
  return (context, image) => {
    place ??= chooseFolder(context)
    const upload =
      uploads.get(image.id) ??
      place.then((chosen) => ('folder' in chosen ? uploadImage(context, chosen.folder, image) : chosen))
    uploads.set(image.id, upload)
    return upload
  }
}

async function chooseFolder(context: Context): Promise<{ folder: S3Location } | { refused: string }> {
  const folder = parseS3Url(context.spec.imagesBucket ?? '')
  if (folder) return { folder }
  const own = await ensureClusterBucket(context, context.spec.clusterName, await ownerTags(context))
  return 'folder' in own ? own : refusal(context, own.refused)
}

const refusal = ({ spec }: Context, cause: string) => ({
  refused: spec.imagesBucket
    ? `${cause}. The role needs policies/images-bucket.json`
    : `${cause}. Give the role policies/images.json, or set ${settingOf('images-bucket', 's3://BUCKET/FOLDER')}`,
})

async function uploadImage(context: Context, folder: S3Location, image: LocalImage): Promise<Upload> {
  const { aws, log, spec } = context
  const archive = archiveLocation(folder, spec.clusterName, image.id, randomBytes(4).toString('hex'))
  const { clusterName: cluster, imagesBucket, kmsKey } = spec
  const listed = imagesBucket ? ((await userArchives.read(aws.ssm, cluster)) ?? []) : []
  const list = async (items: readonly S3Location[]) =>
    imagesBucket && userArchives.write(aws.ssm, cluster, { items, tags: await ownerTags(context), kmsKey })
  await list([...listed, archive])
  const what = `uploading ${shortImageName(image.name)}`
  log.info(`${what} (${formatMegabytes(image.bytes)}) to ${s3Url(folder)}`)
  try {
    await uploadObject(context, archive, image.read(), {
      onProgress: reportProgress(context, what, image.bytes),
    })
    return { archive }
  } catch (error) {
    if (!isDenied(error)) throw error
    await list(listed)
    return refusal(context, firstLineOf(error))
  }
}
