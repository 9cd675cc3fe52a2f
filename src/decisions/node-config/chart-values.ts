import { ingressControllers } from '../rke2/ingress-controllers.ts'
import { PATIENT_LEASE } from '../rke2/network-timeouts.ts'
import type { Rke2Settings } from '../rke2/rke2-settings.ts'

/** A readiness probe that runs every second, and tolerates failures about as long as the chart's own probe does (rancher/rke2-charts, values.yaml). */
const probe = (toleratedSeconds: number) => ({
  readinessProbe: { initialDelaySeconds: 0, periodSeconds: 1, failureThreshold: toleratedSeconds },
})

/** By default, CoreDNS idles for 30 s before its first probe, metrics-server for 20 s, and an ingress controller for about 10 s. */
const VALUES = {
  // An agent that misses its first probe, and a relay that starts before DNS, would each wait 30 s for the next try.
  'rke2-cilium': {
    startupProbe: { periodSeconds: 1, failureThreshold: 600 },
    readinessProbe: { periodSeconds: 1, failureThreshold: 90 },
    hubble: { relay: { retryTimeout: '2s' } },
  },
  'rke2-coredns': probe(5),
  'rke2-metrics-server': probe(30),
  'rke2-ingress-nginx': { controller: probe(30) },
  'rke2-traefik': probe(5),
}

/** Without a request, a pod gets almost no CPU while the nodes of one machine fill its cores. */
const request = (cpu: string) => ({ resources: { requests: { cpu } } })

/** A controller exits if it can't renew its lease in time, and the usual 10 s are too few on full cores. */
const LEASE = {
  duration: PATIENT_LEASE['leader-elect-lease-duration'],
  renewDeadline: PATIENT_LEASE['leader-elect-renew-deadline'],
}

const IN_SANDBOXES = {
  ...VALUES,
  'rke2-cilium': {
    ...VALUES['rke2-cilium'],
    // Each init container takes a second. This one only keeps systemd-sysctl away from Cilium's interfaces,
    // and a sandbox has none.
    sysctlfix: { enabled: false },
    // Its first pods wait for the compiler. Cilium takes that for overload, and would admit the next ones only every 10 s or more.
    apiRateLimit: JSON.stringify({
      'endpoint-create': 'rate-limit:10/s,rate-burst:20,parallel-requests:20,auto-adjust:false',
    }),
    // The local cloud's clang.sh spares the agent half of its compiling. In Cilium's image this directory is first on the PATH.
    extraHostPathMounts: [
      {
        name: 'compiler-cache',
        hostPath: '/opt/local-cloud/compiler-cache',
        hostPathType: 'DirectoryOrCreate',
        mountPath: '/usr/local/sbin',
        readOnly: true,
      },
    ],
    operator: {
      ...request('25m'),
      extraArgs: [
        `--leader-election-lease-duration=${LEASE.duration}`,
        `--leader-election-renew-deadline=${LEASE.renewDeadline}`,
      ],
    },
    hubble: { relay: { ...VALUES['rke2-cilium'].hubble.relay, ...request('10m') } },
  },
  'rke2-traefik': { ...VALUES['rke2-traefik'], ...request('100m') },
  // On full cores it needs longer to start than the three probes that its chart allows.
  'rke2-metrics-server': {
    ...VALUES['rke2-metrics-server'],
    livenessProbe: { initialDelaySeconds: 90, timeoutSeconds: 5 },
    // It is ready after its first scrape if a container is then at least 10 s old, but younger than this (metrics-server, pkg/storage/pod.go).
    // With the chart's 15 s it mostly needs a second one.
    args: ['--metric-resolution=30s'],
  },
  'rke2-snapshot-controller': {
    controller: {
      // It has only 30 s to start, because its chart hard-codes the liveness probe.
      ...request('50m'),
      args: { leaderElectionLeaseDuration: LEASE.duration, leaderElectionRenewDeadline: LEASE.renewDeadline },
    },
  },
}

export const isDisabled = (servers: Rke2Settings, chart: string): boolean =>
  String(servers['disable'])
    .split(/\s*,\s*/)
    .includes(chart)

/** Values for the charts that RKE2 installs in a new cluster, by their names. The user's HelmChartConfigs take precedence. */
export function chartValues(
  servers: Rke2Settings,
  version: string,
  { inSandboxes = false } = {},
): Record<string, object> {
  const installed = [
    'cilium',
    'coredns',
    'metrics-server',
    'snapshot-controller',
    ...ingressControllers(servers, version),
  ].map((name) => `rke2-${name}`)
  return Object.fromEntries(
    Object.entries(inSandboxes ? IN_SANDBOXES : VALUES).filter(
      ([name]) => installed.includes(name) && !isDisabled(servers, name),
    ),
  )
}
