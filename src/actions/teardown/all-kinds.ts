import { distinct } from '../../runtime/distinct.ts'
import { activations, hybridNodes, parameters, roles } from './access.ts'
import { balancers, classicBalancers, targetGroups } from './balancer-leftovers.ts'
import { buckets } from './buckets.ts'
import type { Kind } from './kind.ts'
import { machines, volumes } from './machines.ts'
import { endpoints, gateways, interfaces, routeTables, securityGroups, subnets, vpcs } from './network.ts'

/** The deletion of one kind. It begins once the earlier steps that it waits for have ended. */
export interface DeletionStep {
  readonly kind: Kind
  /** What has to be gone before AWS deletes it. */
  readonly heldBy?: readonly Kind[]
  /** What else it waits for. */
  readonly after?: readonly Kind[]
}

const withInterfaces = [machines, balancers, classicBalancers, endpoints]

/** The kinds that cost money by the hour. */
export const chargedKinds: readonly Kind[] = [...withInterfaces, volumes]

/** The steps of a deletion. What costs money waits for nothing. */
export const deletionSteps: readonly DeletionStep[] = [
  { kind: machines },
  { kind: balancers },
  { kind: classicBalancers },
  { kind: activations },
  { kind: endpoints },
  // As long as its machines run, Kubernetes may create another load balancer.
  { kind: balancers, after: [machines, balancers] },
  { kind: classicBalancers, after: [machines, classicBalancers] },
  { kind: targetGroups, heldBy: [balancers] },
  { kind: securityGroups, heldBy: withInterfaces },
  { kind: volumes, heldBy: [machines] },
  { kind: hybridNodes, after: [machines, activations] },
  // Running machines still use these.
  { kind: parameters, after: [machines, activations] },
  { kind: buckets, after: [machines] },
  { kind: roles, after: [machines, hybridNodes, parameters, buckets] },
  { kind: gateways, heldBy: [machines, balancers, classicBalancers] },
  { kind: subnets, heldBy: withInterfaces },
  { kind: routeTables, heldBy: [subnets] },
  { kind: vpcs, heldBy: [securityGroups, gateways, subnets, routeTables] },
]

/** The kinds that a deletion removes, each once and after those that hold it. */
export const deletionOrder: readonly Kind[] = distinct(deletionSteps.map(({ kind }) => kind))

/** Every kind once, to search and to tag. */
export const allKinds: readonly Kind[] = [...deletionOrder, interfaces]

/** The kinds that show how long a cluster stays and who owns it. Leaves out buckets, so that runs which delete nothing need no S3. */
export const kindsWithoutBuckets = allKinds.filter((kind) => kind !== buckets)
