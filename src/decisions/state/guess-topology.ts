import { type ClusterNode, isOwnMachine } from './nodes.ts'

/** The topology of a cluster without stored settings. Own machines without a mesh or a load balancer are `cloud` with `machines: own`. */
export function guessTopology(nodes: readonly ClusterNode[], hasBalancer: boolean) {
  if (nodes.some(({ mesh }) => mesh)) return 'edge'
  return hasBalancer && nodes.some(isOwnMachine) ? 'datacenter' : 'cloud'
}
