import type { Context } from '../../context/context.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { describeFailure } from '../../platform/nodes/outcome.ts'
import { batches } from '../../runtime/batches.ts'
import type { Remark } from '../../runtime/name-ranges.ts'
import { findImages, type ImageState } from './image-scripts.ts'
import type { NamedImage } from './loaded-images.ts'

/** Which images the nodes have. */
export interface ImageInspection {
  /** The distinct platforms of the nodes that answered. */
  readonly platforms: readonly string[]
  /** The nodes that did not answer, with the reason. */
  readonly silent: readonly Remark[]
  /** The nodes of an image's platform on which it has this state. */
  nodesWith(image: NamedImage, state: ImageState): ClusterNode[]
}

// The names of this many images fit into a command, and their states into an answer.
const AT_ONCE = 50

/** Asks containerd on each node for the images. */
export async function surveyImages(
  { runner }: Context,
  nodes: readonly ClusterNode[],
  images: readonly NamedImage[],
): Promise<ImageInspection> {
  const running = nodes.filter(({ state }) => state === 'running')
  const silent = new Map(
    nodes.flatMap(({ name, state }) => (state === 'running' ? [] : [[name, `the machine is ${state}`]])),
  )
  const platforms = new Map<string, string>()
  const states = new Map<string, ImageState | undefined>()
  for (const batch of batches(images, AT_ONCE))
    for (const outcome of await runner.run(findImages(batch), running)) {
      const { name } = outcome.node
      if (!outcome.ok) silent.set(name, describeFailure(outcome))
      else if (!outcome.answer.states) silent.set(name, 'containerd does not respond, so RKE2 is not running')
      else platforms.set(name, outcome.answer.platform)
      for (const [at, { id }] of batch.entries())
        states.set(`${name} ${id}`, outcome.ok ? outcome.answer.states?.[at] : undefined)
    }
  return {
    platforms: [...new Set(platforms.values())],
    silent: [...silent].map(([name, what]) => ({ name, what })),
    nodesWith: ({ id, platform }, state) =>
      running.filter(({ name }) => platforms.get(name) === platform && states.get(`${name} ${id}`) === state),
  }
}
