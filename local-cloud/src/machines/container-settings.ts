import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import { dirname, join } from 'node:path'
import type { CgroupHierarchy } from './cgroup-plan.ts'
import { INTERNET_ADDRESS } from './firewall.ts'

/** Bit 24 of capabilities(7). */
const CAP_SYS_RESOURCE = 1n << 24n

/** Whether this process can pass CAP_SYS_RESOURCE on. @param status the text of /proc/self/status (proc_pid_status(5)) */
export function canRaiseLimits(status: string): boolean {
  const bounding = /^CapBnd:\s*([0-9a-f]+)$/m.exec(status)?.[1] ?? '0'
  return (BigInt(`0x${bounding}`) & CAP_SYS_RESOURCE) !== 0n
}

const AGENT = 'var/lib/rancher/rke2/agent/etc'

/** For RKE2's containerd alone (docs.rke2.io/advanced): images are pulled through the cloud's proxy; nothing else has egress. */
const PROXY = `CONTAINERD_HTTPS_PROXY=http://${INTERNET_ADDRESS}
CONTAINERD_NO_PROXY=127.0.0.0/8,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
`

/** RKE2's own requests add up to 850m, so two pods of 500m would not fit two cores. `control-plane-resource-requests` takes precedence. */
const REQUESTS =
  'RKE2_CONTROL_PLANE_RESOURCE_REQUESTS=kube-apiserver-cpu=150m,etcd-cpu=100m,kube-controller-manager-cpu=50m,kube-scheduler-cpu=25m,cloud-controller-manager-cpu=25m\n'

/**
 * Each probe of an API server starts runc and kubectl, by default every 5 and 10 s (rancher/rke2,
 * pkg/podtemplate). No traffic depends on its pod's readiness, and one that hangs is still restarted after
 * about two minutes. `control-plane-probe-configuration` takes precedence.
 */
const PROBES = `RKE2_CONTROL_PLANE_PROBE_CONFIGURATION=${[
  'kube-apiserver-readiness-period-seconds=20',
  'kube-apiserver-liveness-period-seconds=30',
  'kube-apiserver-liveness-failure-threshold=4',
]}\n`

const STATIC_PODS = [
  'ETCD',
  'KUBE_APISERVER',
  'KUBE_CONTROLLER_MANAGER',
  'KUBE_SCHEDULER',
  'CLOUD_CONTROLLER_MANAGER',
]

/**
 * Gives the Go programs of each server its share of the cores. Each would otherwise keep a thread for every core, and waking those costs more
 * than they achieve. The user's `…-extra-env` takes precedence.
 */
export function shareOfCores(cores: number, servers: number): string {
  const limit = `GOMAXPROCS=${Math.ceil(cores / servers)}\n`
  return servers > 1 ? limit + STATIC_PODS.map((pod) => `RKE2_${pod}_EXTRA_ENV=${limit}`).join('') : ''
}

/**
 * Drop-in settings for RKE2's kubelet and containerd that are necessary on this host. RKE2 reads them from
 * separate files, so the user's configuration is not changed.
 */
export function containerSettings(
  cgroups: readonly CgroupHierarchy[],
  raisesLimits: boolean,
): Record<string, string> {
  const isV1 = cgroups.some(({ mount }) => mount !== '')
  return {
    // Since 2.3, containerd asks every shim for its container's usage each second (containerd, internal/cri/server/stats_collector.go).
    // metrics-server doesn't use those samples. Older releases ignore the key.
    [`${AGENT}/containerd/config-v3.toml.d/80-stats.toml`]: `version = 3
[plugins.'io.containerd.cri.v1.runtime']
  stats_collect_period = "30s"
`,
    // Since v1.35 the kubelet refuses to run on cgroup v1 by default.
    ...(isV1 && {
      [`${AGENT}/kubelet.conf.d/90-local-cloud.conf`]:
        'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nfailCgroupV1: false\n',
    }),
    // Then oom_score_adj can't be lowered, as static pods request, nor can the capability be granted, as Cilium's pods request. RKE2 reads this
    // directory since k3s-io/k3s#13680.
    ...(!raisesLimits && {
      [`${AGENT}/containerd/config-v3.toml.d/90-local-cloud.toml`]: `version = 3
[plugins.'io.containerd.cri.v1.runtime']
  restrict_oom_score_adj = true
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  BinaryName = "/opt/local-cloud/runc.sh"
`,
    }),
  }
}

/** Waits in /etc, where a teardown leaves it for the next cluster. */
const STAGED = 'etc/local-cloud'

/**
 * Places those settings on a machine's disk: `root`, and `etc`, the upper layer of its /etc. A user's own machine is refused if anything
 * is in RKE2's directory, so a machine outside EC2 gets them only when RKE2 starts.
 */
function placeSettings(settings: Record<string, string>, isOnSite: boolean): Record<string, string> {
  const files = Object.entries(settings).map(([path, text]) => [join(isOnSite ? STAGED : 'root', path), text])
  const copies = Object.keys(settings).map(
    (path) => `ExecStartPre=/usr/bin/install -D -m 644 /${STAGED}/${path} /${path}\n`,
  )
  const dropIns = ['server', 'agent'].map((role) => [
    `etc/systemd/system/rke2-${role}.service.d/90-local-cloud.conf`,
    `[Service]\n${copies.join('')}`,
  ])
  return Object.fromEntries(isOnSite ? [...files, ...dropIns] : files)
}

export async function writeContainerSettings(
  disk: string,
  cgroups: readonly CgroupHierarchy[],
  { isOnSite, servers = 1 }: { isOnSite: boolean; servers?: number | undefined },
): Promise<void> {
  const settings = containerSettings(cgroups, canRaiseLimits(await readFile('/proc/self/status', 'utf8')))
  const files = {
    ...placeSettings(settings, isOnSite),
    'etc/default/rke2-server': `${PROXY}${REQUESTS}${PROBES}${shareOfCores(availableParallelism(), servers)}`,
    'etc/default/rke2-agent': PROXY,
  }
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(disk, path)), { recursive: true })
    await writeFile(join(disk, path), text)
  }
}
