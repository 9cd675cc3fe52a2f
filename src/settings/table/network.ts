import { portsBetweenNodes } from '../../decisions/network/ports-between-nodes.ts'
import { NETWORKS } from '../../decisions/rke2/network-timeouts.ts'
import { prefixLength } from '../../decisions/values/cidr.ts'
import { choice, cidr, count, flag, list, text } from '../../decisions/values/values.ts'
import { nodeCa, nodeProxy } from '../values/node-proxy.ts'
import {
  NEW_CLUSTER,
  NEW_MACHINES,
  OF_THE_CLIENTS,
  OF_THE_SITE,
  OF_THE_SNAPSHOT,
  RESTART,
  removesItems,
  SERVER_PHASES,
  type Setting,
  UNLESS_ISOLATED,
} from './setting.ts'

// Each subnet is a sixteenth of the VPC. AWS allows VPCs up to /16, and subnets down to /28.
const [LARGEST, SMALLEST] = [16, 24]

// A network interface has at most five, and one is the cluster's own (Amazon VPC quotas, "Security groups per network interface").
const MAX_GROUPS = 4

/** The network between the nodes. */
export const networkSettings = {
  'vpc-id': {
    schema: text(/^vpc-[0-9a-f]{8,17}$/, 'must be a VPC id: vpc-…').optional(),
    description: 'VPC to use. Default: the VPC of `subnet-ids`, or the region’s default VPC.',
    only: { machines: 'ec2' },
    onChange: 'applied',
    unset: 'none',
    inRestore: OF_THE_SITE,
    inCopy: 'network',
    actions: ['provision-nodes', 'bake-image'],
  },
  'subnet-ids': {
    schema: list((id) =>
      /^subnet-[0-9a-f]{8,17}$/.test(id) ? undefined : `"${id}" is not a subnet id`,
    ).prefault(''),
    description:
      'Subnets to use, one per zone. Default: the VPC’s private or public subnets, whichever reach AWS from more zones.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    unset: 'none',
    inRestore: OF_THE_SITE,
    inCopy: 'network',
    actions: ['provision-nodes', 'bake-image'],
  },
  'node-proxy': {
    schema: nodeProxy.prefault(''),
    description:
      'URL of the proxy through which nodes reach the internet, optionally followed by host names to reach without it. The cluster’s own addresses are added for you.',
    isFreeText: true,
    onChange: NEW_MACHINES,
    unset: 'none',
    inRestore: OF_THE_SITE,
    inCopy: 'network',
    ifOmitted: () => 'nodes would lose their way to AWS',
    actions: ['invite-machines', 'provision-nodes', 'bake-image'],
    valueName: 'URL',
    stored: { isUnusedIfMissing: true },
  },
  'node-ca': {
    schema: nodeCa.prefault(''),
    description:
      'CA certificates that nodes trust, such as that of a proxy that inspects TLS. PEM text or a file, at most 6 KiB.',
    isFreeText: true,
    onChange: NEW_MACHINES,
    unset: 'none',
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['invite-machines', 'provision-nodes', 'bake-image'],
    valueName: 'FILE|PEM',
    stored: { isUnusedIfMissing: true },
  },
  'security-group-ids': {
    schema: list((id) => (/^sg-[0-9a-f]{8,17}$/.test(id) ? undefined : `"${id}" is not a security group id`))
      .refine((ids) => ids.length <= MAX_GROUPS, {
        error: `at most ${MAX_GROUPS} security groups can be added`,
      })
      .prefault(''),
    description: 'Up to four extra security groups for all machines.',
    only: { machines: 'ec2' },
    // Other runs than `up` fail while a machine has a group that they remove.
    onChange: { ...NEW_MACHINES, when: (next, old) => removesItems(old, next) },
    unset: 'none',
    inRestore: OF_THE_SITE,
    inCopy: 'network',
    actions: ['provision-nodes', 'bake-image'],
  },
  'ports-between-nodes': {
    schema: portsBetweenNodes,
    description:
      'Extra ports to open between nodes, such as 9100, 7946/udp or 8000-8010. NodePorts are already open.',
    only: { machines: 'ec2' },
    onChange: 'applied',
    unset: 'none',
    inRestore: UNLESS_ISOLATED,
    inCopy: 'free',
    actions: ['provision-nodes'],
    valueName: 'PORTS',
  },
  'create-vpc': {
    schema: flag.prefault('false'),
    description: 'Create a VPC with public subnets in at least three zones. It is deleted with the cluster.',
    only: { machines: 'ec2' },
    onChange: 'applied',
    unset: 'its-default',
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['provision-nodes', 'bake-image'],
  },
  'vpc-cidr': {
    schema: cidr
      .refine((range) => prefixLength(range) >= LARGEST && prefixLength(range) <= SMALLEST, {
        error: `must be between /${LARGEST} and /${SMALLEST}, because each zone gets a sixteenth of it`,
      })
      .prefault('10.40.0.0/16'),
    description: 'CIDR range for `create-vpc`.',
    only: { machines: 'ec2' },
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['provision-nodes', 'bake-image'],
  },
  'create-endpoints': {
    schema: flag.prefault('false'),
    description:
      'Create the VPC endpoints that subnets without internet access need. They are deleted with the cluster.',
    only: { machines: 'ec2' },
    onChange: { when: removesItems, advice: 'existing endpoints stay until the cluster is deleted' },
    unset: 'its-default',
    inRestore: OF_THE_SITE,
    inCopy: 'network',
    actions: ['provision-nodes', 'bake-image'],
  },
  'min-zones': {
    schema: count(1, 6, 'zones').prefault('3'),
    description:
      'Minimum number of zones for the servers, if there are several. Below 3, a zone outage can stop the cluster.',
    only: { machines: 'ec2' },
    onChange: { advice: 'existing servers stay in their zones. Only new machines get the new value' },
    unset: 'its-default',
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['provision-nodes'],
  },
  network: {
    schema: choice(...NETWORKS).optional(),
    description:
      'Preset for the timeouts of etcd and Kubernetes. `lan`: RKE2’s defaults. `wan`: for several sites. `edge`: nodes may be offline for a minute. Default: `lan`, or `edge` with `topology: edge`.',
    onChange: RESTART,
    unset: 'its-default',
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: [...SERVER_PHASES, 'upgrade'],
  },
  'health-check': {
    schema: choice('fast', 'classic').prefault('fast'),
    description:
      'The load balancer’s health check. `fast`: every 10 s, over HTTPS if the API’s TLS settings allow it. `classic`: TCP every 30 s.',
    only: { machines: 'ec2' },
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_CLIENTS,
    inCopy: 'free',
    actions: ['provision-nodes'],
  },
  'cluster-cidr': {
    schema: cidr.prefault('10.42.0.0/16'),
    description: 'CIDR range for pods. Each node gets a /24, so a /16 fits 256 nodes.',
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_SNAPSHOT,
    inCopy: 'same',
    actions: ['provision-nodes', ...SERVER_PHASES, 'local'],
    steps: ['bootstrap-first-server'],
  },
  'service-cidr': {
    schema: cidr.prefault('10.43.0.0/16'),
    description: 'CIDR range for services.',
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_SNAPSHOT,
    inCopy: 'same',
    actions: ['provision-nodes', ...SERVER_PHASES, 'local'],
    steps: ['bootstrap-first-server'],
  },
} as const satisfies Record<string, Setting>
