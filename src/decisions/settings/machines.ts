import * as z from 'zod'
import { serversFault } from '../state/quorum.ts'
import { checked, choice, cidr, count, flag, httpUrl, instanceTypes, text } from '../values/values.ts'
import { capacityType, editsMachines, nodeGroups } from './agent-groups.ts'
import { clusterName } from './cluster-name.ts'
import { imageFault } from './machine-image.ts'
import { setupScript } from './node-setup.ts'
import { NEW_CLUSTER, NEW_MACHINES, PHASES, removesItems, SERVER_PHASES, type Setting } from './setting.ts'

const servers = z
  .union([z.number(), z.string()], { error: 'must be 1, 3, 5 or 7' })
  .transform(Number)
  .superRefine((value, context) => {
    const fault = Number.isInteger(value) ? serversFault(value) : 'must be 1, 3, 5 or 7'
    if (fault) context.addIssue(fault)
  })

/** The cluster and its machines. */
export const machineSettings = {
  'cluster-name': {
    schema: clusterName,
    description:
      'Name of the cluster, and the tag on all its resources. In a GitHub job, the root action and provision-nodes create a temporary cluster without it, and later steps use that one.',
    onChange: 'not-kept',
    actions: ['on-cluster', 'kubeconfig', 'node-logs'],
    inCopy: 'free',
  },
  'aws-region': {
    schema: text(/^[a-z]{2,}(-[a-z]+)+-\d$/, 'must be an AWS region, such as eu-west-1').optional(),
    description: 'AWS region. Default: AWS_REGION.',
    onChange: 'not-kept',
    actions: ['on-cluster', 'bake-image', 'kubeconfig', 'list', 'sweep', 'node-logs'],
    shortHelp: 9,
    inCopy: 'free',
  },
  config: {
    schema: z.string().optional(),
    description:
      'Settings as YAML or a file path, with input names as keys. An input that you set overrides the file.',
    onChange: 'not-kept',
    actions: [...PHASES, 'verify-ha', 'local'],
    shortHelp: 6,
  },
  from: {
    schema: clusterName.optional(),
    description:
      'Saved cluster to copy into a new VPC, with its settings, applications and data. All copies share the same keys.',
    only: { machines: 'ec2' },
    onChange: NEW_CLUSTER,
    actions: [],
    valueName: 'SAVED-CLUSTER',
  },
  topology: {
    schema: choice('cloud', 'datacenter', 'edge').prefault('cloud'),
    description:
      'Preset for machines, balancer, mesh and network. cloud: EC2 behind a network load balancer. datacenter: your own machines behind nginx and keepalived. edge: your own machines at several sites, connected by Tailscale.',
    onChange: 'applied',
    actions: ['invite-machines', 'provision-nodes', ...SERVER_PHASES],
  },
  machines: {
    schema: choice('ec2', 'own').optional(),
    description:
      'ec2 launches instances. own uses your machines, which join with invite-machines. Default: ec2 with topology: cloud, otherwise own.',
    onChange: 'applied',
    actions: ['invite-machines', 'provision-nodes'],
  },
  'small-machines': {
    schema: choice('refuse', 'warn').prefault('refuse'),
    description:
      'Whether to refuse or warn if your own machine is too small. Servers need 4 cores, 8 GB of memory and 50 GB of disk; agents 2, 4 and 20.',
    only: { machines: 'own' },
    onChange: 'applied',
    actions: ['provision-nodes'],
  },
  'machine-network': {
    schema: cidr.optional(),
    description:
      'IPv4 range for traffic between your own machines. Default: the network of each machine’s default route.',
    only: { machines: 'own' },
    onChange: NEW_CLUSTER,
    actions: ['provision-nodes'],
    valueName: 'CIDR',
  },
  mesh: {
    schema: choice('none', 'tailscale').optional(),
    description:
      'How your own machines connect. none: directly. tailscale: only through your tailnet. Default: tailscale with topology: edge, otherwise none.',
    onChange: NEW_CLUSTER,
    actions: ['invite-machines', 'provision-nodes'],
  },
  'tailscale-key': {
    schema: text(
      /^\/?[\w.-]+(\/[\w.-]+)*$/,
      'must be the name of a parameter in Parameter Store, such as /edge/tailscale-key, not the key itself',
    ).optional(),
    description:
      'Name of the SSM parameter with a reusable, tagged Tailscale auth key (see docs/own-machines.md). Only the machines read it. Not needed for machines already in your tailnet.',
    only: { mesh: 'tailscale' },
    onChange: 'applied',
    actions: ['invite-machines', 'provision-nodes'],
    valueName: 'PARAMETER',
  },
  'tailscale-server': {
    schema: httpUrl.optional(),
    description: 'URL of your own Tailscale control server, such as Headscale.',
    only: { mesh: 'tailscale' },
    onChange: {
      advice: 'existing machines stay logged in where they are. The change only applies to new machines',
    },
    actions: ['provision-nodes'],
    valueName: 'URL',
  },
  servers: {
    schema: servers.optional(),
    description:
      'Number of servers (control plane and etcd): 1, 3, 5 or 7. Default: 3, or 1 with topology: edge.',
    onChange: 'applied',
    actions: [
      'invite-machines',
      'provision-nodes',
      'bootstrap-first-server',
      'install-cilium',
      'scale',
      'local',
    ],
    shortHelp: 1,
  },
  agents: {
    schema: count(0, 1000, 'agents').optional(),
    description:
      'Number of agents (workers), 0 to 1000. More than 256 nodes need a larger cluster-cidr. Default: 3, or 2 with topology: edge.',
    onChange: 'applied',
    actions: ['invite-machines', 'provision-nodes', ...SERVER_PHASES, 'install-cilium', 'scale', 'local'],
    shortHelp: 2,
  },
  'server-instance-type': {
    schema: instanceTypes.prefault('t3.large'),
    description:
      'Instance types for servers, with at least 8 GiB of memory. If AWS lacks capacity, the next is tried.',
    only: { machines: 'ec2' },
    onChange: { ...NEW_MACHINES, when: removesItems },
    actions: ['provision-nodes', 'local'],
    inCopy: 'free',
  },
  'agent-instance-type': {
    schema: instanceTypes.prefault('t3.large'),
    description:
      'Instance types for agents, in order of preference. The architecture may differ from the servers’.',
    only: { machines: 'ec2' },
    onChange: { ...NEW_MACHINES, when: removesItems },
    actions: ['provision-nodes', 'local'],
    inCopy: 'free',
  },
  'agent-capacity-type': {
    schema: capacityType.prefault('on-demand'),
    description: 'on-demand or spot, which falls back to on-demand. Servers are always on-demand.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    actions: ['provision-nodes'],
  },
  'node-groups': {
    schema: nodeGroups.prefault(''),
    description:
      'Groups of agents, instead of agents. A YAML list with name, count, and optionally instance-type, architecture, capacity-type, image, labels, taints and node-setup. Omitted keys come from the other inputs.',
    only: { machines: 'ec2' },
    onChange: { ...NEW_MACHINES, when: editsMachines },
    actions: ['provision-nodes', 'join-agents', 'verify-ha', 'scale', 'local'],
    valueName: 'YAML',
  },
  'node-setup': {
    schema: setupScript.prefault(''),
    description:
      'Script or file to run as root on each node before RKE2 first starts. At most 16 KiB; none removes it. Exit code 194 reboots and reruns it. Don’t include secrets, because Systems Manager keeps commands for 30 days.',
    // A new script reaches existing machines on which RKE2 has not started. setUpNodes warns about the others.
    onChange: 'applied',
    actions: ['provision-nodes', 'scale', 'recover', 'local'],
    valueName: 'FILE|SCRIPT',
    shortHelp: 5,
    steps: ['provision-nodes', ...SERVER_PHASES, 'join-agents'],
  },
  'volume-size': {
    schema: count(20, 16_384, 'GiB').prefault('30'),
    description:
      'Root volume size in GiB, at least the image’s. The image’s other disks keep their size. Volumes are gp3, encrypted, and deleted with the node.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    actions: ['provision-nodes', 'bake-image'],
    valueName: 'GIB',
  },
  image: {
    schema: checked(imageFault).prefault('ubuntu-24.04'),
    description:
      'Operating system: ubuntu-24.04, ubuntu-22.04, amazon-linux-2023, or the id of an AMI with the SSM agent.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    actions: ['provision-nodes', 'bake-image'],
  },
  'baked-image': {
    schema: flag.prefault('true'),
    description:
      'Start machines from a matching bake-image AMI, if one exists. Ignored if image is an AMI id.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    actions: ['provision-nodes'],
    inCopy: 'free',
  },
} as const satisfies Record<string, Setting>
