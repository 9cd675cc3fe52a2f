import { nodeNamed, type Placement, type Volume } from './placement.ts'
import { matchesNodeTerms } from './selectors.ts'

/** The label by which a driver ties a volume to one node. A volume that is tied to a zone, as one of EBS is, outlives each node. */
const NODE_KEY = /(hostname|node|nodename|nodeid|^metadata\.name)$/i

const isOnDisk = ({ path, nodeTerms }: Volume): boolean =>
  path !== '' ||
  nodeTerms.some((term) =>
    [...term.matchExpressions, ...term.matchFields].some(({ key }) => NODE_KEY.test(key)),
  )

/** A directory that several nodes can mount is on a shared file system. */
const isLocal = ({ nodes }: Placement, volume: Volume): boolean =>
  isOnDisk(volume) && nodes.filter((node) => matchesNodeTerms(node, volume.nodeTerms)).length <= 1

/** The volumes whose data is on a node's own disk. */
export const localVolumes = (placement: Placement): Volume[] =>
  placement.volumes.filter((volume) => isLocal(placement, volume))

/** The volumes whose data is on the disk of this machine, even if its Node was deleted. */
export function volumesOn(placement: Placement, name: string): Volume[] {
  const node = nodeNamed(placement, name)
  return placement.volumes.filter(
    (volume) => matchesNodeTerms(node, volume.nodeTerms) && isLocal(placement, volume),
  )
}

/** `shop/data`, which is its claim, or `pv/NAME` without one. */
export const volumeName = ({ claim, name }: Volume): string => claim || `pv/${name}`
