import type { permitRecovery } from '../../context/destroy.ts'
import type { Phase } from '../../context/phase.ts'
import { findCause } from '../../decisions/failures/causes.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { awaitJoined } from '../../phases/nodes/await-nodes.ts'
import { deleteNodesByName } from '../../phases/nodes/nodes-by-name.ts'
import { redirectAgents } from '../../phases/nodes/redirect-nodes.ts'
import { storeKubeconfig } from '../../phases/nodes/store-kubeconfig.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { startServer } from '../../platform/nodes/scripts.ts'
import { allOf } from '../../runtime/all-of.ts'
import { UserError } from '../../runtime/errors.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { copyOf, type RecoveryPlan, type Survivor } from './recovery-plan.ts'
import { copyData, forgetLost } from './recovery-scripts.ts'
import { runWhenFree } from './run-when-free.ts'

type RecoveryPermit = ReturnType<typeof permitRecovery>

/** The phases that lead to a cluster that servers can join. No data is changed before all of it is copied, and none is dropped before the cluster works again. */
export const recoveryPhases = (plan: RecoveryPlan, permit: RecoveryPermit): Phase[] => [
  ...(plan.reset
    ? [saveCopies([plan.source, ...plan.outdated]), resetEtcd(plan.source, plan.lost, permit)]
    : []),
  startSource(plan),
  ...(plan.lost.length + plan.outdated.length ? [redirectClients(plan), forgetMembers(plan, permit)] : []),
]

const saveCopies = (survivors: readonly Survivor[]): Phase => ({
  name: 'save-copies',
  async run(context) {
    await allOf(
      survivors.map(async (server) => {
        context.log.info(`stopping RKE2 on ${server.node.name}`)
        context.log.waiting(server.node.name, 'the end of its containers, and the copy of its data')
        answersOf([await runWhenFree(context, () => copyData(server), server.node)])
        context.log.info(`${server.node.name} has a copy of its data in ${copyOf(server)}`)
      }),
    )
  },
})

const resetEtcd = (source: Survivor, lost: readonly string[], permit: RecoveryPermit): Phase => ({
  name: 'reset-etcd',
  async run(context) {
    context.log.info(`${source.node.name} becomes the only member of etcd`)
    context.log.waiting(source.node.name, 'RKE2 to start etcd alone, and to remove the other members')
    const script = (withinSeconds: number) => permit.resetMembers(source, lost, withinSeconds)
    const [reset] = answersOf([await runWhenFree(context, script, source.node)])
    if (reset?.fault) throw resetFailure(source, reset)
  },
})

function resetFailure(source: Survivor, { fault, tail }: { fault: string; tail: string[] }): UserError {
  const known = findCause(fault)
  const remedy = known
    ? `The likely cause: ${known.cause}. First ${known.change}`
    : 'First remove the cause, or allow a longer timeout'
  const brief = `etcd on ${source.node.name} was not reset: ${fault}`
  return new UserError([`${brief}\nThe end of /var/lib/rke2-action/reset.log:`, ...tail].join('\n    '), {
    code: 'reset-failed',
    brief,
    hint: `RKE2 is stopped there, and its data from before the reset is in ${copyOf(source)}. ${remedy}. Then run ${thisStep()} again, which finishes the recovery.`,
  })
}

const startSource = ({ reset, source: { node } }: RecoveryPlan): Phase => ({
  name: 'start-server',
  async run(context) {
    if (!reset) answersOf(await context.runner.run(startServer(), [node]))
    await awaitJoined(context, node)
    context.log.info(`${node.name} accepts writes`)
  },
})

/** Agents and the kubeconfig may have the address of a lost server. */
const redirectClients = ({ source: { node } }: RecoveryPlan): Phase => ({
  name: 'redirect-clients',
  async run(context) {
    if (!(await context.balancer())) await storeKubeconfig(context, node)
    context.log.waiting('the agents', `their connection to ${node.name}`)
    await redirectAgents(context, node)
  },
})

const forgetMembers = ({ source, outdated, lost }: RecoveryPlan, permit: RecoveryPermit): Phase => ({
  name: 'forget-members',
  async run(context) {
    for (const server of outdated) {
      context.log.waiting(server.node.name, 'the removal of its outdated data')
      answersOf([await runWhenFree(context, () => permit.dropData(server), server.node)])
    }
    // A Node with the name of a replacement may belong to that replacement: join-servers finds that out.
    const nodes = allNodes(await context.nodes())
    const unreplaced = lost.filter((name) => !nodes.some((node) => node.name === name))
    context.log.waiting(source.node.name, 'the deletion of the lost servers’ Nodes')
    await deleteNodesByName(context, unreplaced, source.node)
    answersOf([await runWhenFree(context, forgetLost, source.node)])
  },
})
