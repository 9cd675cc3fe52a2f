import { parseArgs } from 'node:util'
import * as z from 'zod'
import { DEFAULT_MINOR } from '../../src/decisions/rke2/default-minor.ts'
import { UserError } from '../../src/runtime/errors.ts'
import { TOPOLOGIES } from './host/tools/ensure-tools.ts'
import { BUILT } from './host/tools/kubernetes/build-binaries.ts'
import { controlPlaneChoice } from './host/tools/kubernetes/control-plane-choice.ts'

export const HELP = `The local cloud: AWS's APIs on loopback, with real sandboxed machines behind them.

  node index.js start [--port N] [--speed N] [--region NAME] [--state DIR] [--ssm-agent DIR]
                      [--control-plane auto|light|upstream] [--kubernetes DIR] [--iam-policy FILE]
                      [--org-policy FILE]
                      [--rke2 [VERSION|CHANNEL|DIR|URL] [--channel-url URL] [--artifact-url URL]] [--stop-with-stdin]
                      [--fault NAME] [--faults FILE] [--fault-seed N] [--throttling off|aws] [--topology cloud|datacenter|edge]
                      [--account established|new] [--rke2-version VERSION] [--internet]
      Starts the cloud and prints one line of JSON when it is ready. SIGINT or SIGTERM stops it and deletes everything.
      --port             loopback port of the APIs, default: any free port
      --speed            divides AWS's waiting times by this factor, default 20
      --region           default eu-west-1
      --state            parent of the state directory, default $XDG_RUNTIME_DIR or /tmp
      --rke2             run a real RKE2, whose clusters run workloads, instead of the simulated one: the latest patch of
                         ${DEFAULT_MINOR}, or a version (v1.35.4+rke2r1) or channel (stable, v1.35), downloaded once, about 1.2 GB; a directory with
                         <version>/{rke2.linux-amd64.tar.gz, rke2-images-{core,cilium}.linux-amd64.tar.zst, sha256sum-amd64.txt};
                         or the URL of one release. Needs root, and 1.6 GiB of memory per server. With
                         rke2-images-cilium.linux-amd64.txt instead of Cilium's images, Cilium is simulated
      --channel-url      release channels for --rke2, default: RKE2's own
      --artifact-url     mirror from which --rke2 downloads <version>/<file>, default: RKE2's own releases
      --artifacts        like --rke2, but only for a directory or a URL
      --servers, --agents  size of the real cluster, to check the memory and disk it needs, and to share the free disk
                         space among its machines; default: a check for 1 server, a warning if 3 do not fit, and disks of 20 GiB
      --image-bytes      size of the container images that will be loaded into that cluster, for the check of the disk
      --preinstall       install a real RKE2 once for all machines, and keep the result for the next start. Needs zstd
      --temporary-cache  the cache is deleted after this run, so that result is not written out
      --internet         machines and pods reach the internet, and resolve its names, through this host, and this host reaches
                         the machines. Needs root
      --kubectl          with a real RKE2, download kubectl if none is on PATH
      --real-cluster     the advice for getting a real cluster, shown in the simulation's errors; default: start the local cloud with --rke2
      --ssm-agent        directory with the real SSM agent's programs, to run it in every machine instead of the simulated one
      --stop-with-stdin  stop at the end of standard input
      --shares-terminal  once the cloud runs, leave Ctrl-C and a closed terminal to the calling program
      --root-hint        the advice shown when root is needed and sudo can't ask for a password; default: this command with sudo
      --control-plane    upstream: unmodified kube-apiserver, kube-controller-manager and kube-scheduler, downloaded if missing;
                         light: the local cloud's own engine; auto (default): upstream if it is in the cache or on PATH
      --kubernetes       directory with these three programs
      --rke2-version     the version or channel whose programs are downloaded, default ${DEFAULT_MINOR}
      --iam-policy       IAM policy for the announced access key, such as policies/deploy.json; default: everything is allowed
      --org-policy       service control policy, which limits every caller; default: none
      --account          new: apply AWS's restrictions for new accounts on the free plan, on load balancers, most instance types,
                         and the first launches; default established
      --fault            fault to inject, NAME[=COUNT][@SEED], can be repeated: throttle:RunInstances=3
      --faults           YAML or JSON file with { faults: [...], seed: N, throttling: aws }
      --fault-seed       inject random faults into API calls, chosen by this seed; calls of machines are left alone. Each is logged
      --throttling       aws: throttle API calls at AWS's documented limits; default off
      --topology         datacenter: machines outside EC2 get nginx and keepalived too, downloaded once; edge: Tailscale, or a plain
                         tunnel if it was not built; default cloud
  node index.js set-up [--topology cloud|datacenter|edge]
      Installs and downloads the tools that start needs, then exits. For container images, and before tests.
  node index.js clean [--state DIR]
      Cleans up after local clouds that were killed.
  node index.js build-kubernetes [--version V] [--kubelet]
      Builds the upstream control plane from Go modules into the cache, default version ${BUILT}; --kubelet adds the kubelet.
  node index.js build-tailscale
      Builds Tailscale and its control server Headscale from Go modules into the cache, for --topology edge.`

const ACCOUNTS = ['established', 'new'] as const

const Flags = z.object({
  port: z.coerce.number().int().min(0).max(65_535).default(0),
  speed: z.coerce.number().min(1).max(100).default(20),
  region: z.string().default('eu-west-1'),
  state: z.string().optional(),
  artifacts: z.string().optional(),
  rke2: z.string().min(1, 'pass a version, a channel, a directory or a URL').optional(),
  'real-cluster': z.string().optional(),
  'root-hint': z.string().optional(),
  'shares-terminal': z.boolean().default(false),
  'channel-url': z.url('must be a URL').optional(),
  'artifact-url': z.url('must be a URL').optional(),
  servers: z.coerce.number().int().min(0).optional(),
  agents: z.coerce.number().int().min(0).default(0),
  'image-bytes': z.coerce.number().int().min(0).default(0),
  preinstall: z.boolean().default(false),
  'temporary-cache': z.boolean().default(false),
  internet: z.boolean().default(false),
  kubectl: z.boolean().default(false),
  'ssm-agent': z.string().optional(),
  'stop-with-stdin': z.boolean().default(false),
  'control-plane': controlPlaneChoice.default('auto'),
  kubernetes: z.string().optional(),
  'rke2-version': z.string().default(DEFAULT_MINOR),
  fault: z.array(z.string()).default([]),
  faults: z.string().optional(),
  'iam-policy': z.string().optional(),
  'org-policy': z.string().optional(),
  'fault-seed': z.string().optional(),
  throttling: z.string().optional(),
  account: z.enum(ACCOUNTS).default('established'),
  topology: z.enum(TOPOLOGIES).default('cloud'),
  kubelet: z.boolean().default(false),
  version: z
    .string()
    .regex(/^v\d+\.\d+\.\d+$/, 'must be a version such as v1.35.4')
    .default(BUILT),
})

export type Flags = z.output<typeof Flags>

const isBare = (next: string | undefined) => next === undefined || next.startsWith('--')

/** @throws UserError naming the invalid flag */
export function readFlags(args: string[]): Flags {
  const text = { type: 'string' } as const
  try {
    const { values } = parseArgs({
      args: args.map((arg, at) =>
        arg === '--rke2' && isBare(args[at + 1]) ? `--rke2=${DEFAULT_MINOR}` : arg,
      ),
      options: {
        port: text,
        speed: text,
        region: text,
        state: text,
        artifacts: text,
        servers: text,
        agents: text,
        kubernetes: text,
        'rke2-version': text,
        version: text,
        'ssm-agent': text,
        'control-plane': text,
        rke2: text,
        'real-cluster': text,
        'root-hint': text,
        'shares-terminal': { type: 'boolean' },
        'channel-url': text,
        'artifact-url': text,
        'iam-policy': text,
        'org-policy': text,
        faults: text,
        'fault-seed': text,
        throttling: text,
        topology: text,
        account: text,
        fault: { type: 'string', multiple: true },
        'stop-with-stdin': { type: 'boolean' },
        kubelet: { type: 'boolean' },
        'image-bytes': text,
        preinstall: { type: 'boolean' },
        'temporary-cache': { type: 'boolean' },
        internet: { type: 'boolean' },
        kubectl: { type: 'boolean' },
      },
    })
    return Flags.parse(values)
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : (error as Error).message
    throw new UserError(`${reason}\n\n${HELP}`)
  }
}
