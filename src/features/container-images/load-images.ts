import type { Context, ResolvedContext } from '../../context/context.ts'
import { type Phase, runPhases } from '../../context/phase.ts'
import { allNodes, type ClusterNode, type Role } from '../../decisions/state/nodes.ts'
import { advice } from '../../runtime/advice.ts'
import { describeError, throwAll, UserError } from '../../runtime/errors.ts'
import { firstLines, formatNames, groupLines, type Remark } from '../../runtime/name-ranges.ts'
import { step } from '../../runtime/next-step.ts'
import { assertRunnable } from './check-images.ts'
import { choosePlatforms, findConflicts, findMismatches } from './choose-platforms.ts'
import type { DeliveryFailure } from './deliver-image.ts'
import type { ImageSource, LocalImage } from './image-sources.ts'
import { describeImage, groupById, type LoadedImage, withImages } from './loaded-images.ts'
import { replaceOutdatedPods } from './replace-pods.ts'
import { type Spread, spreadImage } from './spread-image.ts'
import { readImages, storeImages } from './store-images.ts'
import { surveyImages } from './survey-images.ts'
import { createUploader } from './upload-image.ts'

export const PHASE_NAME = 'load-images'

/**
 * Gives every node the images of the sources, and those that were loaded before.
 * @throws UserError unless containerd has the images of the sources on every node of their platforms, and no pod runs another build
 */
export const loadImages = (sources: readonly ImageSource[], upload = createUploader()): Phase => ({
  name: PHASE_NAME,
  async run(context) {
    const [local, before, nodes] = await Promise.all([
      readSources(sources),
      readImages(context),
      nodesOf(context),
    ])
    const survey = await surveyImages(context, nodes, groupById(withImages(before, local)))
    if (!survey.platforms.length) throw explainSilence(survey.silent)
    const mismatches = findMismatches(local, survey.platforms)
    assertRunnable(mismatches)
    for (const { text } of mismatches) context.log.warning(text)

    const added = choosePlatforms(local, survey.platforms)
    const unstored = added.filter(({ id }) => !before.some((one) => one.id === id && one.archive))
    const uploadNext = (own: ResolvedContext, image: LocalImage) => upload(own, image, unstored)
    const results: Spread[] = []
    for (const image of groupById(withImages(before, added))) {
      const source = added.find(({ id }) => id === image.id)
      const result = await spreadImage(context, image, survey, source && { source, upload: uploadNext })
      if (source) results.push(result)
      else warn(context, explainFailures(result))
    }
    const uploaded = results.flatMap(({ stored }) => stored?.archive ?? [])
    await storeImages(context, { before, after: listAfter(before, added, results), uploaded })
    throwAll([
      ...(survey.silent.length ? [explainSilence(survey.silent)] : []),
      ...results.flatMap(explainFailures),
    ])
    if (context.changes.progress === 'started') await replaceOutdatedPods(context, added)
  },
})

/** The list to store for nodes that join later: all images except broken ones. */
function listAfter(
  before: readonly LoadedImage[],
  added: readonly LoadedImage[],
  results: readonly Spread[],
) {
  const whole = results.filter(({ failures }) => !failures.some(({ fault }) => fault === 'broken'))
  const resultOf = ({ id }: LoadedImage) => whole.find(({ image }) => image.id === id)
  return withImages(before, added.filter(resultOf)).map((image) => ({ ...image, ...resultOf(image)?.stored }))
}

/** Gives nodes that have joined the images that were loaded before. Only warns if it can't, because the cluster itself works. */
export const passOnImages =
  (role?: Role) =>
  async (context: ResolvedContext): Promise<void> => {
    const list = await readImages(context)
    if (list.length) await runPhases([{ name: PHASE_NAME, run: (own) => passOn(own, list, role) }], context)
  }

async function passOn(context: ResolvedContext, list: readonly LoadedImage[], role?: Role): Promise<void> {
  const images = groupById(list)
  const nodes = (await nodesOf(context)).filter((node) => node.role === (role ?? node.role))
  const survey = await surveyImages(context, nodes, images)
  if (survey.silent.length) warn(context, [explainSilence(survey.silent)])
  for (const { text } of findMismatches(list, survey.platforms)) context.log.warning(text)
  for (const image of images) warn(context, explainFailures(await spreadImage(context, image, survey)))
}

function warn({ log }: Context, errors: readonly UserError[]): void {
  for (const error of errors) log.warning(describeError(error))
}

const nodesOf = async (context: Context): Promise<ClusterNode[]> =>
  allNodes(await context.nodes()).filter(({ leaving }) => !leaving)

/** One build for each name and platform. @throws UserError if two sources have different images of one name */
export async function readSources(sources: readonly ImageSource[]): Promise<LocalImage[]> {
  const read: LocalImage[][] = []
  // The sources are read one after another, because they share a disk.
  for (const source of sources) read.push(await source.read())
  const conflicts = findConflicts(read)
  if (conflicts.length)
    throw new UserError(`images: different images have the name ${conflicts.join(', ')}`, {
      code: 'image-name-conflict',
      hint: 'Specify only one of them.',
    })
  const all = read.flat()
  return choosePlatforms(
    all,
    all.map(({ platform }) => platform),
  )
}

const again = () => `run ${step('load-images')} with the image again`

const EXPLANATIONS = {
  disk: () => [
    'the disk is too full',
    advice({
      aws: `Free space on the node, or create machines with a larger volume-size. Then ${again()}.`,
      own: `Free space on the node, then ${again()}.`,
      local: 'Free disk space on the runner before the cluster starts, or use a smaller image.',
    }),
  ],
  broken: () => ['a layer in its archive is corrupt', `Build or save the image again, then ${again()}.`],
  transfer: () => ['the archive did not arrive', `On a machine that has the image, ${again()}.`],
  import: () => ['containerd did not import it', `For the logs of the node, run ${step('node-logs')}.`],
} satisfies Record<DeliveryFailure['fault'], () => [cause: string, hint: string]>

/** One error for each cause. */
const explainFailures = ({ image, failures }: Spread): UserError[] =>
  [...new Set(failures.map(({ fault }) => fault))].map((fault) => {
    const remarks = failures
      .filter((one) => one.fault === fault)
      .map(({ node, detail }) => ({ name: node.name, what: detail }))
    const [cause, hint] = EXPLANATIONS[fault]()
    const nodes = formatNames(remarks.map(({ name }) => name))
    return new UserError(`${describeImage(image)} is not on ${nodes}, because ${cause}${indented(remarks)}`, {
      code: 'image-not-loaded',
      hint,
    })
  })

const explainSilence = (silent: readonly Remark[]): UserError =>
  new UserError(`could not list the images on some nodes${indented(silent)}`, {
    code: 'images-unlisted',
    hint: `Run ${step('cluster')}. It repairs the nodes and loads the missing images onto them.`,
  })

const indented = (remarks: readonly Remark[]) =>
  firstLines(groupLines(remarks))
    .map((line) => `\n  ${line}`)
    .join('')
