import { describeTypes } from '../../aws/instance-types.ts'
import { findMismatches, type Mismatch } from '../../cluster/images/choose-platforms.ts'
import { machinePools } from '../../cluster/machines/machine-pools.ts'
import { shortImageName } from '../../cluster/values/image-name.ts'
import type { Context } from '../../context/context.ts'
import { findImageSources, type ImageSource } from '../../images/image-sources.ts'
import { throwAll, UserError } from '../../kit/errors.ts'

/** The items of the input `images`, which exist. @throws UserError for each that is missing or broken */
export async function openImages(context: Context): Promise<ImageSource[]> {
  const sources = await findImageSources(context.spec.images, context)
  const latest = sources
    .flatMap(({ known }) => known.map(({ name }) => name))
    .filter((name) => name.endsWith(':latest'))
  if (latest.length)
    context.log.warning(
      `Kubernetes pulls the tag latest from the registry, even if the node has the image: ${[...new Set(latest)].map(shortImageName).join(', ')}. Use another tag, or set imagePullPolicy: IfNotPresent`,
    )
  return sources
}

/**
 * The platforms that the machines will have; undefined if only the nodes know.
 * @throws UserError if none of them can run one of the images
 */
export async function checkPlatforms(
  { aws, spec }: Context,
  sources: readonly ImageSource[],
): Promise<string[] | undefined> {
  if (!sources.length || spec.machines !== 'ec2') return undefined
  const types = await describeTypes(
    aws.ec2,
    machinePools(spec).flatMap(({ instanceTypes }) => instanceTypes),
  )
  const platforms = [
    ...new Set(
      [...types.values()].flatMap(({ architecture }) => (architecture ? `linux/${architecture}` : [])),
    ),
  ]
  const isWrong = ({ known }: ImageSource) => findMismatches(known, platforms).some(({ isTotal }) => isTotal)
  // Docker may have more platforms than it shows.
  if (sources.some(isWrong))
    assertRunnable(
      findMismatches((await Promise.all(sources.map((source) => source.read()))).flat(), platforms),
    )
  return platforms
}

/** @throws UserError for each image that no node can run */
export const assertRunnable = (mismatches: readonly Mismatch[]): void =>
  throwAll(
    mismatches
      .filter(({ isTotal }) => isTotal)
      .map(
        ({ text, lacking }) =>
          new UserError(`images: ${text}`, {
            hint: `Build it with --platform ${lacking.join()}, or choose instance types of the image’s architecture.`,
          }),
      ),
  )
