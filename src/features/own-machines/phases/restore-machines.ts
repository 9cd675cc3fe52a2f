import type { Context } from '../../../context/context.ts'
import type { Permit } from '../../../context/destroy.ts'
import type { Permitted, TeardownContext } from '../../../context/teardown-context.ts'
import { deregister, findOwnMachines, type OwnMachine } from '../../../platform/aws/hybrid-nodes.ts'
import { retryOutage } from '../../../platform/aws/retry.ts'
import { nodeFailure } from '../../../platform/nodes/node-failure.ts'
import type { NodeAddress, Outcome } from '../../../platform/nodes/node-runner.ts'
import { ssmRunner } from '../../../platform/nodes/ssm-runner.ts'
import { firstLineOf, throwAll, UserError } from '../../../runtime/errors.ts'
import { nodesAre } from '../../../runtime/events.ts'
import { step } from '../../../runtime/next-step.ts'
import { findRke2, type Restored } from '../platform/machine-scripts.ts'
import { findMachinesToRestore } from './machines-to-restore.ts'

/**
 * Removes what we installed from the user's own machines, checks the result, and deregisters them.
 * @throws UserError or AggregateError with each machine that is offline, before any is changed; or with each that is not clean. That stays
 * registered and needs its IAM role, so the rest of the cluster must not be deleted yet. That costs nothing, and a later run finishes the work.
 * Also as `findMachinesToRestore`.
 */
export async function restoreMachines(context: Permitted): Promise<void> {
  const { aws, cluster, clock, log, signal } = context
  const machines = await findMachinesToRestore(context)
  if (!machines.length) return
  const runner = ssmRunner({ ssm: aws.ssm, clock, signal })
  const nodes = machines.map(addressOf)
  // Systems Manager calls a machine online for some minutes after its last sign of life.
  const asked =
    machines.every(({ online }) => online) && nodes.length > 1 ? await runner.run(findRke2(), nodes) : []
  throwAll(
    machines
      .filter(({ online }, at) => !online || asked[at]?.ok === false)
      .map(
        ({ id, hostname }) =>
          new UserError(`${hostname} (${id}) is offline, so nothing of ${cluster} was deleted`, {
            code: 'machine-offline',
            hint: `Start it and run ${step('teardown')} again. If it no longer exists: aws ssm deregister-managed-instance --instance-id ${id} --region ${aws.region}`,
          }),
      ),
  )
  log.info(`restoring ${nodes.map(({ name }) => name).join(', ')}`, nodesAre('deleting', nodes))
  const outcomes = await runner.run(context.permit.uninstall(), nodes)
  const failures: Error[] = []
  for (const outcome of outcomes) failures.push(...(await deregisterIfClean(context, outcome)))
  throwAll(failures)
}

const addressOf = ({ id, hostname }: OwnMachine): NodeAddress => ({ instanceId: id, name: hostname })

/** Names each of the user's own machines that would lose RKE2, or keep one. Changes nothing. */
export async function planRestore(context: Omit<TeardownContext, 'reason' | 'timeout'>): Promise<void> {
  const { aws, cluster, clock, log, signal } = context
  const machines = await findOwnMachines(aws.ssm, cluster)
  const nodes = machines.filter(({ online }) => online).map(addressOf)
  const ask = () =>
    ssmRunner({ ssm: aws.ssm, clock, signal })
      .run(findRke2(), nodes)
      .catch((error: unknown) => {
        signal.throwIfAborted()
        log.warning(`the machines of ${cluster} could not be inspected: ${firstLineOf(error)}`)
        return []
      })
  const outcomes = nodes.length ? await ask() : []
  for (const { id, hostname } of machines) {
    const outcome = outcomes.find(({ node }) => node.instanceId === id)
    const line = {
      ours: `would uninstall RKE2 from ${hostname}, and delete its data and local volumes`,
      other: `would leave RKE2 on ${hostname}, because nothing shows that rke2-action installed it`,
      none: undefined,
      unknown: `would uninstall RKE2 from ${hostname} if rke2-action installed it. The machine did not answer`,
    }[outcome?.ok ? outcome.answer.rke2 : 'unknown']
    if (line) log.info(line, { type: 'plan' })
  }
}

/**
 * Restores one machine, which is online.
 * @throws UserError if it is not clean: it stays registered
 */
export async function restoreOne(context: Context, node: NodeAddress, permit: Permit): Promise<void> {
  const outcomes = await context.runner.run(permit.uninstall(), [node])
  for (const outcome of outcomes) throwAll(await deregisterIfClean(context, outcome))
}

/** Deregisters a machine if it is clean. @returns the error if it is not */
async function deregisterIfClean(
  context: Pick<TeardownContext, 'aws' | 'clock' | 'log' | 'signal'>,
  outcome: Outcome<Restored>,
): Promise<Error[]> {
  const { aws, log } = context
  const { node } = outcome
  if (!outcome.ok)
    return [nodeFailure({ node: node.name, what: `failed (${outcome.reason})`, log: outcome.output })]
  const { left, notes } = outcome.answer
  for (const note of notes) log.warning(`${node.name}: ${note}`)
  if (left.length) return [notClean(node.name, left)]
  await retryOutage(context, `SSM to deregister ${node.name}`, () => deregister(aws.ssm, node.instanceId))
  const state = notes.length ? 'is no longer registered' : 'is clean, and no longer registered'
  log.info(`${node.name} ${state}`, nodesAre('deleted', [node]))
  return []
}

const notClean = (name: string, left: readonly string[]) =>
  new UserError(`${name} still has ${left.join(', ')}`, {
    code: 'machine-not-clean',
    hint: `Run ${step('teardown')} again. If the problem persists, restart the machine first.`,
  })
