import { numbersOf } from '../../decisions/rke2/rke2-releases.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { isOlder } from '../../decisions/values/compare-versions.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { step } from '../../runtime/next-step.ts'
import { type Placement, UNKNOWN_PLACEMENT } from '../drain/placement.ts'
import { type AgentStep, agentSteps } from './agent-steps.ts'
import { ciliumBlocker } from './cilium-steps.ts'

/** A machine of the cluster, with what runs on it. */
export interface RunningNode {
  readonly node: ClusterNode
  /** The exact version that its kubelet reports. */
  readonly version: string
  /** Whether it leads etcd. */
  readonly leads: boolean
  /** Whether RKE2 has to restart there even if the version is right. */
  readonly restart: boolean
  /** Whether it is removed or replaced instead. */
  readonly leaves?: boolean
}

export const nodesOf = (one: UpgradeStep): readonly ClusterNode[] =>
  'server' in one ? [one.server] : one.agents

/** What is upgraded at the same time. */
export type UpgradeStep =
  /** `leads`: it passes etcd's leadership on before it restarts. */
  { readonly server: ClusterNode; readonly leads: boolean } | AgentStep

export type UpgradePlan =
  | { readonly error: string; readonly hint: string }
  /** Empty if there is nothing to do. */
  | { readonly steps: readonly UpgradeStep[] }

/**
 * The order in which nodes get a version: servers one at a time and etcd's leader last, then the agents.
 * Nodes that have the version are left out, so that a second run continues.
 * @param version exact
 */
export function upgradePlan(
  nodes: readonly RunningNode[],
  version: string,
  placement: Placement = UNKNOWN_PLACEMENT,
): UpgradePlan {
  const refusal = findRefusal(nodes, version)
  if (refusal) return refusal
  const due = nodes.filter((one) => !one.leaves && (one.restart || one.version !== version))
  const servers = due.filter(({ node }) => node.role === 'server')
  const agents = due.filter(({ node }) => node.role === 'agent').map(({ node }) => node)
  const isAlone = nodes.filter(({ node }) => node.role === 'server').length === 1
  return {
    steps: [
      ...servers
        .toSorted((a, b) => Number(a.leads) - Number(b.leads))
        .map(({ node, leads }) => ({ server: node, leads: leads && !isAlone })),
      ...agentSteps(agents, nodes.filter(({ node }) => node.role === 'agent').length, placement),
    ],
  }
}

// Kubernetes' version skew policy for kubelets.
const KUBELET_MINORS = 3

/** Why RKE2 can't go to this version from what runs. */
function findRefusal(
  nodes: readonly RunningNode[],
  version: string,
): { error: string; hint: string } | undefined {
  const { minor: wanted = 0 } = numbersOf(version)
  const minorOf = (one: RunningNode) => numbersOf(one.version).minor ?? 0
  const newer = nodes.filter((one) => isOlder(version, one.version))
  if (newer.length)
    return {
      error: `${describeVersions(newer)}, and RKE2 can’t be downgraded to ${version}`,
      hint: 'RKE2 does not support downgrades. Choose that version or a newer one.',
    }
  const servers = nodes.filter(({ node }) => node.role === 'server')
  const byAge = servers.toSorted((a, b) => (isOlder(a.version, b.version) ? -1 : 1))
  const [oldest] = byAge
  if (!oldest) return undefined
  // The newest server has applied its chart of Cilium.
  const ciliumBlockerFor = (target: string) => ciliumBlocker((byAge.at(-1) ?? oldest).version, target)
  const runFirst = (target: string) =>
    `Run ${step('upgrade', { 'rke2-version': ciliumBlockerFor(target)?.via ?? target })} first.`
  const stop = etcdBlocker(oldest.version, version)
  if (wanted > minorOf(oldest) + 1) {
    const next = `v1.${minorOf(oldest) + 1}`
    const via = etcdBlocker(oldest.version, `${next}.0+rke2r1`)?.via ?? next
    return {
      error: `${describeVersions(servers)}, and an upgrade to ${version} would skip a minor version`,
      hint: `RKE2 must be upgraded one minor version at a time. ${runFirst(via)}`,
    }
  }
  if (stop)
    return {
      error: `${describeVersions(servers)}, and can’t be upgraded directly to ${version}: ${stop.why}`,
      hint: runFirst(stop.via),
    }
  const cilium = ciliumBlockerFor(version)
  if (cilium)
    return {
      error: `${describeVersions(servers)}, and can’t be upgraded directly to ${version}: ${cilium.why}`,
      hint: cilium.isDowngrade ? `Choose a newer patch: ${cilium.via} is the newest.` : runFirst(version),
    }
  const behind = nodes.filter((one) => wanted - minorOf(one) > KUBELET_MINORS)
  if (!behind.length) return undefined
  return {
    error: `${describeVersions(behind)}, which is too old for servers with ${version}`,
    hint: `Run ${step('upgrade', { 'rke2-version': `v1.${minorOf(oldest)}` })} first.`,
  }
}

/** `a-server-1 runs v1.36.6+rke2r1; a-server-2, a-agent-1 run v1.35.10+rke2r1` */
export function describeVersions(nodes: readonly RunningNode[]): string {
  const versions = [...new Set(nodes.map(({ version }) => version))]
  return versions
    .map((version) => {
      const names = nodes.filter((one) => one.version === version).map(({ node }) => node.name)
      return `${formatNames(names)} ${names.length === 1 ? 'runs' : 'run'} ${version}`
    })
    .join('; ')
}

/** The steps as text, in their order. */
export const describeSteps = (steps: readonly UpgradeStep[]): string[] =>
  steps.map((one, at) => {
    if ('server' in one)
      return `${one.server.name}${one.leads ? ', after transferring etcd leadership to another server' : ''}`
    const names = formatNames(one.agents.map(({ name }) => name))
    const isFirst = at === 0 || 'server' in (steps[at - 1] ?? one)
    const how = one.undrained
      ? `without a drain, because ${one.undrained}. Its containers keep running`
      : 'drained first'
    return `${names}, ${how}${isFirst && steps.length > at + 1 ? '; the others follow only if this succeeds' : ''}`
  })

/** A release that an upgrade can't skip, because of etcd. */
interface RequiredRelease {
  /** The first release that requires this intermediate step. */
  readonly before: string
  /** Servers that run this release or a newer one have passed it. */
  readonly passed: string
  /** What to upgrade to first. */
  readonly via: string
  readonly why: string
}

/**
 * etcd 3.6 needs members that ran 3.5.26, as older ones may bring removed members back (etcd-io/etcd#20793), and 3.7 needs 3.6.11 (etcd's upgrade
 * guide). The releases are from rancher/rke2, scripts/version.sh at each tag.
 */
const REQUIRED_RELEASES: readonly RequiredRelease[] = [
  {
    before: 'v1.33.11+rke2r1',
    passed: 'v1.33.7+rke2r2',
    via: 'v1.33.10+rke2r3',
    why: 'etcd 3.6 requires members to have run 3.5.26',
  },
  {
    before: 'v1.37.0-rc1+rke2r1',
    passed: 'v1.36.2+rke2r1',
    via: 'v1.36',
    why: 'etcd 3.7 requires members to have run 3.6.11',
  },
]

/** The release that etcd requires between two versions, if there is one. */
const etcdBlocker = (from: string, to: string): Pick<RequiredRelease, 'via' | 'why'> | undefined =>
  REQUIRED_RELEASES.find(({ before, passed }) => isOlder(from, passed) && !isOlder(to, before))
