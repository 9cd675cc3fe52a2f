import type { Context } from '../../../context/context.ts'
import { permitRestore } from '../../../context/destroy.ts'
import { ownerTags } from '../../../context/ownership.ts'
import type { Phase } from '../../../context/phase.ts'
import { NotListedError, retryUntilVisible } from '../../../context/retry-until-visible.ts'
import { warnAboutSharedToken, writeTokens } from '../../../context/token-secret.ts'
import { names } from '../../../decisions/state/names.ts'
import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import { publishFirst, startFirst } from '../../../phases/bootstrap-first-server.ts'
import { awaitJoined } from '../../../phases/nodes/await-nodes.ts'
import { noMachines, settledNodes } from '../../../phases/nodes/await-ready.ts'
import {
  installOn,
  secretParameters,
  serverConfigText,
  storePolicies,
} from '../../../phases/nodes/install-on.ts'
import { redirectAgents } from '../../../phases/nodes/redirect-nodes.ts'
import { egressTargets, limitEgress } from '../../../platform/aws/closed-network.ts'
import { findSecurityGroups } from '../../../platform/aws/security-groups.ts'
import { answersOf } from '../../../platform/nodes/node-failure.ts'
import { runTogether } from '../../../platform/nodes/run-together.ts'
import { nodesAre } from '../../../runtime/events.ts'
import { thisStep } from '../../../runtime/next-step.ts'
import { waitFor } from '../../../runtime/wait-for.ts'
import { readAgentToken } from '../decisions/backup-secrets.ts'
import { isIsolated } from '../decisions/backup-settings.ts'
import type { Restore } from '../decisions/restore-faults.ts'
import { adoptRestored } from '../platform/restore-scripts.ts'
import { sendSnapshot } from './send-snapshot.ts'

/** Starts the first server with the data of a snapshot. An isolated cluster is closed before any of that data is in use. */
export const restoreFirstServer = ({ snapshot, token, startedAt }: Restore): Phase => ({
  name: 'restore-first-server',
  async run(context) {
    const { spec, runner, log } = context
    const { servers } = await settledNodes(context, ['server'])
    const [first] = servers
    if (!first) throw noMachines(spec.clusterName)
    await runTogether(context, [
      (own) => adoptTokens(own, { snapshot, token }),
      (own) => installOn(own, servers),
      (own) => storePolicies(own, [first]),
      (own) => sendSnapshot(own, snapshot, first),
    ])
    if (isIsolated(spec)) await isolateCluster(context)
    else log.notice('not isolated: the workloads start now, with the credentials of the original cluster')
    await reset(context, first, snapshot.sha256)
    await startFirst(context, first)
    answersOf(await runner.run(adoptRestored(first.name, snapshot, startedAt), [first]))
    await awaitJoined(context, first)
    log.info(`${first.name}: API ready, with the data of the snapshot`, nodesAre('joined', [first]))
    if (context.changes?.progress !== 'new') await redirectAgents(context, first)
    await publishFirst(context, first)
  },
})

async function adoptTokens(context: Context, { snapshot, token }: Omit<Restore, 'startedAt'>): Promise<void> {
  const { clusterName: cluster } = context.spec
  const agentToken = readAgentToken(snapshot.content.bootstrap, token)
  const parameters = [names.token(cluster), names.agentToken(cluster)] as const
  await writeTokens(context, { token, agentToken }, parameters, await ownerTags(context))
  if (agentToken === token) warnAboutSharedToken(context, 'the agents in the snapshot did')
}

async function reset(context: Context, node: ClusterNode, sha256: string): Promise<void> {
  context.log.info(`restoring the snapshot on ${node.name}`)
  const script = permitRestore(context)({
    node,
    sha256,
    config: await serverConfigText(context, node.rke2Version),
    ...(await secretParameters(context, 'server')),
  })
  answersOf(await context.runner.run(script, [node]))
}

/** Lets the nodes connect to nothing but their own VPC, which has endpoints for Systems Manager. Call it only after their downloads have finished. */
async function isolateCluster(context: Context): Promise<void> {
  const { aws, spec, log } = context
  const name = names.nodesSecurityGroup(spec.clusterName)
  const { id } = await retryUntilVisible(context, name, async () => {
    const group = (await findSecurityGroups(aws.ec2, { cluster: spec.clusterName })).find(
      (one) => one.name === name,
    )
    if (!group) throw new NotListedError()
    return group
  })
  await limitEgress(aws.ec2, id, spec.vpcCidr)
  await waitFor({
    ...context,
    what: 'the isolation',
    withinSeconds: 120,
    next: `Delete the other outbound rules of ${id}, and run ${thisStep()} again.`,
    probe: async () => {
      const targets = (await egressTargets(aws.ec2, id)).join(', ')
      return targets === spec.vpcCidr
        ? { done: undefined }
        : { notYet: `${id} allows connections to ${targets}` }
    },
  })
  log.info(`isolated: the servers can only connect to their own VPC, ${spec.vpcCidr}`)
}
