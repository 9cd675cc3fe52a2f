import type { Context } from '../../context/context.ts'
import { type ClusterNode, nodeOfMember } from '../../decisions/state/nodes.ts'
import { runOnServer } from '../../phases/nodes/nodes-by-name.ts'
import { secondsToProbe } from '../../phases/nodes/probe-pace.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { UserError } from '../../runtime/errors.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { settingOf, thisStep } from '../../runtime/next-step.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import {
  drainNode as drainScript,
  handOverLeadership as handOverScript,
  uncordonNodes as uncordonScript,
} from './drain-scripts.ts'

interface Drain {
  /** A server whose API is ready. */
  readonly readyServer: ClusterNode
  readonly withinSeconds: number
  /** Whether the caller uncordons the node in any case. */
  readonly comesBack?: boolean
  /** False if the user has accepted that a workload is left without a ready pod. */
  readonly keepsOne?: boolean
}

/**
 * Cordons a node and evicts its pods, as far as their PodDisruptionBudgets allow. It stays cordoned, also after a failure: `uncordonNodes` ends that.
 * @returns false if there is no such Node, or its pods can't end because it is not Ready
 * @throws UserError with the pods that are left after `withinSeconds`
 */
export async function drainNode(
  context: Context,
  { name }: Pick<ClusterNode, 'name'>,
  { readyServer, withinSeconds, comesBack = false, keepsOne = true }: Drain,
): Promise<boolean> {
  const { runner, log, clock } = context
  const order = String(clock.now())
  const unmanaged = new Set<string>()
  let left: readonly string[] = []
  log.info(`draining ${name}`)
  const { gone, notReady } = await waitFor({
    ...context,
    what: `the pods on ${name} to be evicted`,
    withinSeconds,
    next: '',
    probe: async (secondsLeft) => {
      const script = drainScript({ name, order, keepsOne, withinSeconds: secondsToProbe(secondsLeft) })
      const [answer] = answersOf(await runner.run(script, [readyServer]))
      for (const pod of answer?.unmanaged ?? []) unmanaged.add(pod)
      left = answer?.waiting ?? []
      return answer && !answer.missing
        ? { done: answer }
        : { notYet: left.join(', ') || (answer?.missing ?? 'no answer') }
    },
    timeoutError: (missing) =>
      new UserError(
        `${name} is ${comesBack ? '' : 'cordoned, but '}not drained after ${withinSeconds} s: ${missing}`,
        {
          code: 'drain-timeout',
          hint: left.length
            ? `A blocked eviction waits for another replica to become ready. kubectl describe pod shows why that replica is not ready. If the pods only need more time, run ${thisStep()} again with ${settingOf('drain-timeout', `${Math.ceil(withinSeconds / 20)}m`)}.${comesBack ? '' : ` To use the node again instead: kubectl uncordon ${name}.`}`
            : `Check the API server of ${readyServer.name}: journalctl -u rke2-server.`,
        },
      ),
  })
  if (notReady) log.info(`${name} is not Ready, so this run does not wait for its pods to terminate`)
  if (unmanaged.size)
    log.warning(`${[...unmanaged].join(', ')} ran on ${name} without a controller and will not be recreated`)
  return !gone && !notReady
}

/** Lets pods be scheduled again on those nodes that `drainNode` has cordoned, also in an earlier run. @param readyServer a server whose API is ready */
export async function uncordonNodes(context: Context, readyServer: ClusterNode): Promise<void> {
  const { uncordoned } = await runOnServer(context, uncordonScript, {
    what: 'the nodes to be uncordoned',
    readyServer,
  })
  if (uncordoned.length) context.log.info(`uncordoned ${listNames(uncordoned, 4)}`)
}

/**
 * Passes etcd's leadership to another server, if `from` has it: writes then wait for milliseconds, not for an election of 5 to 10 s.
 * @param to healthy servers, the preferred one first
 * @throws UserError if none of them takes it
 */
export async function handOverLeadership(
  { runner, log }: Pick<Context, 'runner' | 'log'>,
  from: ClusterNode,
  to: readonly ClusterNode[],
): Promise<void> {
  const script = handOverScript(to.filter((server) => server !== from).map(({ privateIp }) => privateIp))
  const [answer] = answersOf(await runner.run(script, [from]))
  if (answer?.led) log.info(`${from.name} transferred etcd leadership to ${nodeOfMember(answer.leader)}`)
}
