import type { OpenedContext } from '../../context/context.ts'
import { askServers } from '../../context/running-versions.ts'
import { ciliumSettings } from '../../decisions/cilium/cilium-settings.ts'
import { guessTopology } from '../../decisions/state/guess-topology.ts'
import { names } from '../../decisions/state/names.ts'
import { type ClusterNodes, isOwnMachine, wantedOf } from '../../decisions/state/nodes.ts'
import { inheritTags } from '../../decisions/state/user-tags.ts'
import { findOwnVpc } from '../../platform/aws/own-vpc.ts'
import { findSecurityGroups } from '../../platform/aws/security-groups.ts'
import { readCiliumValues } from '../../platform/nodes/cilium-scripts.ts'
import { launchSettings } from '../../platform/nodes/launch-settings.ts'
import { type KnownSettings, knownOf, type StoredSettings, UNKNOWN } from '../stored/kept-settings.ts'
import { DEFAULT_GROUP } from '../values/agent-groups.ts'

/**
 * Completes a cluster's settings with what AWS and the nodes show, unless they are stored and there are no hints.
 * @param hints values that override the inferred ones, but not the stored ones
 */
export async function inferSettings(
  context: OpenedContext,
  stored: StoredSettings,
  { nodes, isStored, hints }: { nodes: ClusterNodes; isStored: boolean; hints: KnownSettings | undefined },
): Promise<StoredSettings> {
  if (isStored && !hints) return stored
  const { aws, spec } = context
  const cluster = spec.clusterName
  const [mirror, links, cilium, groups, vpc] = await Promise.all([
    mirrorOf(context, nodes),
    linksOf(context, nodes),
    ciliumOf(context, nodes),
    findSecurityGroups(aws.ec2, { cluster }),
    findOwnVpc(aws.ec2, cluster),
  ])
  const hasBalancer = groups.some(({ name }) => name === names.balancerSecurityGroup(cluster))
  const group = groups.find(({ name }) => name === names.nodesSecurityGroup(cluster))
  const userTags = Object.entries(inheritTags(group?.tags ?? {})).map(([key, value]) => `${key}=${value}`)
  const inferred = {
    balancer: hasBalancer ? 'nlb' : 'none',
    ...mirror,
    ...links,
    ...cilium,
    ...wantedOf(nodes),
    ...(vpc ? { 'create-vpc': true } : {}),
    ...(group ? { tags: userTags } : {}),
    ...(nodes.agents.some(({ group = DEFAULT_GROUP }) => group !== DEFAULT_GROUP) && {
      'node-groups': UNKNOWN,
    }),
    ...hints,
  }
  return { ...stored, settings: { ...stored.settings, ...inferred, ...knownOf(stored.settings) } }
}

/** The mirror of RKE2 in the user data. Own machines have no user data, and get RKE2 from the run that adds them. */
async function mirrorOf(context: OpenedContext, nodes: ClusterNodes): Promise<KnownSettings> {
  if (nodes.servers.some(isOwnMachine)) return {}
  const url = (await askServers(context, nodes, launchSettings())).find(
    ({ artifactsUrl }) => artifactsUrl,
  )?.artifactsUrl
  // Without the folder of the version.
  return { 'artifact-url': url?.replace(/\/[^/]+$/, '') ?? UNKNOWN }
}

/** What `topology` selects, and the types of the machines. */
async function linksOf(context: OpenedContext, { servers, agents }: ClusterNodes): Promise<KnownSettings> {
  const balancer = await context.balancer()
  const nodes = [...servers, ...agents]
  const topology = guessTopology(nodes, balancer !== undefined)
  if (!nodes.some(isOwnMachine))
    return {
      topology,
      machines: 'ec2',
      mesh: 'none',
      network: 'lan',
      ...typesOf('server', servers),
      ...typesOf('agent', agents),
      ...(balancer?.scheme ? { 'load-balancer': balancer.scheme } : {}),
    }
  const mesh = nodes.some((node) => node.mesh) ? 'tailscale' : 'none'
  return {
    topology,
    machines: 'own',
    mesh,
    balancer: balancer ? 'nginx' : 'none',
    network: mesh === 'tailscale' ? 'edge' : 'lan',
    // The machines are in the cluster already, whatever their size.
    'small-machines': 'warn',
  }
}

/** The instance types of a role, except in `node-groups`, which have their own. */
function typesOf(role: string, nodes: ClusterNodes['agents']): KnownSettings {
  const types = nodes
    .filter(({ group }) => !group || group === 'agents')
    .map(({ instanceType }) => instanceType)
  return types.length ? { [`${role}-instance-type`]: [...new Set(types)] } : {}
}

/** The settings behind Cilium's values; empty while no server's API answers. */
async function ciliumOf(context: OpenedContext, nodes: ClusterNodes): Promise<KnownSettings> {
  const values = (await askServers(context, nodes, readCiliumValues())).find(({ packed }) => packed)?.packed
  if (!values) return {}
  const mesh = nodes.servers.some((node) => node.mesh) ? 'tailscale' : 'none'
  const size = { servers: nodes.servers.length, agents: nodes.agents.length }
  const { hubble, wireguard, ciliumValues } = ciliumSettings(values, { ...size, mesh })
  return { hubble, wireguard, 'cilium-values': ciliumValues }
}
