import { compact } from '../../runtime/compact.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { agentGroups } from '../../settings/values/agent-groups.ts'
import { at } from '../cilium/cilium-rules.ts'
import { numbersOf } from '../rke2/rke2-releases.ts'
import { isObject, type YamlObject } from '../values/yaml-object.ts'

// Since v1.34, RKE2 no longer sets the label node-role.kubernetes.io/master.
const LAST_WITH_MASTER = 33

type NodeLabels = Readonly<Record<string, string>>

const labelsOf = (texts: readonly string[]): NodeLabels =>
  Object.fromEntries(texts.map((text) => text.split(/=(.*)/s).slice(0, 2)))

/** Labels that depend on the machine. */
const UNKNOWN =
  /^((beta\.)?kubernetes\.io\/(arch|hostname)|beta\.kubernetes\.io\/instance-type|(node|topology|failure-domain\.beta)\.kubernetes\.io\/.*)$/

/** The labels of each kind of node in a new cluster. */
function kindsOfNodes(spec: ClusterSpec, version: string): NodeLabels[] {
  const all = { 'kubernetes.io/os': 'linux', 'beta.kubernetes.io/os': 'linux' }
  const { minor = 0 } = numbersOf(version)
  const role = (...names: string[]) =>
    Object.fromEntries(names.map((name) => [`node-role.kubernetes.io/${name}`, 'true']))
  return [
    {
      ...all,
      ...role('control-plane', 'etcd', ...(minor > LAST_WITH_MASTER ? [] : ['master'])),
      ...labelsOf(spec.serverLabels),
    },
    ...(spec.agents ? agentGroups(spec) : []).map(({ labels }) => ({
      ...all,
      ...role('worker'),
      ...labelsOf(labels),
    })),
  ]
}

const missingLabels = (selector: YamlObject, labels: NodeLabels): string[] =>
  Object.entries(selector).flatMap(([key, value]) =>
    UNKNOWN.test(key) || labels[key] === String(value) ? [] : `${key}=${value}`,
  )

/**
 * Node selectors in cilium-values that keep nodes from becoming ready: one for the operator that no node fits, and one for the agents that
 * leaves nodes out. Labels that a user adds later with kubectl come too late in a new cluster.
 */
export function placementFaults(spec: ClusterSpec, version: string): string[] {
  const kinds = kindsOfNodes(spec, version)
  const missingOf = (path: string) => {
    const selector = at(spec.ciliumValues, path)
    return isObject(selector) ? kinds.map((labels) => missingLabels(selector, labels)) : []
  }
  const operator = missingOf('operator.nodeSelector')
  const agents = missingOf('nodeSelector').find((missing) => missing.length)
  return compact([
    operator.length &&
      operator.every((missing) => missing.length) &&
      `"operator.nodeSelector": no node gets the label ${operator[0]?.join(' and ')}, and without the operator no node becomes ready: remove it`,
    agents &&
      `"nodeSelector": nodes without the label ${agents.join(' and ')} get no network and never become ready: remove it`,
  ])
}
