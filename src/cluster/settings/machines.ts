import * as z from 'zod'
import { serversFault } from '../state/quorum.ts'
import { checked, choice, cidr, count, flag, httpUrl, instanceTypes, text } from '../values/values.ts'
import { capacityType, nodeGroups } from './agent-groups.ts'
import { clusterName } from './cluster-name.ts'
import { imageFault } from './image.ts'
import { setupScript } from './node-setup.ts'
import { NEW_CLUSTER, NEW_MACHINES, ON_CLUSTER, PHASES, SERVER_PHASES, type Setting } from './setting.ts'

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
      'Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster.',
    onChange: 'not-kept',
    actions: [...ON_CLUSTER, 'kubeconfig', 'node-logs'],
  },
  'aws-region': {
    schema: text(/^[a-z]{2,}(-[a-z]+)+-\d$/, 'must be an AWS region, such as eu-west-1').optional(),
    description:
      'AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets.',
    onChange: 'not-kept',
    actions: [...ON_CLUSTER, 'bake-image', 'kubeconfig', 'list', 'sweep', 'node-logs'],
  },
  config: {
    schema: z.string().optional(),
    description:
      'Settings as YAML: inline, or the path of a file. Keys are the names of the inputs. An input that differs from its default overrides the file.',
    onChange: 'not-kept',
    actions: [...PHASES, 'verify-ha', 'local'],
  },
  from: {
    schema: clusterName.optional(),
    description:
      'Name of a saved cluster. The new cluster is a copy of it, with its settings, applications and data, in a VPC of its own. All copies share their keys.',
    only: { machines: 'ec2' },
    onChange: NEW_CLUSTER,
    actions: [],
  },
  topology: {
    schema: choice('cloud', 'datacenter', 'edge').prefault('cloud'),
    description:
      'Where the cluster is. cloud: on EC2 instances behind a network load balancer. datacenter: on your own machines, behind two machines with nginx and keepalived. edge: on your own machines in different places, connected by Tailscale. It selects machines, balancer, mesh and network, which you can also set by themselves.',
    onChange: 'applied',
    actions: ['invite-machines', 'provision-nodes', ...SERVER_PHASES],
  },
  machines: {
    schema: choice('ec2', 'own').optional(),
    description:
      'ec2: the action creates EC2 instances. own: your own machines, which join with the command of the action invite-machines. Default: ec2 with topology: cloud, otherwise own.',
    onChange: 'applied',
    actions: ['invite-machines', 'provision-nodes'],
  },
  'small-machines': {
    schema: choice('refuse', 'warn').prefault('refuse'),
    description:
      'With machines: own, what happens if one has less than a server needs (4 cores, 8 GB of memory, a 50 GB disk) or an agent (2, 4, 20).',
    only: { machines: 'own' },
    onChange: 'applied',
    actions: ['provision-nodes'],
  },
  'machine-network': {
    schema: cidr.optional(),
    description:
      'With machines: own, the IPv4 range of the network between the nodes, for machines with several networks. Default: the network of each machine’s default route.',
    only: { machines: 'own' },
    onChange: NEW_CLUSTER,
    actions: ['provision-nodes'],
  },
  mesh: {
    schema: choice('none', 'tailscale').optional(),
    description:
      'none: your machines reach one another by their own addresses. tailscale: they join your tailnet first, and the cluster uses only its addresses. Default: tailscale with topology: edge, otherwise none.',
    onChange: NEW_CLUSTER,
    actions: ['invite-machines', 'provision-nodes'],
  },
  'tailscale-key': {
    schema: text(
      /^\/?[\w.-]+(\/[\w.-]+)*$/,
      'must be the name of a parameter in Parameter Store, such as /edge/tailscale-key. The key itself does not belong here',
    ).optional(),
    description:
      'With mesh: tailscale, the name of a parameter in Parameter Store with an auth key, which must be reusable and tagged. docs/own-machines.md says when it should be ephemeral. Only the machines read it. Machines that are in your tailnet already need none.',
    only: { mesh: 'tailscale' },
    onChange: 'applied',
    actions: ['invite-machines', 'provision-nodes'],
  },
  'tailscale-server': {
    schema: httpUrl.optional(),
    description:
      'With mesh: tailscale, the URL of your own control server, such as Headscale. Default: Tailscale’s.',
    only: { mesh: 'tailscale' },
    onChange: {
      advice: 'machines stay where they are logged in: it applies to machines that join from now on',
    },
    actions: ['provision-nodes'],
  },
  servers: {
    schema: servers.optional(),
    description:
      'Number of servers (control plane and etcd): 1, 3, 5 or 7. Default: 3, with topology: edge 1.',
    onChange: 'applied',
    actions: [
      'invite-machines',
      'provision-nodes',
      'bootstrap-first-server',
      'install-cilium',
      'scale',
      'local',
    ],
  },
  agents: {
    schema: count(0, 1000, 'agents').optional(),
    description:
      'Number of agents (worker nodes), 0 to 1000. More than 256 nodes need a larger cluster-cidr. Default: 3, with topology: edge 2.',
    onChange: 'applied',
    actions: ['invite-machines', 'provision-nodes', ...SERVER_PHASES, 'install-cilium', 'scale', 'local'],
  },
  'server-instance-type': {
    schema: instanceTypes.prefault('t3.large'),
    description:
      'EC2 instance types for servers, in order of preference: the next one is used if AWS has no capacity. They need at least 8 GiB of memory.',
    only: { machines: 'ec2' },
    onChange: { ...NEW_MACHINES, when: 'removed' },
    actions: ['provision-nodes', 'local'],
  },
  'agent-instance-type': {
    schema: instanceTypes.prefault('t3.large'),
    description:
      'EC2 instance types for agents, in order of preference. Their architecture may differ from that of the servers.',
    only: { machines: 'ec2' },
    onChange: { ...NEW_MACHINES, when: 'removed' },
    actions: ['provision-nodes', 'local'],
  },
  'agent-capacity-type': {
    schema: capacityType.prefault('on-demand'),
    description:
      'on-demand or spot. Falls back to on-demand if there is no spot capacity. Servers are always on-demand.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    actions: ['provision-nodes'],
  },
  'node-groups': {
    schema: nodeGroups.prefault(''),
    description:
      'Groups of agents with different settings, as a YAML list: name, count, instance-type, architecture, capacity-type, image, labels, taints, node-setup. Replaces agents. What a group leaves out comes from the other inputs.',
    only: { machines: 'ec2' },
    onChange: { ...NEW_MACHINES, when: 'edited' },
    actions: ['provision-nodes', 'join-agents', 'verify-ha', 'scale', 'local'],
  },
  'node-setup': {
    schema: setupScript.prefault(''),
    description:
      'A script, or the path of a file with one, that runs as root on each node before RKE2 first starts there. At most 16 KiB. Exit code 194 reboots the node and runs it again. It is no place for secrets, because Systems Manager keeps commands for 30 days. none removes it.',
    // It reaches existing machines on which RKE2 has not started. setUpNodes warns about the others.
    onChange: 'applied',
    actions: ['provision-nodes', 'scale', 'recover', 'local'],
  },
  'volume-size': {
    schema: count(20, 16_384, 'GiB').prefault('30'),
    description:
      'Size of each node’s root volume in GiB, at least that of the image. Data disks of an image keep their size. All volumes are gp3, encrypted, and deleted with the node.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    actions: ['provision-nodes', 'bake-image'],
  },
  image: {
    schema: checked(imageFault).prefault('ubuntu-24.04'),
    description:
      'Operating system: ubuntu-24.04, ubuntu-22.04, amazon-linux-2023, or the id (ami-…) of an image with the SSM agent.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    actions: ['provision-nodes', 'bake-image'],
  },
  'baked-image': {
    schema: flag.prefault('true'),
    description:
      'Whether new machines start from an image that bake-image has made for this RKE2 version, operating system and architecture, if there is one. Not used if image is the id of an image.',
    only: { machines: 'ec2' },
    onChange: 'applied',
    actions: ['provision-nodes'],
  },
} as const satisfies Record<string, Setting>
