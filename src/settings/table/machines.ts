import * as z from 'zod'
import { serversFault } from '../../decisions/state/quorum.ts'
import {
  checked,
  choice,
  cidr,
  count,
  flag,
  httpUrl,
  instanceTypes,
  text,
} from '../../decisions/values/values.ts'
import { agentsIn, capacityType, editsMachines, nodeGroups } from '../values/agent-groups.ts'
import { clusterName } from '../values/cluster-name.ts'
import { imageFault } from '../values/machine-image.ts'
import { setupScript } from '../values/node-setup.ts'
import {
  ALWAYS,
  IF_FEWER_MACHINES,
  NEW_CLUSTER,
  NEW_MACHINES,
  NO_WAY_BACK,
  OF_THE_ORIGIN,
  OF_THE_SITE,
  PHASES,
  removesItems,
  SERVER_PHASES,
  type Setting,
  UNLESS_ISOLATED,
} from './setting.ts'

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
      'Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.',
    onChange: 'not-kept',
    inCopy: 'free',
    actions: ['on-cluster', 'kubeconfig', 'node-logs'],
  },
  'cluster-owner': {
    schema: text(/^[\w.-]+(\/[\w.-]+)+$/, 'must be a repository, such as acme/shop', 256).optional(),
    description:
      'Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.',
    onChange: 'not-kept',
    inCopy: 'free',
    actions: ['on-cluster', 'kubeconfig', 'node-logs'],
    valueName: 'OWNER/NAME',
  },
  'aws-region': {
    schema: text(/^[a-z]{2,}(-[a-z]+)+-\d$/, 'must be an AWS region, such as eu-west-1').optional(),
    description: 'AWS region. Default: AWS_REGION.',
    onChange: 'not-kept',
    inCopy: 'free',
    actions: ['on-cluster', 'bake-image', 'kubeconfig', 'list', 'sweep', 'node-logs'],
    shortHelp: 9,
  },
  config: {
    schema: z.string().optional(),
    description: 'Settings as YAML or a file path, with input names as keys. Inputs override these settings.',
    onChange: 'not-kept',
    inCopy: 'same',
    actions: [...PHASES, 'verify-ha', 'local'],
  },
  from: {
    schema: clusterName.optional(),
    description:
      'Name of a saved cluster to copy into a new VPC, with its settings, applications and data. All copies share the original’s certificate authorities, token and Secrets.',
    only: { machines: 'ec2' },
    onChange: NEW_CLUSTER,
    ifOmitted: 'stays',
    inRestore: OF_THE_ORIGIN,
    inCopy: 'same',
    actions: [],
    valueName: 'SAVED-CLUSTER',
  },
  topology: {
    schema: choice('cloud', 'datacenter', 'edge').prefault('cloud'),
    description:
      'Preset for `machines`, `balancer`, `mesh` and `network`. `cloud`: EC2 behind a network load balancer. `datacenter`: your own machines behind nginx. `edge`: your own machines, connected by Tailscale.',
    onChange: 'applied',
    unset: 'its-default',
    ifOmitted: NO_WAY_BACK,
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['invite-machines', 'provision-nodes', ...SERVER_PHASES],
  },
  machines: {
    schema: choice('ec2', 'own').optional(),
    description:
      '`ec2` launches instances. `own` uses machines that you register with invite-machines. Default: `ec2` with `topology: cloud`, otherwise `own`.',
    onChange: 'applied',
    unset: 'its-default',
    ifOmitted: NO_WAY_BACK,
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['invite-machines', 'provision-nodes'],
  },
  'small-machines': {
    schema: choice('refuse', 'warn').prefault('refuse'),
    description:
      'Whether to `refuse` or `warn` if your own machine is too small. Servers need 4 cores, 8 GB of memory and 50 GB of disk; agents need 2, 4 and 20.',
    only: { machines: 'own' },
    onChange: 'applied',
    unset: 'its-default',
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['provision-nodes'],
  },
  'machine-network': {
    schema: cidr.optional(),
    description:
      'IPv4 range for traffic between your own machines. With Tailscale, nodes use their tailnet addresses instead. Default: the network of each machine’s default route.',
    only: { machines: 'own' },
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['provision-nodes'],
    valueName: 'CIDR',
  },
  mesh: {
    schema: choice('none', 'tailscale').optional(),
    description:
      'How your own machines connect: directly (`none`) or through `tailscale`. Default: `none`, or `tailscale` with `topology: edge`.',
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['invite-machines', 'provision-nodes'],
  },
  'tailscale-key': {
    schema: text(
      // The name goes into the nodes' IAM policy, and a key of Tailscale or Headscale has the form of a name.
      /^(?![th]skey-)\/?[\w.-]+(\/[\w.-]+)*$/,
      'must be the name of a parameter in Parameter Store, such as /edge/tailscale-key, not the key itself',
      1011,
    ).optional(),
    description:
      'Name of the SSM parameter with a reusable, tagged Tailscale auth key. Not needed for machines already in your tailnet. See docs/own-machines.md.',
    only: { mesh: 'tailscale' },
    onChange: 'applied',
    unset: 'none',
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['invite-machines', 'provision-nodes'],
    valueName: 'PARAMETER',
  },
  'tailscale-server': {
    schema: httpUrl.optional(),
    description: 'URL of your own Tailscale control server, such as Headscale.',
    only: { mesh: 'tailscale' },
    isFreeText: true,
    onChange: {
      advice: 'existing machines stay logged in where they are. The change only applies to new machines',
    },
    unset: 'none',
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['provision-nodes'],
    valueName: 'URL',
  },
  servers: {
    schema: servers.optional(),
    description:
      'Number of servers (control plane and etcd): 1, 3, 5 or 7. Default: 3, or 1 with `topology: edge`.',
    onChange: 'applied',
    unset: 'its-default',
    ifOmitted: IF_FEWER_MACHINES,
    inRestore: ALWAYS,
    inCopy: 'same',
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
    description: 'Number of agents (workers), 0 to 1000. Default: 3, or 2 with `topology: edge`.',
    onChange: 'applied',
    unset: 'its-default',
    ifOmitted: IF_FEWER_MACHINES,
    inRestore: UNLESS_ISOLATED,
    inCopy: 'same',
    actions: ['invite-machines', 'provision-nodes', ...SERVER_PHASES, 'install-cilium', 'scale', 'local'],
  },
  'server-instance-type': {
    schema: instanceTypes.prefault('t3.large'),
    description: 'Instance types for servers, in order of preference. Servers need 8 GiB of memory.',
    only: { machines: 'ec2' },
    onChange: { ...NEW_MACHINES, when: removesItems },
    unset: 'its-default',
    inRestore: ALWAYS,
    inCopy: 'free',
    actions: ['provision-nodes', 'local'],
  },
  'agent-instance-type': {
    schema: instanceTypes.prefault('t3.large'),
    description:
      'Instance types for agents, in order of preference. The architecture may differ from the servers’.',
    only: { machines: 'ec2' },
    onChange: { ...NEW_MACHINES, when: removesItems },
    unset: 'its-default',
    inRestore: UNLESS_ISOLATED,
    inCopy: 'free',
    actions: ['provision-nodes', 'local'],
  },
  'agent-capacity-type': {
    schema: capacityType.prefault('on-demand'),
    description: '`on-demand`, or `spot` with on-demand as the fallback. Servers are always on-demand.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    unset: 'its-default',
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['provision-nodes'],
  },
  'node-groups': {
    schema: nodeGroups.prefault(''),
    description:
      'Groups of agents with different settings, as a YAML list. It lists all agents, and can’t be combined with `agents`. A group has `name` and `count`, and optionally `instance-type`, `architecture`, `capacity-type`, `image`, `labels`, `taints` and `node-setup`.',
    only: { machines: 'ec2' },
    onChange: { ...NEW_MACHINES, when: editsMachines },
    unset: 'none',
    ifOmitted: (groups, _, settings) =>
      IF_FEWER_MACHINES(agentsIn(groups as { count: number }[]), settings['agents'], settings),
    inRestore: UNLESS_ISOLATED,
    inCopy: 'same',
    actions: ['provision-nodes', 'join-agents', 'verify-ha', 'scale', 'local'],
    valueName: 'YAML',
  },
  'node-setup': {
    schema: setupScript.prefault(''),
    description:
      'Script or script file to run as root on each node before RKE2 first starts. At most 16 KiB; `none` removes an earlier script.',
    isFreeText: true,
    // A new script reaches existing machines on which RKE2 has not started. `up` replaces the others, if they are in EC2.
    onChange: 'applied',
    unset: 'none',
    inRestore: ALWAYS,
    inCopy: 'same',
    actions: ['provision-nodes', 'scale', 'recover', 'local'],
    valueName: 'FILE|SCRIPT',
    shortHelp: 5,
    steps: ['provision-nodes', ...SERVER_PHASES, 'join-agents'],
  },
  'volume-size': {
    schema: count(20, 16_384, 'GiB').prefault('30'),
    description:
      'Root volume size in GiB, at least the image’s size. Volumes are gp3, encrypted, and deleted with the node.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    unset: 'its-default',
    inRestore: ALWAYS,
    inCopy: 'same',
    actions: ['provision-nodes', 'bake-image'],
    valueName: 'GIB',
  },
  image: {
    schema: checked(imageFault).prefault('ubuntu-24.04'),
    description:
      'Operating system: `ubuntu-24.04`, `ubuntu-22.04`, `amazon-linux-2023`, or the id of an AMI with the SSM agent.',
    only: { machines: 'ec2' },
    onChange: NEW_MACHINES,
    unset: 'its-default',
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['provision-nodes', 'bake-image'],
  },
  'baked-image': {
    schema: flag.prefault('true'),
    description:
      'Use an AMI from bake-image, if one matches `image`, the architecture and the RKE2 version. Ignored if `image` is an AMI id.',
    only: { machines: 'ec2' },
    // It only says where new machines get RKE2 from.
    onChange: 'applied',
    unset: 'its-default',
    inRestore: OF_THE_SITE,
    inCopy: 'free',
    actions: ['provision-nodes'],
  },
} as const satisfies Record<string, Setting>
