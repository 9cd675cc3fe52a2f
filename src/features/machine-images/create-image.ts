import { provisionNodes } from '../../actions/provision-nodes/provision-nodes.ts'
import { stopMachines } from '../../actions/provision-nodes/switch-machines.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { deleteUnneededImage, permitBaking } from '../../context/destroy.ts'
import { ownership } from '../../context/ownership.ts'
import { runPhases } from '../../context/phase.ts'
import { resolveVersion } from '../../context/resolve-version.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { timeFrom } from '../../decisions/state/expiry.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { installOn } from '../../phases/nodes/install-on.ts'
import { findImage } from '../../platform/aws/find-image.ts'
import { describeTypes } from '../../platform/aws/instance-types.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { silentLog } from '../../runtime/log.ts'
import { step } from '../../runtime/next-step.ts'
import { type BakedImage, bakedImageName, bakedImageTags, currentImage, type Recipe } from './baked-image.ts'
import { createImage, findBakedImages } from './baked-images.ts'

/**
 * Resolves what the image is made of to exact versions, because a channel and the name of an operating system change their meaning over time.
 * @throws UserError when a setting is invalid
 */
export async function chooseRecipe({ aws, spec, signal }: Context): Promise<Omit<Recipe, 'imported'>> {
  const { image, serverInstanceType: types, volumeSize: rootGib } = spec
  const [rke2Version, facts] = await Promise.all([
    resolveVersion(spec, silentLog, signal),
    describeTypes(aws.ec2, types),
  ])
  // An unknown type is reported when the machine is chosen.
  const architecture = facts.get(types[0] ?? '')?.architecture ?? 'amd64'
  const { id: baseId } = await findImage(aws, { image, architecture, rootGib })
  return { rke2Version, architecture, base: image, baseId }
}

interface Baking {
  readonly recipe: Recipe
  /** How long the image may be used, in seconds. */
  readonly lifetime: number
}

/**
 * Makes an image of a machine on which RKE2 is installed and has never been part of a cluster. The machine stays, for the caller to delete. Does nothing
 * if there is such an image of the same base image already, and continues after a crash.
 * @throws UserError when the machine or the image cannot be created
 */
export async function bakeImage(context: ResolvedContext, baking: Baking): Promise<BakedImage> {
  const { aws, clock, log } = context
  const images = await findBakedImages(aws.ec2)
  const current = currentImage(images, baking.recipe, { ...baking, now: clock.now() })
  if (current?.state === 'available')
    log.info(`${current.id} is up to date: it has RKE2 ${current.rke2Version} on ${current.baseId}`)
  return await awaitImage(context, current?.name ?? (await createImageFromNewMachine(context, baking)))
}

/** @returns the name of the image, which is not available yet */
async function createImageFromNewMachine(
  context: ResolvedContext,
  { recipe, lifetime }: Baking,
): Promise<string> {
  const { aws, clock, log, run, spec } = context
  // With an exact image id, the machine never starts from a baked image.
  const exact = { ...spec, rke2Version: recipe.rke2Version, image: recipe.baseId }
  await runPhases([provisionNodes], { ...context, spec: exact })
  const [machine] = (await context.nodes()).servers
  if (!machine) throw new Error('the machine for the image does not exist')
  const { importImages, forgetMachine } = permitBaking(context, machine)
  await installOn({ ...context, spec: exact }, [machine], { startsEtcd: false })
  if (recipe.imported) {
    log.info(`importing RKE2’s container images on ${machine.name}`)
    answersOf(await context.runner.run(importImages(), [machine]))
  }
  answersOf(await context.runner.run(forgetMachine(), [machine]))
  log.info(`RKE2 ${recipe.rke2Version} is installed. Stopping ${machine.name} to create an image of its disk`)
  await stopMachines(context, [machine])
  const name = bakedImageName(recipe, machine.instanceId)
  await createImage(aws.ec2, {
    name,
    instanceId: machine.instanceId,
    description: `RKE2 ${recipe.rke2Version} with its container images on ${recipe.base}`,
    tags: bakedImageTags(recipe, {
      expiresAt: timeFrom(clock.now(), lifetime),
      run: run.id,
      repository: run.repository,
      customTags: (await ownership(context)).customTags,
    }),
  })
  return name
}

/** @throws UserError when EC2 fails to create the image, or needs longer than the timeout */
async function awaitImage(context: Context, name: string): Promise<BakedImage> {
  const { aws, clock, log } = context
  const image = await awaitWithinTimeout<BakedImage>(context, {
    what: 'image',
    next: `Run ${step('bake-image')} again to keep waiting. If EC2 always takes this long, increase timeout.`,
    probe: async () => {
      const found = (await findBakedImages(aws.ec2)).find((one) => one.name === name)
      if (!found) return { notYet: 'EC2 does not list it yet' }
      if (found.state === 'pending') return { notYet: `EC2 is copying the disk to ${found.id}` }
      return { done: found }
    },
  })
  if (image.state === 'available') {
    log.info(
      `new clusters with RKE2 ${image.rke2Version} start from ${image.id}, until ${timeTag(image.expiresAt)}`,
      OUTCOME,
    )
    return image
  }
  const cleanup = await deleteUnneededImage(aws, image, {
    images: [image],
    inUse: [],
    now: clock.now(),
  }).then(
    () => 'The image was deleted.',
    (error: unknown) => `The image could not be deleted: ${firstLineOf(error)}`,
  )
  throw new UserError(`EC2 could not create the image ${image.id}: its state is ${image.state}`, {
    code: 'image-creation-failed',
    hint: `Run ${step('bake-image')} again. ${cleanup}`,
  })
}
