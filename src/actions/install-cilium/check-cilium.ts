import type { Context, ResolvedContext } from '../../context/context.ts'
import { type Drift, describeEdit } from '../../decisions/cilium/cilium-agents.ts'
import { editedValues } from '../../decisions/cilium/cilium-settings.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { ciliumDrift, readCiliumValues, restartCilium } from '../../platform/nodes/cilium-scripts.ts'
import { answersOf, indent } from '../../platform/nodes/node-failure.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import { UserError } from '../../runtime/errors.ts'
import { formatNames, listNames } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { type AskedAgent, askAgents, awaitDatapaths, runningNodes } from './await-datapaths.ts'
import { awaitRollout } from './await-rollout.ts'
import { openCilium } from './open-cilium.ts'

/**
 * Makes sure that each agent has its datapath, and runs the settings that were asked for. Somebody's edit may have a reason, so it is named
 * and left as it is. Agents that have only missed a change are restarted.
 * @param isNew whether this job has started the cluster, whose agents can't have missed one
 * @throws UserError for an edit or a node without an agent, and as `awaitDatapaths`
 */
export async function checkCilium(given: ResolvedContext, isNew: boolean): Promise<void> {
  const cilium = await openCilium({ ...given, log: given.log.scoped('install-cilium') }, { wasReady: true })
  const { context, server } = cilium
  const digest = await assertUnedited(context, server)
  const agents = await awaitDatapaths(context, server)
  const unseen = formatNames(agents.flatMap(({ endpoint, node }) => (endpoint ? [] : node.name)))
  if (unseen && !isSimulated(context))
    throw new UserError(
      `no Cilium agent was found on ${unseen}, so it is not known whether Cilium works there`,
      {
        code: 'cilium-unchecked',
        hint: `Run kubectl -n kube-system get pods -l k8s-app=cilium -o wide to see its pod. Then run ${thisStep()} again.`,
        concerns: ['rke2-cilium'],
      },
    )
  const stale = findStale(agents, digest)
  if (!stale || isNew) return
  context.log.warning(
    `Cilium runs with other settings than cilium-config has on ${stale}: restarting its agents`,
  )
  answersOf(await context.runner.run(restartCilium(), [server]))
  await awaitRollout(cilium)
  const still = findStale(await awaitDatapaths(context, server), digest)
  if (still) context.log.warning(`Cilium’s settings on ${still} still differ from cilium-config`)
}

/** The local cloud's simulated Cilium has no agent and no Helm release to ask. */
const isSimulated = ({ aws }: Context) => aws.standIns().includes('Cilium')

const findStale = (agents: readonly AskedAgent[], digest: string | undefined) =>
  formatNames(agents.flatMap((one) => (digest && one.digest && one.digest !== digest ? one.node.name : [])))

/** @returns the digest of the settings that were asked for, if that is known */
async function assertUnedited(context: Context, server: ClusterNode): Promise<string | undefined> {
  const { runner, spec } = context
  const [[values], [outcome]] = await Promise.all([
    runner.run(readCiliumValues(), [server]),
    runner.run(ciliumDrift(), [server]),
  ])
  const edited = values?.ok ? editedValues(values.answer.packed, spec) : []
  if (edited.length)
    throw new UserError(`somebody has edited Cilium’s HelmChartConfig: ${listNames(edited)}`, {
      code: 'cilium-drifted',
      hint: `To keep the change, make it in cilium-values. Otherwise undo it with kubectl -n kube-system edit helmchartconfig rke2-cilium. Then run ${thisStep()} again.`,
    })
  const drift: Drift = outcome?.ok ? outcome.answer : { unknown: `${server.name} did not answer` }
  if ('unknown' in drift) {
    if (!isSimulated(context))
      context.log.warning(`it is not known whether cilium-config was edited: ${drift.unknown}`)
    return undefined
  }
  if (drift.count) throw editFailure(drift, await askAgents(context, await runningNodes(context), 0))
  return drift.digest
}

function editFailure(
  { edits, count, digest }: Extract<Drift, { digest: string }>,
  agents: readonly AskedAgent[],
) {
  const stale = findStale(agents, digest)
  const differ = agents.some((one) => one.digest === digest) ? 'The agents differ: ' : ''
  const lines = [
    edits.map(describeEdit).join('; '),
    stale ? `${differ}Cilium runs with the edit on ${stale}` : 'Each agent gets the edit when it next starts',
  ]
  const keys = formatNames(
    edits.map(({ key }) => key),
    count,
  )
  return new UserError(
    `somebody has edited the ConfigMap cilium-config: ${keys}\n${indent(redactSecrets(lines.join('\n')))}`,
    {
      code: 'cilium-drifted',
      hint: `To keep the change, make it in cilium-values, where extraConfig takes any key. Otherwise undo it with kubectl -n kube-system edit configmap cilium-config. Then run ${thisStep()} again, which restarts the agents if they need it.`,
    },
  )
}
