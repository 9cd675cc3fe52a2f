import { allNodes, type ClusterNode, type ClusterNodes } from '../../decisions/state/nodes.ts'
import { describeFailure } from '../../platform/nodes/outcome.ts'
import { batches } from '../../runtime/batches.ts'
import { compact } from '../../runtime/compact.ts'
import { shorten } from '../../runtime/name-ranges.ts'
import { inspectVolumes } from './drain-scripts.ts'
import { localVolumes, volumeName, volumesOn } from './local-volumes.ts'
import { nodeNamed, type Placement, type Volume } from './placement.ts'
import { probePlacement, type Reader } from './read-placement.ts'

export const EMPTY_VOLUME_ADVICE =
  'A pod does not start while the directory of its volume is missing. To start with an empty volume, delete the claim and its pod, and create the claim again. To keep the data, copy it into that directory from your own backup.'

export interface EmptyVolumes {
  /** For each claim, its name and what is wrong. */
  readonly found: readonly string[]
  /** Why not all volumes could be inspected. */
  readonly faults: readonly string[]
}

/**
 * The claims whose local volume has lost its data: after a restore, or the replacement of a machine, they are still bound.
 * @param readyServer a server whose API is ready
 */
export async function findEmptyVolumes(
  context: Reader,
  machines: ClusterNodes,
  readyServer: ClusterNode,
): Promise<EmptyVolumes> {
  const read = await probePlacement(context, readyServer, false)
  if (!('done' in read)) return { found: [], faults: [read.notYet] }
  const placement = { ...read.done, volumes: read.done.volumes.filter(({ claim }) => claim) }
  const names = [...placement.nodes, ...allNodes(machines)].map(({ name }) => name)
  const housed = new Set([...new Set(names)].flatMap((name) => volumesOn(placement, name)))
  const inspected = await Promise.all(
    allNodes(machines)
      .filter(({ state }) => state === 'running')
      .flatMap((node) => {
        const volumes = volumesOn(placement, node.name).filter(({ path }) => path)
        return batches(volumes, PATHS_PER_COMMAND).map((some) => inspect(context, placement, node, some))
      }),
  )
  return {
    found: [
      ...localVolumes(placement)
        .filter((volume) => !housed.has(volume))
        .map((volume) => `${volumeName(volume)} (its node is not in the cluster)`),
      ...inspected.flatMap(({ found }) => found),
    ],
    faults: inspected.flatMap(({ faults }) => faults),
  }
}

const PATHS_PER_COMMAND = 200

async function inspect(
  { runner }: Reader,
  placement: Placement,
  node: ClusterNode,
  volumes: readonly Volume[],
): Promise<EmptyVolumes> {
  const [outcome] = await runner.run(inspectVolumes(volumes.map(({ path }) => path)), [node])
  if (!outcome?.ok)
    return { found: [], faults: [`${node.name}: ${outcome ? describeFailure(outcome) : 'no answer'}`] }
  const { missing, empty } = outcome.answer
  const found = volumes.flatMap((volume, at) => {
    // The kubelet creates the directory of a hostPath volume anew. A volume that is younger than its Node was only never written to.
    const isEmptied = empty.includes(at) && volume.createdAt < nodeNamed(placement, node.name).createdAt
    const state = missing.includes(at) ? 'missing' : isEmptied && 'empty'
    return state ? [`${volumeName(volume)} (${volume.path} is ${state} on ${node.name})`] : []
  })
  return { found, faults: [] }
}

/** What to tell the user; empty if all volumes have their data. */
export const describeEmptyVolumes = ({ found, faults }: EmptyVolumes): string =>
  compact([
    found.length && `the local volumes of these claims have no data: ${shorten(found, 20)}`,
    faults.length && `local volumes could not be inspected: ${shorten(faults)}`,
  ]).join('; ')
