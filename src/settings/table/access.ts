import { cidrFault } from '../../decisions/values/cidr.ts'
import { checked, choice, duration, httpUrl, list, serverNameFault } from '../../decisions/values/values.ts'
import { exposedPorts } from '../values/exposed-ports.ts'
import { NEW_CLUSTER, OF_THE_CLIENTS, RESTART, SERVER_PHASES, type Setting } from './setting.ts'

// In seconds.
const SHORTEST_TIMEOUT = 600

/** Stands for the caller's own address in `allowed-cidrs`. */
export const RUNNER = 'runner'

/** Stands for the ranges of that setting in `expose-cidrs`. */
export const ALLOWED = 'allowed-cidrs'

const clientRanges = (...words: string[]) =>
  list((item) => (words.includes(item) ? undefined : cidrFault(item)))

function opensPorts(
  ranges: unknown,
  _: unknown,
  settings: Readonly<Record<string, unknown>>,
): string | false {
  const [before, allowed, ports] = [[ranges].flat(), [settings[ALLOWED]].flat(), [settings['expose']].flat()]
  const isWider = !before.includes(ALLOWED) && allowed.some((range) => !before.includes(range))
  return ports.length > 0 && isWider && 'its default would open the exposed ports to allowed-cidrs'
}

/** How clients reach the API and applications. */
export const accessSettings = {
  'api-access': {
    schema: choice('session', 'balancer', 'none').prefault('session'),
    description:
      'How kubectl reaches the API. `session`: through a Systems Manager tunnel. `balancer`: through the load balancer. `none`: no kubeconfig is written.',
    onChange: 'not-kept',
    inCopy: 'free',
    actions: ['upgrade'],
    steps: ['install-cilium'],
  },
  balancer: {
    schema: choice('nlb', 'nginx', 'none').optional(),
    description:
      'Load balancer for the API. `nlb`: AWS’s network load balancer. `nginx`: two of your own machines. `none`: clients use one server. Default: `nlb` on EC2, `nginx` with `topology: datacenter`, otherwise `none`.',
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_CLIENTS,
    inCopy: 'free',
    actions: ['provision-nodes', 'local'],
  },
  'balancer-address': {
    schema: checked((value) =>
      value && cidrFault(`${value}/32`)
        ? `"${value}" is not an IPv4 address, such as 192.168.10.5`
        : undefined,
    ).prefault(''),
    description: 'The API’s address: a free IPv4 address in the network of the two nginx machines.',
    only: { balancer: 'nginx' },
    onChange: 'applied',
    unset: 'none',
    inRestore: OF_THE_CLIENTS,
    inCopy: 'same',
    actions: ['provision-nodes'],
  },
  'balancer-timeout': {
    schema: duration
      .refine((seconds) => seconds >= SHORTEST_TIMEOUT, {
        error:
          'must be at least 10m, because kubectl logs -f, kubectl exec and controller watches can be idle for minutes',
      })
      .prefault('1h'),
    description: 'Idle timeout of the nginx balancer, at least 10m.',
    only: { balancer: 'nginx' },
    onChange: 'applied',
    unset: 'its-default',
    inRestore: OF_THE_CLIENTS,
    inCopy: 'same',
    actions: ['provision-nodes'],
  },
  'load-balancer': {
    schema: choice('internal', 'internet-facing').prefault('internal'),
    description: 'Whether the load balancer is `internal` or `internet-facing`.',
    only: { machines: 'ec2' },
    onChange: NEW_CLUSTER,
    inRestore: OF_THE_CLIENTS,
    inCopy: 'public',
    actions: ['provision-nodes'],
  },
  'allowed-cidrs': {
    schema: clientRanges(RUNNER).prefault(''),
    description:
      'CIDR ranges outside the VPC that may reach the load balancer on ports 6443 and 9345. Without a load balancer, they may reach the servers on 6443. `runner` means this machine’s public address, until the job ends.',
    only: { machines: 'ec2' },
    onChange: 'applied',
    unset: 'none',
    inRestore: OF_THE_CLIENTS,
    inCopy: 'public',
    actions: ['provision-nodes'],
  },
  expose: {
    schema: exposedPorts.prefault(''),
    description:
      'TCP ports that the load balancer forwards to your applications. 80 and 443 go to the ingress controller, others to a hostPort or NodePort.',
    onChange: 'applied',
    unset: 'none',
    inRestore: OF_THE_CLIENTS,
    inCopy: 'free',
    actions: ['provision-nodes', 'local'],
    valueName: 'PORTS',
  },
  'expose-cidrs': {
    schema: clientRanges(RUNNER, ALLOWED).prefault(ALLOWED),
    description:
      'CIDR ranges outside the VPC that may reach the exposed ports, or `none`. The word `allowed-cidrs` stands for the ranges of that input.',
    onChange: 'applied',
    unset: 'its-default',
    ifOmitted: opensPorts,
    stored: { spellsOutNone: true },
    inRestore: OF_THE_CLIENTS,
    inCopy: 'public',
    actions: ['provision-nodes'],
  },
  'address-url': {
    schema: httpUrl.prefault('https://checkip.amazonaws.com'),
    description: 'URL that returns this machine’s public IPv4 address, for `runner` in `allowed-cidrs`.',
    only: { machines: 'ec2' },
    isFreeText: true,
    onChange: 'applied',
    unset: 'its-default',
    inRestore: OF_THE_CLIENTS,
    inCopy: 'same',
    actions: ['provision-nodes'],
  },
  'tls-san': {
    schema: list(serverNameFault).prefault(''),
    description: 'Extra names and addresses for the API’s certificate.',
    onChange: RESTART,
    unset: 'none',
    inRestore: OF_THE_CLIENTS,
    inCopy: 'same',
    actions: [...SERVER_PHASES, 'upgrade', 'local'],
    valueName: 'HOSTS',
  },
} as const satisfies Record<string, Setting>
