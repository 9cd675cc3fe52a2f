import { formatNames, groupedEvidence } from '../../../runtime/name-ranges.ts'
import { step } from '../../../runtime/next-step.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import type { ClusterProbe } from './probes/cluster-script.ts'
import type { NodeProbe } from './probes/node-script.ts'
import { answers, missingAnswers, type NodeAnswer } from './probes/query-nodes.ts'
import { type Check, fail, pass, type Verdict, warn } from './verdict/check.ts'

export const cilium: Check = {
  name: 'cilium',
  concerns: ['rke2-cilium'],
  claim: 'Cilium is running and healthy on every node.',
  settles: true,
  needsCilium: true,
  async run(facts) {
    const [probe, agents] = await Promise.all([facts.cluster(), facts.network()])
    const machines = new Set(agents.map(({ node }) => node.name))
    const registered = new Set(probe.nodes.flatMap(({ names }) => names))
    const others = [...registered].filter((name) => !machines.has(name))
    const unregistered = [...machines].filter((name) => !registered.has(name))
    const away = probe.nodes.flatMap(({ names, ready }) => (ready === 'Unknown' ? names : []))
    return evaluateCilium(probe.cilium, agents, { others, unregistered, away })
  },
}

/**
 * @param agents one per machine of the cluster, to notice a node that the DaemonSet does not count
 * @param others nodes without a known machine, which the DaemonSet counts too
 * @param unregistered machines without a Node, which the DaemonSet does not count
 * @param away nodes that do not report, whose pods count as unavailable
 */
export function evaluateCilium(
  { daemonset, operator, unready }: ClusterProbe['cilium'],
  agents: readonly NodeAnswer<NodeProbe>[],
  {
    others = [],
    unregistered = [],
    away = [],
  }: Partial<Record<'others' | 'unregistered' | 'away', readonly string[]>> = {},
): Verdict {
  const silent = missingAnswers(agents)
  const asked = answers(agents).map(({ node: { name }, answer }) => ({ name, ...answer }))
  const unhealthy = asked.filter(({ agent }) => agent && agent !== 'OK')
  const unknown = asked.filter(({ agent }) => !agent)
  const evidence = [
    `DaemonSet cilium: ${rollout(daemonset)}`,
    `Deployment cilium-operator: ${rollout(operator)}`,
    ...unready.map(({ line }) => line),
    ...groupedEvidence([
      ...unhealthy.map(({ name, agent }) => ({ name, what: agent })),
      ...unknown.map(({ name, error }) => ({ name, what: error || 'the Cilium agent timed out' })),
      ...silent,
    ]),
  ]
  const faults = [
    daemonset?.desired === agents.length
      ? ''
      : `the DaemonSet wants ${pluralize(daemonset?.desired ?? 0, 'agent')} for ${pluralize(agents.length, 'node')}`,
    isAvailable(daemonset) ? '' : `agents: ${rollout(daemonset)}`,
    // Operators need a node each, and the chart asks for two even of a single node.
    isAvailable(operator, agents.length) ? '' : `operator: ${rollout(operator)}`,
    unhealthy.length ? `unhealthy on ${formatNames(unhealthy.map(({ name }) => name))}` : '',
    unknown.length
      ? `the Cilium agent does not respond on ${formatNames(unknown.map(({ name }) => name))}`
      : '',
    silent.length ? `no answer from ${pluralize(silent.length, 'node')}` : '',
  ].filter(Boolean)
  if (!faults.length && [daemonset, operator].some((one) => one && one.updated < one.desired))
    return warn(
      'rollout-unfinished',
      `Cilium is healthy, but not all of its pods are updated. Agents: ${rollout(daemonset)}; operator: ${rollout(operator)}`,
      'Run kubectl -n kube-system describe daemonset/cilium deployment/cilium-operator. With the update strategy OnDelete, pods are updated when you delete them.',
      { evidence, temporary: true },
    )
  if (!faults.length)
    return pass(
      `${pluralize(agents.length, 'agent')} and ${pluralize(operator?.available ?? 0, 'operator')} available, all OK`,
      { evidence },
    )
  const failing = [...unhealthy, ...unknown, ...silent].map(({ name }) => name)
  const bad = [...new Set([...others, ...unregistered, ...failing])]
  const missing = Math.max(
    ...[daemonset, operator].map((one) => (one ? one.desired - one.available : Number.POSITIVE_INFINITY)),
  )
  // An unavailable pod may be on a node that does not report.
  const on = missing > bad.length ? [...new Set([...bad, ...away])] : bad
  // Whether the nodes in `on` account for every unavailable pod.
  const isCovered =
    missing <= on.length && daemonset?.desired === agents.length + others.length - unregistered.length
  return fail('cilium-unhealthy', faults.join('; '), remedyFor(unready), {
    evidence,
    ...(isCovered ? { on, cause: 'cilium' } : {}),
  })
}

type Rollout = ClusterProbe['cilium']['daemonset']

const isAvailable = (pods: Rollout, limit = Number.POSITIVE_INFINITY) =>
  pods !== null && pods.available > 0 && pods.available >= Math.min(pods.desired, limit)

const rollout = (pods: Rollout) =>
  pods ? `${pods.updated} of ${pods.desired} updated, ${pods.available} available` : 'does not exist'

function remedyFor(unready: ClusterProbe['cilium']['unready']): string {
  // Only the scheduler's message names the taint.
  if (unready.some(({ line }) => line.includes('CriticalAddonsOnly')))
    return `The operator does not tolerate the servers’ CriticalAddonsOnly taint. Run ${step('install-cilium')} to set its tolerations.`
  if (unready.some(({ kind }) => kind === 'unpulled'))
    return 'Nodes can’t pull Cilium’s images. Check their internet access, or the mirror in registries.yaml.'
  return 'Run kubectl -n kube-system describe pod -l k8s-app=cilium, and read the log of the Job helm-install-rke2-cilium.'
}
