import type {
  ClusterProbe,
  ProbedNodeGroup,
} from '../../../../src/actions/verify-ha/checks/probes/cluster-script.ts'
import type { NodeProbe } from '../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import type { NodeAnswer } from '../../../../src/actions/verify-ha/checks/probes/query-nodes.ts'
import { aCluster, aNode } from './a-cluster.ts'
import { healthy } from './a-context.ts'

const { servers } = aCluster(3, 3)
const usual = healthy({ name: 'check-node' }, aNode('agent', 1)) as NodeProbe
const { cilium } = healthy({ name: 'check-cluster' }, aNode('server', 1)) as ClusterProbe

export const group = (
  role: 'server' | 'agent',
  count: number,
  change: Partial<ProbedNodeGroup> = {},
): ProbedNodeGroup => ({
  names: aCluster(role === 'server' ? count : 0, role === 'agent' ? count : 0)[`${role}s`].map(
    ({ name }) => name,
  ),
  ready: 'True',
  version: 'v1.35.4+rke2r1',
  roles: role === 'server' ? ['control-plane', 'etcd'] : ['worker'],
  lacks: [],
  voter: role === 'server' ? 'True' : '',
  problems: [],
  cordoned: false,
  stale: false,
  ...change,
})

export const lease = (name: string, change: object = {}, second: object | null = {}) => ({
  name,
  duration: 15,
  first: { holder: 'pr-42-server-1_b569aa6c-8fec', renewed: 99_000, transitions: 0, ...change },
  second: second && {
    holder: 'pr-42-server-1_b569aa6c-8fec',
    renewed: 101_000,
    transitions: 0,
    ...change,
    ...second,
  },
})
export const LEASES = ['kube-scheduler', 'kube-controller-manager', 'rke2-cloud-controller-manager']
export const cluster = (
  groups = [group('server', 3), group('agent', 3)],
  list = LEASES.map((name) => lease(name)),
  apiServers = servers.map(({ name }) => name),
): ClusterProbe => ({
  nodes: groups,
  taints: [],
  taintCounts: [],
  leases: { firstAt: 100_000, secondAt: 103_000, list, apiServers },
  cilium,
  end: true,
})
export const probe = (
  role: 'server' | 'agent',
  index: number,
  change: Partial<NodeProbe> = {},
): NodeAnswer<NodeProbe> => ({
  node: aNode(role, index),
  answer: { ...usual, reached: 2, listening: [], slowestMs: index, slowestTo: 'pr-42-server-1', ...change },
})
export const three = (change: Partial<NodeProbe> = {}) => [
  probe('server', 1),
  probe('agent', 1),
  probe('agent', 2, change),
]
