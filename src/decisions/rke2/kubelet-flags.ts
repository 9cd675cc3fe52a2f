import { didYouMean } from '../values/did-you-mean.ts'

// From `kubelet --help` of Kubernetes v1.34.3. New settings go into its configuration file, so the list hardly changes.
// The last line is for its log, which RKE2 writes (rancher/rke2, pkg/logging/logging.go).
const FLAGS = `
address allowed-unsafe-sysctls anonymous-auth application-metrics-count-limit authentication-token-webhook authentication-token-webhook-cache-ttl
authorization-mode authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl boot-id-file bootstrap-kubeconfig cert-dir
cgroup-driver cgroup-root cgroups-per-qos client-ca-file cloud-provider cluster-dns cluster-domain config config-dir container-hints
container-log-max-files container-log-max-size container-runtime-endpoint containerd containerd-namespace contention-profiling cpu-cfs-quota
cpu-cfs-quota-period cpu-manager-policy cpu-manager-policy-options cpu-manager-reconcile-period enable-controller-attach-detach
enable-debugging-handlers enable-load-reader enable-server enforce-node-allocatable event-burst event-qps event-storage-age-limit
event-storage-event-limit eviction-hard eviction-max-pod-grace-period eviction-minimum-reclaim eviction-pressure-transition-period eviction-soft
eviction-soft-grace-period exit-on-lock-contention experimental-allocatable-ignore-eviction experimental-mounter-path fail-cgroupv1 fail-swap-on
feature-gates file-check-frequency global-housekeeping-interval hairpin-mode healthz-bind-address healthz-port help hostname-override
housekeeping-interval http-check-frequency image-credential-provider-bin-dir image-credential-provider-config image-gc-high-threshold
image-gc-low-threshold image-service-endpoint kernel-memcg-notification kube-api-burst kube-api-content-type kube-api-qps kube-reserved
kube-reserved-cgroup kubeconfig kubelet-cgroups local-storage-capacity-isolation lock-file log-cadvisor-usage log-flush-frequency
log-json-info-buffer-size log-json-split-stream log-text-info-buffer-size log-text-split-stream logging-format machine-id-file
make-iptables-util-chains manifest-url manifest-url-header max-open-files max-pods maximum-dead-containers maximum-dead-containers-per-container
memory-manager-policy minimum-container-ttl-duration minimum-image-ttl-duration node-ip node-labels node-status-max-images
node-status-update-frequency oom-score-adj pod-cidr pod-infra-container-image pod-manifest-path pod-max-pids pods-per-core port
protect-kernel-defaults provider-id qos-reserved read-only-port register-node register-with-taints registry-burst registry-qps reserved-cpus
reserved-memory resolv-conf root-dir rotate-certificates rotate-server-certificates runonce runtime-cgroups runtime-request-timeout seccomp-default
serialize-image-pulls storage-driver-buffer-duration storage-driver-db storage-driver-host storage-driver-password storage-driver-secure
storage-driver-table storage-driver-user streaming-connection-idle-timeout sync-frequency system-cgroups system-reserved system-reserved-cgroup
tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file topology-manager-policy topology-manager-policy-options topology-manager-scope v
version vmodule volume-plugin-dir volume-stats-agg-period
alsologtostderr log-dir log-file log-file-max-size logtostderr stderrthreshold
`
  .trim()
  .split(/\s/)

/** Flags by the minor of Kubernetes that has removed them (cmd/kubelet/app/options and the changelog, at v1.33.0 to v1.37.0). */
export const REMOVED_FLAGS: Readonly<Record<number, string>> = {
  34: 'cloud-config register-schedulable',
  35: 'pod-infra-container-image',
  37: `application-metrics-count-limit boot-id-file container-hints containerd containerd-namespace enable-load-reader event-storage-age-limit
    event-storage-event-limit global-housekeeping-interval log-cadvisor-usage machine-id-file storage-driver-buffer-duration storage-driver-db
    storage-driver-host storage-driver-password storage-driver-secure storage-driver-table storage-driver-user`,
}

/** The kubelet reads _ as -, and RKE2 takes name+= and name-= to add to a value of its own. */
export const kubeletFlagName = (argument: string): string =>
  (/^(?:--)?([\w.-]*\w)/.exec(argument)?.[1] ?? '').replaceAll('_', '-')

/** What is wrong with an item of `kubelet-arg`. Only a name that is nearly a known one is refused: another release may have more. */
export function kubeletArgumentFault(argument: string): string | undefined {
  const name = kubeletFlagName(argument)
  const suggestion = FLAGS.includes(name) ? '' : didYouMean(name, FLAGS)
  return suggestion ? `has ${name}, which the kubelet does not recognize${suggestion}` : undefined
}
