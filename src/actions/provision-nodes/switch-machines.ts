import type { Context } from '../../context/context.ts'
import { allNodes, type ClusterNode, idsOf } from '../../decisions/state/nodes.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { assertTimersWait } from '../../migrations/early-timers.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import {
  type StartRefusal,
  stopInstances,
  tryStart,
  untagInstances,
} from '../../platform/aws/instance-power.ts'
import { assertUnprotected, findProtections, MOST_CHECKED } from '../../platform/aws/instance-protection.ts'
import { instancesById } from '../../platform/aws/instances.ts'
import { onAws } from '../../runtime/advice.ts'
import { UserError } from '../../runtime/errors.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'

/**
 * Checks for stop protection on at most as many machines as a deletion does, as far as the role may read it.
 * @throws UserError with the commands that lift the protection
 */
export async function assertStoppable({ aws }: Context, nodes: readonly ClusterNode[]): Promise<void> {
  const found = await Promise.all(
    nodes.slice(0, MOST_CHECKED).map(async ({ name, instanceId }) => ({
      name,
      commands: await findProtections(aws.ec2, instanceId, { unlocks: true }).catch(() => []),
    })),
  )
  assertUnprotected(found, 'nothing was stopped')
}

/** Shuts machines down at the same time, and waits until they are stopped. */
export async function stopMachines(context: Context, nodes: readonly ClusterNode[]): Promise<void> {
  await stopInstances(context.aws.ec2, idsOf(nodes))
  await waitFor({
    ...waitOf(context, 'stopped'),
    probe: async () => {
      const missing = [...(await statesOf(context, nodes))].flatMap(([{ name }, state]) =>
        state === 'stopped' ? [] : `${name} is ${state}`,
      )
      return missing.length ? { notYet: listNames(missing, 4) } : { done: undefined }
    },
  })
}

/**
 * Starts machines, and waits until they are running. Each has a call of its own, as EC2 refuses a whole call for one machine.
 * @throws UserError after `timeout`, naming the machines for which EC2 has no capacity
 */
export async function startMachines(context: Context, nodes: readonly ClusterNode[]): Promise<void> {
  await assertTimersWait(context, nodes)
  const { ec2 } = context.aws
  let due = nodes
  let withoutCapacity: ClusterNode[] = []
  const probe = async (): Promise<Probe<undefined>> => {
    const refusals = new Map<ClusterNode, StartRefusal | undefined>()
    for (const node of due) refusals.set(node, await tryStart(ec2, node.instanceId))
    const states = await statesOf(context, nodes)
    const terminated = nodes.find((node) => ['shutting-down', 'terminated'].includes(states.get(node) ?? ''))
    if (terminated)
      throw new UserError(`${terminated.name} can’t be started: it was terminated`, {
        code: 'machine-terminated',
        hint: `Run ${step('cluster')} to replace the machine.`,
      })
    withoutCapacity = due.filter((node) => refusals.get(node) === 'waiting for capacity')
    // EC2 may also accept a start, and then stop the machine again.
    due = nodes.filter((node) => refusals.get(node) || states.get(node) === 'stopped')
    const missing = nodes.flatMap((node) => {
      const state = refusals.get(node) ?? states.get(node)
      return state === 'running' ? [] : `${node.name} is ${state}`
    })
    return missing.length ? { notYet: listNames(missing, 4) } : { done: undefined }
  }
  const wait = waitOf(context, 'running')
  const timeoutError = (missing: string) =>
    withoutCapacity.length
      ? noCapacity(withoutCapacity)
      : new UserError(`timed out after ${wait.withinSeconds} s waiting for ${wait.what}: ${missing}`, {
          code: 'timeout',
          hint: wait.next,
        })
  await waitFor({ ...wait, probe, timeoutError })
}

function noCapacity(nodes: readonly ClusterNode[]): UserError {
  const machines = nodes.map(
    ({ name, instanceId, instanceType, zone }) => `${name} (${instanceId}, ${instanceType} in ${zone})`,
  )
  return new UserError(`EC2 has no capacity to start ${listNames(machines, 4)}`, {
    code: 'no-capacity',
    hint: `A stopped machine keeps its disk. Run ${step('cluster')} later, or first give the machine a similar type: aws ec2 modify-instance-attribute --instance-id ID --instance-type TYPE.`,
  })
}

const waitOf = (context: Context, state: string) => ({
  ...context,
  ...currentCloud().slowPolling,
  what: `${state} machines`,
  withinSeconds: context.spec.timeout,
  next: onAws(`Check the instances in the EC2 console, then run ${thisStep()} again.`),
})

async function statesOf({ aws }: Context, nodes: readonly ClusterNode[]): Promise<Map<ClusterNode, string>> {
  const shown = await instancesById(aws.ec2, idsOf(nodes))
  return new Map(
    nodes.map((node) => [node, shown.find(({ id }) => id === node.instanceId)?.state ?? 'not listed']),
  )
}

/** Starts the machines that are stopped or stopping, as a killed drill leaves them. */
export async function startStopped(context: Context): Promise<void> {
  const all = allNodes(await context.nodes())
  const stopped = all.filter(({ state }) => state.startsWith('stop'))
  await assertTimersWait(context, stopped)
  for (const { name } of stopped) context.log.warning(`${name} was stopped: starting it`)
  if (stopped.length) await startMachines(context, stopped)
  // This includes machines that an interrupted run has already started.
  const tagged = all.filter(({ underDrill }) => underDrill)
  if (tagged.length) await untagInstances(context.aws.ec2, idsOf(tagged), tagKeys.drill)
}
