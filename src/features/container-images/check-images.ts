import type { Context } from '../../context/context.ts'
import { parseS3Url } from '../../decisions/values/s3-url.ts'
import { ignoreErrors } from '../../platform/aws/errors.ts'
import { listObjects } from '../../platform/aws/s3.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { advice } from '../../runtime/advice.ts'
import { allOf } from '../../runtime/all-of.ts'
import { distinct } from '../../runtime/distinct.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import { findMismatches, type PlatformMismatch } from './choose-platforms.ts'
import { shortImageName } from './image-name.ts'
import { findImageSources, type ImageSource } from './image-sources.ts'
import { archiveFolder } from './loaded-images.ts'

/** Opens the items of the input `images`. @throws UserError for each that is missing or broken, and if `images-bucket` does not exist */
export async function openImages(
  context: Context,
  items: readonly string[] = context.spec.images,
): Promise<ImageSource[]> {
  const [sources] = await allOf([findImageSources(items, context), assertBucketExists(context)])
  assertNotLatest(sources)
  return sources
}

/** By default, pods would run the registry's build of such an image, and a test of it would pass. Closes the sources if it throws. */
export function assertNotLatest(sources: readonly ImageSource[]): void {
  const names = sources.flatMap(({ known }) => known.map(({ name }) => shortImageName(name)))
  const latest = distinct(names.filter((name) => name.endsWith(':latest')))
  if (!latest.length) return
  for (const source of sources) source.close()
  throw new UserError(
    `images: pods would not run your build of ${latest.join(', ')}, because Kubernetes pulls the tag latest from a registry even if the node has the image`,
    {
      code: 'image-tag-latest',
      hint: 'Nothing was changed. Build the image with another tag, such as shop:pr, and use that tag in images and in your pods. Leave the tag latest out of an archive.',
    },
  )
}

/**
 * The platforms that the machines will have; undefined if only the nodes know.
 * @throws UserError if none of them can run one of the images
 */
export async function checkPlatforms(
  { aws, spec }: Context,
  sources: readonly ImageSource[],
): Promise<string[] | undefined> {
  const architectures = await sourceFor(spec).architectures?.(aws, spec)
  if (!architectures) return undefined
  const platforms = architectures.map((architecture) => `linux/${architecture}`)
  const isWrong = ({ known }: ImageSource) => findMismatches(known, platforms).some(({ isTotal }) => isTotal)
  // Docker may have more platforms than it shows.
  if (sources.some(isWrong))
    assertRunnable(
      findMismatches((await Promise.all(sources.map((source) => source.read()))).flat(), platforms),
    )
  return platforms
}

/** A denial is ignored: a bucket that the role may not list may still take uploads. */
async function assertBucketExists(context: Context): Promise<void> {
  const folder = parseS3Url(context.spec.imagesBucket ?? '')
  if (folder)
    await ignoreErrors(
      ['AccessDenied'],
      listObjects(context, archiveFolder(folder, context.spec.clusterName)),
    )
}

/** @throws UserError for each image that no node can run */
export const assertRunnable = (mismatches: readonly PlatformMismatch[]): void =>
  throwAll(
    mismatches
      .filter(({ isTotal }) => isTotal)
      .map(
        ({ text, lacking }) =>
          new UserError(`images: ${text}`, {
            code: 'image-architecture-mismatch',
            hint: `Build it with --platform ${lacking.join()}, ${advice({ aws: 'or choose instance types that match', own: 'or use machines that match', local: 'or use a runner that matches' })} the image’s architecture.`,
          }),
      ),
  )
