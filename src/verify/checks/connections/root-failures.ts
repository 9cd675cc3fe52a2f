import type { Path } from '../../report/paths.ts'
import type { PathFailure } from './path-scripts.ts'

/** These cross the pod network, so they fail between two nodes whose pods can't connect. */
const OVER_POD_NETWORK: readonly Path[] = [
  'full-size',
  'service',
  'node-port',
  'dns-pod',
  'dns',
  'outside-name',
  'from-api',
  'extension',
]

/** A path fails as a consequence if one of these has failed from the same node. */
const NEEDS: Partial<Record<Path, readonly Path[]>> = {
  'node-port': ['service'],
  'api-service': ['api'],
  dns: ['dns-pod'],
  'outside-name': ['dns-pod', 'dns'],
  extension: ['full-size'],
}

type Pair = Pick<PathFailure, 'from' | 'to'>

const keyOf = ({ from, to }: Pair) => (from < to ? `${from} ${to}` : `${to} ${from}`)

/**
 * Leaves out the failures that others explain.
 * @param reported pairs of nodes that are already reported as not connected
 * @param backends the nodes behind the Services of some paths. Those of other Services may be anywhere
 */
export function rootFailures(
  all: readonly PathFailure[],
  reported: readonly Pair[],
  backends: Partial<Record<Path, readonly string[]>>,
): PathFailure[] {
  const cut = [...reported, ...all.filter(({ path }) => path === 'pod')]
  const [reportedPairs, cutPairs] = [new Set(reported.map(keyOf)), new Set(cut.map(keyOf))]
  const cutNodes = new Set(cut.flatMap(({ from, to }) => [from, to]))
  const failing = new Set(all.map(({ from, path }) => `${from} ${path}`))
  const hasBadReplica = all.some(({ path, to }) => path === 'outside-name' && to)
  function isExplained(failure: PathFailure): boolean {
    const { path, from, to } = failure
    if (path === 'pod') return reportedPairs.has(keyOf(failure))
    if (path === 'outside-name' && !to && hasBadReplica) return true
    if (NEEDS[path]?.some((needed) => failing.has(`${from} ${needed}`))) return true
    if (!OVER_POD_NETWORK.includes(path)) return false
    if (!isBalanced(failure)) return cutPairs.has(keyOf(failure))
    return backends[path]?.some((node) => cutPairs.has(keyOf({ from, to: node }))) ?? cutNodes.has(from)
  }
  return all.filter((failure) => !isExplained(failure))
}

/** Whether the endpoint may have been on any node. */
export const isBalanced = ({ path, to, address }: PathFailure): boolean =>
  path === 'node-port' || (path === 'extension' ? Boolean(to) && !address : !to)

/** The one node that is an end of all these connections; undefined if there is none, or there are two. */
export function commonNode(pairs: readonly Pair[]): string | undefined {
  const ends = pairs.slice(0, 1).flatMap(({ from, to }) => [from, to])
  const common = ends.filter((name) => pairs.every(({ from, to }) => from === name || to === name))
  return common.length === 1 ? common[0] : undefined
}
