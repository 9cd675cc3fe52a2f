import type { Context } from '../../context/context.ts'
import type { Copy } from '../../context/copy.ts'
import type { CopiedMachine, PoolRequest } from '../../decisions/machines/launch-plan.ts'
import type { MachinePool } from '../../decisions/machines/machine-pools.ts'
import { names } from '../../decisions/state/names.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { fetchImage, findImage, type Image } from '../../platform/aws/find-image.ts'
import { allOf } from '../../runtime/all-of.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import { DEFAULT_GROUP } from '../../settings/values/agent-groups.ts'
import { type Architecture, imageParameter } from '../../settings/values/machine-image.ts'
import { type BakedImage, usableImage } from './baked-image.ts'
import { findBakedImages } from './baked-images.ts'

interface ChooseImageOptions {
  /** The setting `image` of the machines. */
  readonly image: string
  readonly architecture: Architecture
  readonly version: Promise<string>
}

/**
 * The image for new machines. A baked image of the operating system, with RKE2 installed, is preferred to the plain one.
 * @throws UserError if there is no image that fits the settings
 */
export async function chooseImage(context: Context, options: ChooseImageOptions): Promise<Image> {
  const { aws, spec } = context
  const { image, architecture } = options
  const plain = { image, architecture, rootGib: spec.volumeSize }
  const baked =
    spec.bakedImage && imageParameter(image, architecture) ? await findBaked(context, options) : undefined
  if (!baked) return findImage(aws, plain)
  try {
    const found = await findImage(aws, { ...plain, image: baked.id })
    return { ...found, baked: { from: image, at: timeTag(baked.createdAt) } }
  } catch (error) {
    context.log.warning(`${baked.id} has RKE2 installed, but is not used: ${firstLineOf(error)}`)
    return findImage(aws, plain)
  }
}

async function findBaked(
  { aws, clock, log }: Context,
  { image, architecture, version }: ChooseImageOptions,
): Promise<BakedImage | undefined> {
  // An invalid version is reported by itself, together with the faults of the plain image.
  const rke2Version = await version.catch(() => undefined)
  if (rke2Version === undefined) return undefined
  const recipe = { rke2Version, architecture, base: image }
  const images = await findBakedImages(aws.ec2)
  const usable = usableImage(images, recipe, clock.now())
  // Whoever made an image expects that it is used, and a channel such as stable moves on.
  if (!usable && images.some((one) => one.base === image && one.architecture === architecture))
    log.info(
      `no baked image has RKE2 ${rke2Version} on ${image} (${architecture}), so machines download RKE2. Run ${step('bake-image')} again`,
    )
  return usable
}

/** The machines of a saved cluster that belong to a pool. @throws UserError if the pool's instance types can't run one */
export function chooseCopied(
  { aws }: Context,
  source: Copy,
  pool: MachinePool & PoolRequest,
): Promise<(CopiedMachine & { image: Image })[]> {
  const own = source.machines.filter(
    ({ role, group = DEFAULT_GROUP }) => role === pool.role && group === (pool.group ?? DEFAULT_GROUP),
  )
  return allOf(
    own.map(async (machine) => {
      const name = names.node(source.nodePrefix, machine.role, machine.index)
      const image = await fetchImage(aws.ec2, machine.imageId)
      if (
        image.architecture === pool.architecture &&
        pool.capacity.options.some(({ zone }) => zone === machine.zone)
      )
        return { ...machine, name, image }
      throw new UserError(
        `${pool.input}: the copy of ${name} needs an ${image.architecture} instance type that ${machine.zone} offers`,
        { code: 'instance-type-unusable', hint: 'Nothing was changed. Choose other instance types.' },
      )
    }),
  )
}
