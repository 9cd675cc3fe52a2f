import type { Context } from '../../context/context.ts'
import type { Permit } from '../../context/destroy.ts'
import type { Permitted, TeardownContext } from '../../context/teardown-context.ts'
import { runningButOfflineAdvice } from '../../decisions/failures/machine-advice.ts'
import { errorHint } from '../../platform/aws/explain-error.ts'
import {
  deregister,
  findActivations,
  findOwnMachines,
  type OwnMachine,
} from '../../platform/aws/hybrid-nodes.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import { isSkipped } from '../../platform/aws/outages.ts'
import { findSecurityGroups } from '../../platform/aws/security-groups.ts'
import { nodeFailure } from '../../platform/nodes/node-failure.ts'
import type { NodeAddress, Outcome } from '../../platform/nodes/node-runner.ts'
import { ssmRunner } from '../../platform/nodes/ssm-runner.ts'
import { firstLineOf, messageOf, throwAll, UserError } from '../../runtime/errors.ts'
import { nodesAre } from '../../runtime/events.ts'
import { step } from '../../runtime/next-step.ts'
import { findRke2, type Restored } from './machine-scripts.ts'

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
            hint: `Start it and run ${step('teardown')} again. ${runningButOfflineAdvice()} If it no longer exists: aws ssm deregister-managed-instance --instance-id ${id} --region ${aws.region}`,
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
  await deregister(aws.ssm, node.instanceId)
  const state = notes.length ? 'is no longer registered' : 'is clean, and no longer registered'
  log.info(`${node.name} ${state}`, nodesAre('deleted', [node]))
  return []
}

const notClean = (name: string, left: readonly string[]) =>
  new UserError(`${name} still has ${left.join(', ')}`, {
    code: 'machine-not-clean',
    hint: `Run ${step('teardown')} again. If the problem persists, restart the machine first.`,
  })

/**
 * The user's own machines in a cluster that is being deleted. If they can't be listed, a cluster in EC2 that has invited none counts as having none.
 * @throws UserError for any other cluster, which must keep the roles and registrations of its machines. Its EC2 instances are terminated first.
 */
async function findMachinesToRestore(context: Permitted): Promise<OwnMachine[]> {
  const { aws, cluster, log, permit, signal } = context
  try {
    return await findOwnMachines(aws.ssm, cluster)
  } catch (cause) {
    signal.throwIfAborted()
    // The deletion asks again once it has terminated the instances.
    if (isSkipped(cause)) throw cause
    // Only a cluster in EC2 has security groups, and they outlast its instances and its load balancer.
    const [instances, groups, activations] = await Promise.all([
      findInstances(aws.ec2, { cluster }),
      findSecurityGroups(aws.ec2, { cluster }),
      findActivations(aws.ssm, { cluster }).catch(() => undefined),
    ])
    const failure = `could not list the hybrid nodes of ${cluster}`
    if (groups.length && activations?.length === 0) {
      log.warning(`${failure}, but it runs in EC2, so the deletion continues: ${messageOf(cause)}`)
      return []
    }
    await permit.terminate(instances.map(({ id }) => id))
    const deleted = instances.length ? 'only its EC2 instances were terminated' : 'nothing was deleted'
    throw new UserError(`${failure}, so ${deleted}: ${messageOf(cause)}`, {
      code: 'listing-failed',
      hint: `The rest stays, because your own machines would need it to be restored. ${errorHint(cause) ?? 'Systems Manager may have an outage.'} Run ${step('teardown')} again.`,
      cause,
    })
  }
}
