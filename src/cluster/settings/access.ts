import { cidrFault } from '../values/cidr.ts'
import { checked, choice, duration, httpUrl, list, serverNameFault } from '../values/values.ts'
import { exposedPorts } from './exposed-ports.ts'
import { NEW_CLUSTER, RESTART, SERVER_PHASES, type Setting } from './setting.ts'

// Seconds.
const SHORTEST_TIMEOUT = 600

/** Stands for the caller's own address in `allowed-cidrs`. */
export const RUNNER = 'runner'

const clientRanges = list((item) => (item === RUNNER ? undefined : cidrFault(item)))

/** How clients reach the API and applications. */
export const accessSettings = {
  'api-access': {
    schema: choice('session', 'balancer', 'none').prefault('session'),
    description:
      'How the next steps of the job reach the Kubernetes API: session forwards a port through Systems Manager, so the API stays private; balancer uses the address of the load balancer; none writes no kubeconfig.',
    onChange: 'not-kept',
    actions: ['upgrade'],
  },
  balancer: {
    schema: choice('nlb', 'nginx', 'none').optional(),
    description:
      'nlb: a network load balancer in front of the servers. nginx: two of your own machines, of which one at a time has balancer-address. none: no load balancer and no cost for it; the kubeconfig then contains the address of one server. Default: nlb on EC2, nginx with topology: datacenter, otherwise none.',
    onChange: NEW_CLUSTER,
    actions: ['provision-nodes', 'local'],
  },
  'balancer-address': {
    schema: checked((value) =>
      value && cidrFault(`${value}/32`)
        ? `"${value}" is not an IPv4 address, such as 192.168.10.5`
        : undefined,
    ).prefault(''),
    description:
      'With balancer: nginx, the address of the API: a free IPv4 address in the network of the two machines.',
    only: { balancer: 'nginx' },
    onChange: 'applied',
    actions: ['provision-nodes'],
  },
  'balancer-timeout': {
    schema: duration
      .refine((seconds) => seconds >= SHORTEST_TIMEOUT, {
        error:
          'must be at least 10m: kubectl logs -f, kubectl exec and the watches of controllers may be silent for minutes, and would be cut',
      })
      .prefault('1h'),
    description: 'With balancer: nginx, after how long an idle connection is closed, at least 10m.',
    only: { balancer: 'nginx' },
    onChange: 'applied',
    actions: ['provision-nodes'],
  },
  'load-balancer': {
    schema: choice('internal', 'internet-facing').prefault('internal'),
    description: 'Whether the load balancer has private (internal) or public (internet-facing) addresses.',
    only: { machines: 'ec2' },
    onChange: NEW_CLUSTER,
    actions: ['provision-nodes'],
  },
  'allowed-cidrs': {
    schema: clientRanges.prefault(''),
    description:
      'CIDR ranges that may reach the load balancer on 6443 and 9345 (with balancer: none the servers on 6443), in addition to the VPC. runner stands for the public address of this job.',
    only: { machines: 'ec2' },
    onChange: {
      when: 'removed',
      advice:
        'new ranges are added; to remove old ones, revoke their rules in the security group of the load balancer',
    },
    actions: ['provision-nodes'],
  },
  expose: {
    schema: exposedPorts.prefault(''),
    description:
      'Ports that the load balancer also forwards to the agents, for applications: 80 and 443 reach RKE2’s ingress controller, others a NodePort or hostPort.',
    onChange: {
      when: 'removed',
      advice:
        'new ports are added; to close old ones, delete their listeners and target groups of the load balancer',
    },
    actions: ['provision-nodes', 'local'],
  },
  'expose-cidrs': {
    schema: clientRanges.prefault(''),
    description:
      'CIDR ranges that may reach the ports in expose, in addition to the VPC. Default: those of allowed-cidrs.',
    onChange: {
      when: 'removed',
      advice:
        'new ranges are added; to remove old ones, revoke their rules in the security group of the load balancer',
    },
    actions: ['provision-nodes'],
  },
  'address-url': {
    schema: httpUrl.prefault('https://checkip.amazonaws.com'),
    description:
      'URL that returns the caller’s public IPv4 address, for runner in allowed-cidrs and expose-cidrs.',
    only: { machines: 'ec2' },
    onChange: 'applied',
    actions: ['provision-nodes'],
  },
  'tls-san': {
    schema: list(serverNameFault).prefault(''),
    description:
      'More DNS names and addresses for the API server’s certificate. It always includes the load balancer.',
    onChange: RESTART,
    actions: [...SERVER_PHASES, 'upgrade', 'local'],
  },
} as const satisfies Record<string, Setting>
