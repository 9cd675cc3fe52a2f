import { advice } from '../../../runtime/advice.ts'
import { UserError } from '../../../runtime/errors.ts'
import { firstLines, formatNames, groupLines, type Remark } from '../../../runtime/name-ranges.ts'
import { step } from '../../../runtime/next-step.ts'
import { describeImage } from '../decisions/loaded-images.ts'
import type { Failure } from './deliver-image.ts'
import type { Spread } from './spread-image.ts'

const again = () => `run ${step('load-images')} with the image again`

const EXPLANATIONS = {
  disk: () => [
    'the disk is too full',
    advice({
      aws: `Free space on the node, or create machines with a larger volume-size. Then ${again()}.`,
      local: 'Free disk space on the runner before the cluster starts, or use a smaller image.',
    }),
  ],
  broken: () => ['a layer in its archive is corrupt', `Build or save the image again, then ${again()}.`],
  transfer: () => ['the archive did not arrive', `On a machine that has the image, ${again()}.`],
  import: () => ['containerd did not import it', `For the logs of the node, run ${step('node-logs')}.`],
} satisfies Record<Failure['fault'], () => [cause: string, hint: string]>

/** One error for each cause. */
export const explainFailures = ({ image, failures }: Spread): UserError[] =>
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

export const explainSilence = (silent: readonly Remark[]): UserError =>
  new UserError(`could not list the images on some nodes${indented(silent)}`, {
    code: 'images-unlisted',
    hint: `Run ${step('cluster')}. It repairs the nodes and loads the missing images onto them.`,
  })

const indented = (remarks: readonly Remark[]) =>
  firstLines(groupLines(remarks))
    .map((line) => `\n  ${line}`)
    .join('')
