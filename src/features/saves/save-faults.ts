import * as z from 'zod'
import type { PlannedSubnet } from '../../decisions/network/own-vpc.ts'
import type { ClusterNodes } from '../../decisions/state/nodes.ts'
import { contains, prefixLength } from '../../decisions/values/cidr.ts'
import { step } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { isIsolated } from '../../settings/table/spec.ts'

// One command reaches this many machines at the same time.
const MAX_MACHINES = 50

const named = (names: readonly string[], fault: string): string[] =>
  names.length ? [`${names.join(', ')}: ${fault}`] : []

/** Why a cluster with these settings and machines can't be saved. */
export function settingFaults(spec: ClusterSpec, { servers, agents }: ClusterNodes): string[] {
  if (spec.machines === 'own') return ['it runs on your own machines, and only EC2 instances have images']
  const nodes = [...servers, ...agents]
  const away = nodes.filter(({ state, leaving }) => state !== 'running' || leaving).map(({ name }) => name)
  const size = `${pluralize(spec.servers, 'server')} and ${pluralize(spec.agents, 'agent')}`
  return [
    isIsolated(spec) && 'it is an isolated restore, and its copies would not be isolated',
    spec.cloudProvider === 'aws' && `cloud-provider: aws: ${CONTROLLER}`,
    spec.storage === 'ebs' && `storage: ebs: ${VOLUMES}`,
    nodes.length > MAX_MACHINES &&
      `it has ${nodes.length} machines, and at most ${MAX_MACHINES} can be saved`,
    (servers.length !== spec.servers || agents.length !== spec.agents) &&
      `it should have ${size}, but has ${servers.length} and ${agents.length}. Run ${step('scale')} first`,
    ...named(away, `not running, or being removed: run ${step('cluster')} first`),
  ].filter((fault) => fault !== false)
}

const CONTROLLER =
  'AWS’s controllers in a copy would mistake the original’s machines and load balancers for their own. Use a cluster without these controllers'
const VOLUMES = 'EBS volumes stay with the original. Keep the data on the nodes, with storage: local'

const some = z.array(z.string())
export const belongings = z.object({
  ebsVolumes: some,
  otherVolumes: some,
  balancers: some,
  controllers: some,
  otherNodes: some,
  unreadyNodes: some,
  unreadyPods: some,
})

/** What a cluster has besides the disks of its machines, by name. */
export type Belongings = z.output<typeof belongings> & { readonly spotMachines: readonly string[] }

export const belongingFaults = (found: Belongings): string[] => [
  ...named(found.unreadyNodes, `not Ready. To find out why, run ${step('verify-ha')}`),
  ...named(found.spotMachines, 'EC2 can’t stop one-time spot instances. Use on-demand agents'),
  ...named(found.ebsVolumes, VOLUMES),
  ...named(found.balancers, 'load balancers stay with the original. Delete these, and use expose'),
  ...named(found.controllers, CONTROLLER),
  ...named(
    found.otherNodes,
    'these Nodes have no machine of this cluster, so they would be missing from copies. Remove them',
  ),
]

/** How copies differ from the original. */
export function saveWarnings(spec: ClusterSpec, found: Belongings): string[] {
  const hasNetwork = spec.vpcId !== undefined || spec.subnetIds.length + spec.securityGroupIds.length > 0
  const hasBucket =
    spec.backupTo !== undefined ||
    [spec.rke2Config, spec.rke2ServerConfig].some((config) => 'etcd-s3' in config)
  return [
    ...named(
      found.otherVolumes,
      'data that is not on the disks of the nodes is not saved, and all copies would share it with the original',
    ),
    ...named(found.unreadyPods, 'not ready now, so copies don’t wait for them'),
    hasNetwork &&
      'each copy gets a new VPC with public subnets, and can’t reach anything in the original’s VPC',
    spec.loadBalancer === 'internet-facing' &&
      'copies get an internal load balancer, because they share all keys with this cluster',
    hasBucket && 'copies don’t upload backups or etcd snapshots to S3',
  ].filter((warning) => warning !== false)
}

/** The range for the VPC of a copy; undefined if `create-vpc` can't have these subnets. */
export const rangeForCopies = (
  cidrs: readonly string[],
  subnets: readonly PlannedSubnet[],
): string | undefined =>
  cidrs.find((range) => prefixLength(range) <= 24 && subnets.every(({ cidr }) => contains(range, cidr)))
