import { advice } from '../../runtime/advice.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { OTHER_ADDRESS } from './machine-advice.ts'

export interface Cause {
  readonly cause: string
  readonly change: string
  /** The log line, starting at the match, if the cause refers to it. */
  readonly message?: string
  /** As in `KnownMessage`. */
  readonly isFinal?: true
}

interface KnownMessage {
  readonly cause: string
  /** A function if it names a step, whose words depend on the entry point. */
  readonly change: string | (() => string) | Parameters<typeof advice>[0]
  readonly pattern: RegExp
  /** The cause refers to the line of the log, so the user must see that line. */
  readonly quotesLog?: true
  /** RKE2 retries for ever, and never succeeds. */
  readonly isFinal?: true
}

// Error messages of RKE2, etcd, the kubelet and systemd, as seen in their real logs. The first match wins, so a root cause comes
// before the errors that follow from it.
export const KNOWN_MESSAGES: readonly KnownMessage[] = [
  {
    pattern: /still running after SIGKILL: /,
    cause: 'a process of RKE2 can’t be killed',
    change: () =>
      `restart the machine, and run ${thisStep()} again. Such a process is frozen, waits for a disk or a network mount, or is protected by AppArmor or SELinux`,
  },
  {
    // curl only says that it could not write.
    pattern: /no space left on device|disk quota exceeded|curl: \(23\)/i,
    cause: 'the disk is full',
    isFinal: true,
    change: {
      aws: 'increase volume-size, or free space below /var/lib/rancher',
      own: 'free space below /var/lib/rancher, or enlarge that disk',
      local: 'free disk space on the runner before the cluster starts, or use fewer nodes',
    },
  },
  {
    pattern: /nodes need Python 3\.6 or later|python3: command not found/,
    cause: 'the machine has no python3, or a version before 3.6',
    change: {
      aws: 'install Python 3.6 or later as python3 on the machine, or in its image',
      local: 'install Python 3.6 or later as python3 on the runner',
    },
  },
  {
    // k3s corrected its grammar in v1.33.11, v1.34.7 and v1.35.4.
    pattern:
      /RKE2 has data for the address|RKE2 has data on this machine, but|this server is (a )?not a member of the etcd cluster/,
    ...OTHER_ADDRESS,
  },
  {
    pattern: /keys are not in the profile/,
    cause:
      'the SSM agent doesn’t share its keys (ShareCreds is false), or another program has changed that file',
    change:
      'set Profile.ShareCreds to true in /etc/amazon/ssm/amazon-ssm-agent.json, and restart the agent. If other programs write that profile, give the agent its own with Profile.ShareProfile',
  },
  {
    pattern: /(Get|Put)Parameter \S+: ThrottlingException/,
    cause:
      'Parameter Store kept throttling the node. All programs in this account and region share its limits',
    change: () =>
      `run ${thisStep()} again. If other programs use Parameter Store heavily, turn on higher throughput in its settings, for which AWS charges`,
  },
  {
    pattern: /cannot read the Tailscale key in the parameter/,
    cause: 'the parameter with the Tailscale key does not exist, or the machines may not read it',
    change:
      'store the key there, and run invite-machines with the same tailscale-key, which allows the machines to read it',
  },
  {
    pattern: /in no tailnet yet, and there is no tailscale-key/,
    cause: 'the machine is not in a tailnet and was not given an auth key',
    change:
      'store an auth key in Parameter Store, run invite-machines with the parameter’s name as tailscale-key, and then run again with the same tailscale-key',
  },
  {
    pattern: /authkey already used/,
    cause: 'the Tailscale key is single-use and has already been used',
    change: 'create a reusable key, and store it in the parameter that tailscale-key names',
  },
  {
    pattern: /authkey expired/,
    cause: 'the Tailscale key has expired',
    change: 'create a new key, and store it in the parameter that tailscale-key names',
  },
  {
    pattern: /the Tailscale key in the parameter \S+ has no tag/,
    cause: 'the Tailscale key has no tag, so the machine’s login would expire and take it out of the cluster',
    change:
      'create the key with a tag, such as tag:rke2, and store it in the parameter that tailscale-key names',
  },
  {
    pattern: /requested tags .* (are|is) (invalid|not permitted)/,
    cause: 'the tailnet does not allow the tag of the Tailscale key',
    change: 'add the tag to tagOwners in the access rules of your tailnet, or use another one',
  },
  {
    pattern: /the Tailscale control server \S+ does not answer/,
    cause: 'this machine can’t reach the Tailscale control server',
    change:
      'check tailscale-server and its certificate, and let the machine reach it by HTTPS. A server inside this cluster can’t work, because the cluster needs the server in order to start',
  },
  {
    pattern: /invalid pre auth key|invalid key: /,
    cause: 'the control server does not recognize the Tailscale key',
    change: 'check that the parameter in tailscale-key has an auth key of this tailnet, and nothing else',
  },
  {
    pattern: /the kernel \S+ has no WireGuard/,
    cause: 'Cilium should encrypt pod traffic with WireGuard, which this kernel does not support',
    change: {
      aws: 'set wireguard: false, or use an image whose kernel has the wireguard module',
      own: 'set wireguard: false, or install a kernel that has the wireguard module',
      local: 'set wireguard: false, because the nodes share the runner’s kernel',
    },
  },
  {
    pattern: /config\.yaml\.d\/\S+ sets /,
    cause: 'a configuration file in the image overrides settings that this cluster needs',
    change:
      'remove these keys from that file, because RKE2 reads config.yaml.d after config.yaml and the last value wins',
  },
  {
    // Since v1.37.1, k3s trusts only a CA with the token's hash, so it fails before it compares the hashes (pkg/clientaccess/token.go).
    pattern:
      /token CA hash does not match the Cluster CA certificate hash|CA cert validation failed: .*certificate signed by unknown authority/,
    cause:
      'the token belongs to another cluster, the first server was replaced, or another cluster answers at its address',
    isFinal: true,
    change: () =>
      `run ${thisStep()} again, which writes the token of this cluster; on a machine of your own, also check that it was not a node of another cluster`,
  },
  {
    pattern: /bootstrap data already found and encrypted with different token/,
    cause: 'the token changed, but the data on disk is encrypted with the old one',
    isFinal: true,
    change: {
      aws: 'restore the old value of the token parameter: aws ssm get-parameter-history --with-decryption shows it',
      local: 'undo the change to the token, or create the cluster again',
    },
  },
  {
    pattern:
      /server-bootstrap.*(401|403)|failed to bootstrap cluster data: not authorized|server is not ready: .*not authorized/s,
    cause: 'the token is wrong',
    isFinal: true,
    change: {
      aws: 'restore the value that the token parameter had when the first server started: aws ssm get-parameter-history --with-decryption shows it',
      local: 'undo the change to the token, or create the cluster again',
    },
  },
  {
    pattern: /cred\/passwd newer than datastore/,
    cause: 'the server was once started with an agent token that differs from the cluster’s',
    change:
      'copy agent-token from /etc/rancher/rke2/config.yaml of a working server, or remove the key if that server has none. Then delete /var/lib/rancher/rke2/server/cred/passwd and restart rke2-server',
  },
  {
    pattern: /token is required to join a cluster|--token is required/,
    cause: 'the node has no token',
    change: {
      aws: 'check that the instance profile may read the token parameter of this cluster',
      own: 'check that the machine’s IAM role may read the token parameter of this cluster',
      local: 'see the local cloud’s log, which the post step prints',
    },
  },
  {
    pattern: /--server is required/,
    cause: 'the configuration does not say which server to join',
    change: () => `check server: in /etc/rancher/rke2/config.yaml, or run ${thisStep()} again`,
  },
  {
    pattern: /failed to get CA certs: Unauthorized/,
    cause: 'the node joins through port 6443 instead of 9345',
    isFinal: true,
    change: () => `correct server: in /etc/rancher/rke2/config.yaml, or run ${thisStep()} again`,
  },
  {
    pattern: /x509: certificate is (not )?valid for/,
    cause: 'the server’s certificate is not valid for the name that the client uses',
    isFinal: true,
    change: 'add the name to tls-san',
  },
  {
    pattern: /critical configuration (value )?mismatch/,
    cause: 'this server has a different value for a setting that must be the same on all servers',
    change:
      'use the same cluster-cidr, service-cidr, rke2-config and config for every action of this cluster',
  },
  {
    pattern: /Node password rejected, duplicate hostname|duplicate node name found/,
    cause:
      'this node name was previously registered by another machine, or by this one before it lost /etc/rancher/node',
    isFinal: true,
    change: () =>
      `if that machine still runs, give one of the two another name; if it no longer exists, run ${thisStep()} again, which removes its Node`,
  },
  {
    pattern: /unknown 'kubernetes\.io' or 'k8s\.io' labels/,
    cause: 'the kubelet rejects a label in a kubernetes.io domain',
    change: 'use labels in your own domain; role labels are set from a server after the node has joined',
  },
  {
    pattern: /configured to not run on a host using cgroup v1/,
    cause: 'the machine uses cgroup v1, which the kubelet rejects since Kubernetes 1.35',
    change: {
      aws: 'use a newer image, or restart the machine with systemd.unified_cgroup_hierarchy=1 on the kernel’s command line',
      own: 'restart the machine with systemd.unified_cgroup_hierarchy=1 on the kernel’s command line, or use a newer system',
      local: 'use a runner with cgroup v2',
    },
  },
  {
    pattern: /unknown flag: --|unrecognized feature gate|invalid argument ".*" for "--/,
    cause: 'a Kubernetes component does not recognize the argument named in the message',
    quotesLog: true,
    change: () =>
      `correct it in rke2-config (kubelet-arg, kube-apiserver-arg and so on), and run ${thisStep()} again`,
  },
  {
    pattern: /exec \/var\/lib\/\S+( failed)?: permission denied/,
    cause: 'programs can’t run from /var/lib/rancher, probably because it is mounted with noexec',
    change: 'mount it with exec (/etc/fstab)',
  },
  {
    pattern: /Kubelet exited: /,
    cause: 'the kubelet exits soon after it starts',
    change: 'look for the cause in /var/lib/rancher/rke2/agent/logs/kubelet.log on the node',
  },
  {
    pattern: /the member has been permanently removed from the cluster/,
    cause: 'this server was removed from etcd and still has its old data',
    isFinal: true,
    change: () =>
      `if the other servers have a quorum, run ${step('join-servers')}, which lets it join again. Keep this machine until they have, because its data may be needed`,
  },
  {
    pattern: /etcdserver: unhealthy cluster/,
    cause: 'etcd accepts no new member while another one is down, or port 2380 is closed between servers',
    change: () =>
      `start that server again, and open TCP 2379 and 2380 between the servers; if its machine no longer exists, run ${step('join-servers')} again, which removes the member`,
  },
  {
    pattern: /too many learner members in cluster/,
    cause: 'another server is joining, and etcd accepts only one at a time',
    change: 'increase timeout, or use join: serial',
  },
  {
    pattern: /invalid kernel parameter value|missing required: user: unknown user etcd/,
    cause: 'the machine is not prepared for the CIS profile',
    change: 'set profile in rke2-config, not in a file of the image: then rke2-action prepares the machine',
  },
  {
    pattern: /invalid value provided for --profile flag/,
    cause: 'this RKE2 version does not support the profile',
    change: 'use profile: cis; names such as cis-1.23 are for older releases',
  },
  {
    pattern: /can't set node-external-ip while using cloud provider/,
    cause: 'node-external-ip can’t be combined with a cloud provider',
    change: 'remove one of them',
  },
  {
    // RKE2 doesn't name the file. An error in config.yaml would have ended it before.
    pattern: /Waiting to retrieve agent configuration; server is not ready: yaml: /,
    cause: 'registries.yaml on the node is not valid YAML',
    isFinal: true,
    change: 'correct /etc/rancher/rke2/registries.yaml there',
  },
  {
    pattern: /FAILED: failed to parse \S+: .*yaml: /,
    cause: 'the values of a chart are not valid YAML',
    change: 'correct valuesContent in its HelmChartConfig',
  },
  {
    pattern: /yaml: line \d+/,
    cause: 'the configuration file on the node is not valid YAML',
    change: () => `check the files in config.yaml.d there; to rewrite config.yaml, run ${step('cluster')}`,
  },
  {
    pattern: /don't meet the specifications of the schema|execution error at \(rke2-cilium\//,
    cause: 'the Cilium chart rejects the value named in the message',
    quotesLog: true,
    change: () =>
      `correct cilium-values, also in the cluster’s config file, and run ${step('install-cilium')}`,
  },
  {
    pattern: /Still waiting for Cilium Operator to register (the following )?CRDs/,
    cause: 'the Cilium operator can’t be scheduled, usually because every server is tainted',
    change: 'remove operator.tolerations from cilium-values',
  },
  {
    pattern: /WireGuard not supported by the Linux kernel/,
    cause: 'the kernel does not support WireGuard',
    change: {
      aws: 'set wireguard: false, or use an image whose kernel supports it',
      own: 'set wireguard: false, or install a kernel that supports it',
      local: 'set wireguard: false, because the nodes share the runner’s kernel',
    },
  },
  {
    // Fixed in Cilium 1.18.14, 1.19.8 and 1.20.2. The failure is awaited rather than predicted, as distributions patch their kernels.
    pattern: /detect support for FnSetRetval/,
    cause: 'this release of Cilium does not run on Linux 7.2 or later',
    change:
      'set rke2-version to at least v1.34.12, v1.35.9, v1.36.5 or v1.37.1, or use machines with Linux 7.1 or earlier',
  },
  {
    pattern: /Out of memory: Killed process/,
    cause: 'the machine has too little memory',
    change: {
      aws: 'choose a larger instance type, or set memory limits for the pods on it',
      own: 'give the machine more memory, or set memory limits for the pods on it',
      local: 'use fewer nodes or a larger runner, or set memory limits for the pods',
    },
  },
  {
    pattern: /Kernel panic - not syncing/,
    cause: 'the kernel of the machine has crashed',
    change: {
      aws: 'read its console.log, and try another image',
      own: 'read the machine’s console or journalctl -k -b -1, and try another kernel',
      local: 'see the kernel’s log, which the post step prints',
    },
  },
  {
    pattern: /failed to wait for API server to become ready/i,
    cause: 'the API server or etcd on this node fails to start',
    change: () =>
      `read the logs of its pods: run ${step('node-logs')}. The usual reason is too little memory${advice({ aws: ': servers need 8 GiB', local: ' on the runner' })}`,
  },
  {
    pattern: /"reason":"RAFT NO LEADER"/,
    cause: 'etcd has lost its quorum: at least half of the servers are down or unreachable',
    change:
      'start the servers that are down, or open TCP 2379 and 2380 between them, and etcd recovers by itself',
  },
  {
    pattern: /waiting for termination of old pod sandbox/,
    cause: 'after a power loss RKE2 cleans up old containers for up to 2 minutes',
    change: 'increase timeout',
  },
  {
    pattern: /too many open files/,
    cause: 'the machine’s inotify limits are too low',
    change: {
      aws: 'raise fs.inotify.max_user_instances to 1024 in the image',
      own: 'raise fs.inotify.max_user_instances to 1024 on the machine, in /etc/sysctl.d',
      local: 'raise fs.inotify.max_user_instances to 1024 on the runner',
    },
  },
  {
    pattern: /sha256 of .* is/,
    cause: 'a downloaded file does not match its checksum',
    change: 'check the mirror behind artifact-url. The usual reason is a truncated copy',
  },
  {
    pattern: /cannot download .* returned error: (429|500|502|503|504)/,
    cause: 'the server with RKE2’s files is unavailable, or limits requests',
    change: 'try again later, or set artifact-url to your own mirror',
  },
  {
    pattern: /cannot download/,
    cause: 'the node can’t download RKE2',
    change: {
      aws: 'check that rke2-version exists at artifact-url, and that the node can reach it: its route (in EC2, a NAT gateway), proxy, DNS, /etc/hosts and trusted certificates. The error of curl shows which one fails',
      own: 'check that rke2-version exists at artifact-url, and that the node can reach it: its route, proxy, DNS, /etc/hosts and trusted certificates. The error of curl shows which one fails',
      local: 'see the local cloud’s log, which the post step prints',
    },
  },
  {
    pattern: /Error: rke2-(agent|server) is running/,
    cause: 'the machine already has the other role',
    change: 'use another machine for this role',
  },
  // This entry is last, because a node can work without that manifest.
  {
    pattern: /Failed to process config: failed to process /,
    cause: 'RKE2 can’t apply a manifest. The message names the manifest and the reason',
    quotesLog: true,
    change:
      'correct it in /var/lib/rancher/rke2/server/manifests on the first server, and in the input manifests',
  },
]

/** Drops the journal lines before RKE2's last successful start: a server that waits for its turn to join logs errors too. */
function sinceStart(log: string): string {
  const started = [...log.matchAll(/rke2 (agent )?is up and running/g)].at(-1)?.index ?? 0
  const section = log.lastIndexOf('\n== ', started) + 1
  const others = log
    .slice(section, started)
    .split('\n')
    .filter((line) => !/msg="|rke2\[\d+\]: /.test(line))
  return [log.slice(0, section), ...others, log.slice(started)].join('\n')
}

export function changeOf({ change }: KnownMessage): string {
  if (typeof change === 'string') return change
  return typeof change === 'function' ? change() : advice(change)
}

/** The root cause of a failure, if the node's log has a known message. */
export function findCause(log: string): Cause | undefined {
  const current = sinceStart(log)
  const known = KNOWN_MESSAGES.find(({ pattern }) => pattern.test(current))
  if (!known) return undefined
  const { cause, pattern, quotesLog, isFinal } = known
  const change = changeOf(known)
  if (!quotesLog) return { cause, change, ...(isFinal && { isFinal }) }
  const at = current.search(pattern)
  return { cause, change, message: current.slice(at, at + 300).split('\n', 1)[0] ?? '' }
}
