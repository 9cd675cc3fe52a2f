import * as z from 'zod'
import { defineScript, pythonProgram } from '../../platform/nodes/define-script.ts'
import { packScript } from '../../platform/nodes/file-parts.ts'
import { CORDON_MARK } from './placement.ts'
import checkTrafficBody from './scripts/check-traffic.sh'
import drainNodeBody from './scripts/drain-node.py'
import findLeaderBody from './scripts/find-leader.py'
import handOverLeadershipBody from './scripts/hand-over-leadership.py'
import inspectVolumesProgram from './scripts/inspect-volumes.py'
import leaveEtcdBody from './scripts/leave-etcd.py'
import readPlacementProgram from './scripts/read-placement.py'
import uncordonNodesBody from './scripts/uncordon-nodes.sh'

const drained = z.object({
  /** Why the node is not drained yet; empty once it is. */
  missing: z.string(),
  /** There is no such Node. */
  gone: z.boolean(),
  /** The Node is cordoned, but not Ready, so its pods can't end. */
  notReady: z.boolean().default(false),
  /** Pods that are still there, with the reason: `shop/web-1 (still terminating)`. At most 5. */
  waiting: z.array(z.string()),
  /** Pods that no controller starts elsewhere. At most 10. */
  unmanaged: z.array(z.string()),
})

/**
 * Cordons a node and evicts its pods, for at most `withinSeconds`. Runs on a server.
 * @param order the same for all calls of one drain
 * @param keepsOne whether the last ready pod of a workload waits for the replacement of another
 */
export const drainNode = (options: {
  name: string
  withinSeconds: number
  order: string
  keepsOne: boolean
}) =>
  defineScript({
    name: 'drain-node',
    body: pythonProgram(drainNodeBody),
    settings: {
      NODE: options.name,
      WITHIN: String(options.withinSeconds),
      ORDER: options.order,
      KEEP_ONE: String(options.keepsOne),
      MARK: CORDON_MARK,
    },
    answer: drained,
    timeoutSeconds: options.withinSeconds + 60,
  })

/**
 * Ends the cordon of those nodes that `drainNode` has cordoned. Runs on a server. `missing` says why the API was not ready for it; empty on
 * success.
 */
export const uncordonNodes = () =>
  defineScript({
    name: 'uncordon-nodes',
    body: uncordonNodesBody,
    settings: { MARK: CORDON_MARK },
    answer: z.object({ missing: z.string(), uncordoned: z.array(z.string()) }),
    keepsProbes: true,
  })

/**
 * Passes etcd's leadership from the server that it runs on to a member at one of these addresses. `led` is false if that server was not the leader, and `leader` is
 * the name of the member that has it now. Fails if no other member takes it.
 */
export const handOverLeadership = (to: readonly string[]) =>
  defineScript({
    name: 'hand-over-leadership',
    body: pythonProgram(handOverLeadershipBody),
    settings: { TO: to.join(' ') },
    answer: z.object({ led: z.boolean(), leader: z.string() }),
  })

/**
 * Removes the etcd member at this address. Runs on another server. `left` is false if there is none. Fails if a quorum still lists the member
 * after `withinSeconds`.
 */
export const leaveEtcd = (address: string, withinSeconds = 30) =>
  defineScript({
    name: 'leave-etcd',
    body: pythonProgram(leaveEtcdBody),
    settings: { ADDRESS: address, WITHIN: String(withinSeconds) },
    answer: z.object({ left: z.boolean() }),
  })

/** The address of the etcd member that leads; empty without a leader. Runs on a server. */
export const findLeader = () =>
  defineScript({
    name: 'find-leader',
    body: pythonProgram(findLeaderBody),
    answer: z.object({ address: z.string() }),
    timeoutSeconds: 60,
  })

/** One part of a packed `Placement`. Part 0 reads it from the API. Runs on a server. */
export const placementPart = ({ id, part, withPods }: { id: string; part: number; withPods: boolean }) =>
  packScript(id, part, {
    name: 'read-placement',
    body: readPlacementProgram,
    settings: { WITH_PODS: String(withPods) },
    keepsProbes: true,
  })

/** Which of these directories are missing or empty on a node, by their indexes. At most 200 fit into a command. */
export const inspectVolumes = (paths: readonly string[]) =>
  defineScript({
    name: 'inspect-volumes',
    body: pythonProgram(inspectVolumesProgram),
    settings: { PATHS: JSON.stringify(paths) },
    answer: z.object({ missing: z.array(z.number()), empty: z.array(z.number()) }),
    keepsProbes: true,
  })

/** Whether one of so many connections to each address of the load balancer ends at the server that runs the script. */
export const checkTraffic = (
  { dnsName, addresses }: { dnsName: string; addresses: readonly string[] },
  connections: number,
) =>
  defineScript({
    name: 'check-traffic',
    body: checkTrafficBody,
    settings: { BALANCER: dnsName, ADDRESSES: addresses.join(' '), CONNECTIONS: String(connections) },
    answer: z.object({ reached: z.boolean() }),
  })
