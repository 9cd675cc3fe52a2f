import { balancers, classicBalancers, targetGroups } from '../balancer/balancer-leftovers.ts'
import { activations, hybridNodes, parameters, roles } from './access.ts'
import { buckets } from './buckets.ts'
import type { Kind } from './kind.ts'
import { machines, volumes } from './machines.ts'
import { endpoints, gateways, interfaces, routeTables, securityGroups, subnets, vpcs } from './network.ts'

/**
 * The order of deletion: first what costs money, then what depends on it. The kinds of a row are deleted in parallel.
 * Load balancers come twice: as long as its machines run, Kubernetes may create another one.
 */
export const deletionRows: readonly (readonly Kind[])[] = [
  [machines, balancers, classicBalancers, activations, endpoints],
  [balancers, classicBalancers],
  [targetGroups, securityGroups, volumes, hybridNodes, parameters, buckets],
  [roles, gateways, subnets],
  [routeTables],
  [vpcs],
]

const withInterfaces = [machines, balancers, classicBalancers, endpoints]

/** For each kind, those of earlier rows that have to be gone before AWS deletes it. */
export const heldBy: ReadonlyMap<Kind, readonly Kind[]> = new Map([
  [targetGroups, [balancers]],
  [securityGroups, withInterfaces],
  [volumes, [machines]],
  [gateways, [machines, balancers, classicBalancers]],
  [subnets, withInterfaces],
  [routeTables, [subnets]],
  [vpcs, [securityGroups, gateways, subnets, routeTables]],
])

/** Every kind once, to search and to tag. */
export const allKinds: readonly Kind[] = [...new Set([...deletionRows.flat(), interfaces])]

/** The kinds that show how long a cluster stays and who owns it. Leaves out buckets, so that runs which delete nothing need no S3. */
export const kindsWithoutBuckets = allKinds.filter((kind) => kind !== buckets)
