import type { ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { ebsController } from '../../decisions/node-config/ebs-controller.ts'
import { allNodes, type ClusterNode } from '../../decisions/state/nodes.ts'
import { protectCharts } from '../../phases/nodes/prepare-restart.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { setHopLimit } from '../../platform/aws/instance-metadata.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { moveEbsController } from '../../platform/nodes/system-scripts.ts'
import { UserError } from '../../runtime/errors.ts'
import { listNodes } from '../../runtime/name-ranges.ts'
import { settingOf, thisStep } from '../../runtime/next-step.ts'
import { isIsolated } from '../../settings/table/spec.ts'
import { unknownSettings } from '../../settings/unknown-settings.ts'

// An answer of the metadata service passes Cilium on its way to a pod: 2 hops are too few (cilium/cilium#25232).
const HOPS_TO_PODS = 3

/** Gives existing machines `metadata-hop-limit`. A higher limit than a machine has is only set by a run that asks for it. */
export async function ensureHopLimit(context: ResolvedContext): Promise<void> {
  const { spec, aws, changes, log } = context
  if (unknownSettings(context).includes('metadata-hop-limit')) return
  const wanted = spec.metadataHopLimit
  const nodes = await context.nodes()
  const mayRaise = 'metadata-hop-limit' in changes.chosen
  const differing = allNodes(nodes).filter(({ hopLimit = wanted }) =>
    mayRaise ? hopLimit !== wanted : hopLimit > wanted,
  )
  // A running cluster may still use the controller of the EBS driver's Helm chart, and so may a restored one.
  const mayHaveChartController =
    (differing.length > 0 && changes.progress === 'started') || (spec.restoreFrom && !isIsolated(spec))
  if (spec.storage === 'ebs' && wanted < HOPS_TO_PODS && mayHaveChartController)
    await ensureHostController(context, nodes.servers)
  for (const { instanceId } of differing) await setHopLimit(aws.ec2, instanceId, wanted)
  if (differing.length) log.info(`${listNodes(differing)}: the metadata hop limit is set to ${wanted}`)
}

const MISSING = {
  controller: 'no pod of the DaemonSet kube-system/ebs-csi-host-controller is ready',
  removal:
    'the Job kube-system/helm-install-aws-ebs-csi-driver has not removed the Deployment ebs-csi-controller',
}

/** Moves the EBS driver's controller to the host's network, where it gets the servers' role at any hop limit. */
async function ensureHostController(
  context: ResolvedContext,
  servers: readonly ClusterNode[],
): Promise<void> {
  const { spec, aws } = context
  const [server, tags] = await Promise.all([findReadyServer(context, servers), ownerTags(context)])
  await protectCharts(
    context,
    servers,
    servers.map(({ rke2Version }) => rke2Version),
  )
  const place = { region: aws.region, tags, rke2Version: server.rke2Version }
  const script = moveEbsController(ebsController(spec.clusterName, place))
  const keep = `To let every pod use its machine’s role instead, set ${settingOf('metadata-hop-limit', HOPS_TO_PODS)}.`
  await awaitWithinTimeout(context, {
    what: 'the EBS driver’s controller to run on the host’s network',
    next: `No hop limit was lowered. Check that object with kubectl describe, and run ${thisStep()} again. ${keep}`,
    probe: async (_, { runner }) => {
      const [{ missing = 'controller' } = {}] = answersOf(await runner.run(script, [server]))
      if (missing === 'foreign')
        throw new UserError(
          `the Deployment kube-system/ebs-csi-controller of ${spec.clusterName} was installed by hand, and may need the servers’ role, which only pods on the host’s network get`,
          { code: 'ebs-controller-foreign', hint: `Run it on the host’s network. ${keep}` },
        )
      return missing === 'nothing' ? { done: undefined } : { notYet: MISSING[missing] }
    },
  })
}
