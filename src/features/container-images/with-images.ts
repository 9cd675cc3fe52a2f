import type { Context, ResolvedContext } from '../../context/context.ts'
import type { Phases } from '../../context/phase.ts'
import { silentLog } from '../../runtime/log.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { checkPlatforms, openImages } from './check-images.ts'
import { choosePlatforms } from './choose-platforms.ts'
import { hasImageSource } from './image-sources.ts'
import { loadImages, PHASE_NAME, passOnImages, readSources } from './load-images.ts'
import { createUploader } from './upload-image.ts'

/** What a start does for the input `images`. */
export interface ImagePhases {
  /** Saves and uploads the images while the machines of a new cluster boot. An existing cluster may have them already. */
  readonly upload?: Phases[number]
  readonly load: Phases[number]
  /** Releases the images' files, also after a failure. */
  close(): void
}

/**
 * Checks the input `images`.
 * @throws UserError if an image is missing, broken, or built for other machines
 */
export async function planImages(
  planning: ResolvedContext,
  items: readonly string[] = planning.spec.images,
): Promise<ImagePhases> {
  if (!items.length) return { load: passOnImages(), close() {} }
  const sources = await openImages(planning, items)
  const platforms = await checkPlatforms(planning, sources)
  const isNew = !(await planning.nodes()).servers.length && !planning.copy
  const upload = createUploader()
  const uploadEarly = async (given: ResolvedContext) => {
    const context = { ...given, log: given.log.scoped(PHASE_NAME) }
    const images = await readSources(sources)
    if (!isNew || !platforms) return
    await awaitFirstMachine(context)
    const chosen = choosePlatforms(images, platforms)
    for (const image of chosen) await upload(context, image, chosen)
  }
  return {
    upload: uploadEarly,
    load: loadImages(sources, upload),
    close() {
      for (const source of sources) source.close()
    },
  }
}

// If no machine comes, the phase that launches it fails long before.
const DAY = 86_400

/** A run that fails in its checks must leave no bucket. */
const awaitFirstMachine = (context: Context) =>
  waitFor({
    ...context,
    log: silentLog,
    what: 'the first machine',
    withinSeconds: DAY,
    next: `Run ${thisStep()} again.`,
    probe: async () =>
      (await context.nodes()).servers.length ? { done: true } : { notYet: 'none has been launched' },
  })

/** Splits the input `images` by whether this machine has them. A step before install-cilium may still build the others. */
export async function findBuiltImages({
  signal,
  spec,
}: Context): Promise<{ built: string[]; missing: string[] }> {
  const built: string[] = []
  for (const item of spec.images) if (await hasImageSource(item, signal)) built.push(item)
  return { built, missing: spec.images.filter((item) => !built.includes(item)) }
}
