import { createReadStream } from 'node:fs'
import { publishFirst, startFirst } from '../../actions/bootstrap-first-server/bootstrap-first-server.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { permitRestore } from '../../context/destroy.ts'
import { ownerTags } from '../../context/ownership.ts'
import type { Phase } from '../../context/phase.ts'
import { NotListedError, retryUntilVisible } from '../../context/retry-until-visible.ts'
import { warnAboutSharedToken, writeTokens } from '../../context/token-secret.ts'
import { withRuleTags } from '../../context/with-rule-tags.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { parseS3Url, type S3Location } from '../../decisions/values/s3-url.ts'
import { awaitJoined } from '../../phases/nodes/await-nodes.ts'
import { noMachines, settledNodes } from '../../phases/nodes/await-ready.ts'
import {
  installOn,
  secretParameters,
  serverConfigText,
  storePolicies,
} from '../../phases/nodes/install-on.ts'
import { redirectAgents } from '../../phases/nodes/redirect-nodes.ts'
import { egressTargets, limitEgress } from '../../platform/aws/closed-network.ts'
import { getObject, presignGet } from '../../platform/aws/s3.ts'
import { findSecurityGroups } from '../../platform/aws/security-groups.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { describeFailure } from '../../platform/nodes/outcome.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { nodesAre } from '../../runtime/events.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { isIsolated } from '../../settings/table/spec.ts'
import { sendStream } from '../api-access/send-stream.ts'
import { readAgentToken } from './backup-secrets.ts'
import type { Restore } from './restore-faults.ts'
import { adoptRestored, fetchSnapshot, type WantedSnapshot } from './restore-scripts.ts'
import { snapshotKeyOf } from './snapshot-encryption.ts'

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
      (own) => sendSnapshot(own, { snapshot, token }, first),
    ])
    if (isIsolated(spec)) await isolateCluster(context)
    else log.notice('not isolated: the workloads start now, with the credentials of the original cluster')
    await reset(context, first, snapshot.sha256)
    await startFirst(context, first)
    answersOf(await runner.run(adoptRestored(first.name, snapshot, startedAt), [first]))
    await awaitJoined(context, first)
    log.info(`${first.name}: API ready, with the data of the snapshot`, nodesAre('joined', [first]))
    if (context.changes.progress !== 'new') await redirectAgents(context, first, { isRestored: true })
    await publishFirst(context, first)
  },
})

async function adoptTokens(
  context: ResolvedContext,
  { snapshot, token }: Pick<Restore, 'snapshot' | 'token'>,
): Promise<void> {
  const { clusterName: cluster } = context.spec
  const agentToken = readAgentToken(snapshot.content.bootstrap, token)
  const parameters = [names.token(cluster), names.agentToken(cluster)] as const
  await writeTokens(context, { token, agentToken }, parameters, await ownerTags(context))
  if (agentToken === token) warnAboutSharedToken(context, 'the agents in the snapshot did')
}

async function reset(context: ResolvedContext, node: ClusterNode, sha256: string): Promise<void> {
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
  const { id, tags } = await retryUntilVisible(context, name, async () => {
    const group = (await findSecurityGroups(aws.ec2, { cluster: spec.clusterName })).find(
      (one) => one.name === name,
    )
    if (!group) throw new NotListedError()
    return group
  })
  await withRuleTags(context, tags, (own) => limitEgress(aws.ec2, id, spec.vpcCidr, own))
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

// S3 checks the expiry when a download begins.
const URL_SECONDS = 900

/** Gets a snapshot onto a server, unless it is there. */
async function sendSnapshot(
  context: ResolvedContext,
  { snapshot, token }: Pick<Restore, 'snapshot' | 'token'>,
  server: ClusterNode,
): Promise<void> {
  const { runner, log } = context
  const { place, sha256 } = snapshot
  const wanted = { sha256, key: snapshotKeyOf(token) }
  const [found] = answersOf(await runner.run(fetchSnapshot(wanted), [server]))
  if (found?.present) return
  log.info(`copying the snapshot to ${server.name}`)
  const location = parseS3Url(place)
  if (location && (await download(context, location, wanted, server))) return
  await sendStream(context, server, {
    reason: 'restore',
    what: 'the snapshot',
    next: `Run ${thisStep()} again, or restore a copy in a bucket that the server can reach.`,
    async *read() {
      yield* location ? await getObject(context, location, async (body) => body) : createReadStream(place)
    },
    receive: async (own, PORT) => answersOf(await own.runner.run(fetchSnapshot(wanted, { PORT }), [server])),
  })
}

/**
 * The server downloads with the rights that this run has just used to check the snapshot.
 * @returns false if the download has failed, and the snapshot can be sent through a session instead
 */
async function download(
  context: ResolvedContext,
  location: S3Location,
  wanted: WantedSnapshot,
  server: ClusterNode,
) {
  const { runner, log } = context
  const url = await presignGet(context, location, URL_SECONDS)
  const outcomes = await runner.run(fetchSnapshot(wanted, { SNAPSHOT_URL: url }), [server])
  const failure = outcomes.find((outcome) => !outcome.ok)
  if (failure && !sourceOf(server).hasSessions) answersOf(outcomes)
  if (failure)
    log.warning(
      `${server.name} could not download the snapshot, so the snapshot is sent through Session Manager, which is slower: ${describeFailure(failure)}`,
    )
  return !failure
}
