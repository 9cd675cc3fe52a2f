import { readFileSync } from 'node:fs'
import { hostname, networkInterfaces } from 'node:os'
import { FatalError } from '../log.ts'
import { paths } from '../paths.ts'
import type { Role } from './flags.ts'

/** A node's configuration with RKE2's defaults. */
export interface NodeConfig {
  role: Role
  nodeName: string
  nodeIp: string
  /** `https://host:9345`, without a slash at its end. */
  server: string | undefined
  token: string | undefined
  agentToken: string | undefined
  tlsSans: string[]
  labels: Record<string, string>
  /** In the format `key=value:Effect`. */
  taints: string[]
  /** From the kubelet's argument; RKE2's cloud provider sets one if there is none. */
  providerId: string | undefined
  /** The networks, `multus` first. */
  cni: string[]
  /** Empty for the release's own choice. */
  ingressControllers: string[]
  disable: string[]
  profile: string | undefined
  /** Paths of the user's own files for the API server. */
  auditPolicyFile: string | undefined
  podSecurityFile: string | undefined
  writeKubeconfigMode: number
  snapshots: SnapshotConfig
  /** Settings that must be the same on all servers. */
  critical: CriticalConfig
  /** The user's own arguments for programs of the control plane, by the setting that has them: `kube-scheduler-arg`. */
  componentArguments: Readonly<Record<string, Readonly<Record<string, string>>>>
  /** All arguments, with the token masked, for the annotation rke2.io/node-args. */
  nodeArgs: string[]
}

interface SnapshotConfig {
  /** Undefined if snapshots are turned off. */
  schedule: string | undefined
  directory: string
  /** First part of the names. */
  name: string
  /** How many to keep. */
  retention: number
}

export interface CriticalConfig {
  clusterCidr: string
  serviceCidr: string
  clusterDns: string
  clusterDomain: string
  egressSelectorMode: string
  disableCloudController: boolean
}

const PROFILES = ['cis', 'etcd']
const SECRET_FLAGS = new Set(['token', 'agent-token'])

/** @throws FatalError with RKE2's message for settings that it rejects at the start */
export function toNodeConfig(role: Role, values: ReadonlyMap<string, string[]>): NodeConfig {
  const one = (name: string) => values.get(name)?.at(-1)
  const many = (name: string) => (values.get(name) ?? []).flatMap((value) => value.split(','))
  const profile = one('profile')
  if (profile && !PROFILES.includes(profile))
    throw new FatalError('invalid value provided for --profile flag')
  const tokenFile = one('token-file')
  return {
    role,
    nodeName: (one('node-name') ?? hostname()).toLowerCase(),
    nodeIp: one('node-ip') ?? primaryAddress(),
    server: one('server')?.replace(/\/$/, ''),
    token: one('token') ?? (tokenFile ? readFileSync(tokenFile, 'utf8').trim() : undefined),
    agentToken: one('agent-token'),
    tlsSans: many('tls-san'),
    labels: Object.fromEntries(many('node-label').map(splitLabel)),
    taints: many('node-taint'),
    providerId: (values.get('kubelet-arg') ?? []).find((text) => text.startsWith('provider-id='))?.slice(12),
    cni: values.has('cni') ? many('cni') : ['canal'],
    ingressControllers: many('ingress-controller'),
    disable: many('disable'),
    profile,
    auditPolicyFile: one('audit-policy-file'),
    podSecurityFile: one('pod-security-admission-config-file'),
    writeKubeconfigMode: Number.parseInt(one('write-kubeconfig-mode') ?? '600', 8),
    snapshots: snapshotConfig(one),
    critical: {
      clusterCidr: one('cluster-cidr') ?? '10.42.0.0/16',
      serviceCidr: one('service-cidr') ?? '10.43.0.0/16',
      clusterDns: one('cluster-dns') ?? '10.43.0.10',
      clusterDomain: one('cluster-domain') ?? 'cluster.local',
      egressSelectorMode: one('egress-selector-mode') ?? 'agent',
      disableCloudController: one('disable-cloud-controller') === 'true',
    },
    componentArguments: Object.fromEntries(
      [...values]
        .filter(([name]) => /^kube-.*-arg$/.test(name))
        .map(([name, given]) => [name, Object.fromEntries(given.map(splitLabel))]),
    ),
    nodeArgs: [
      role,
      ...[...values].flatMap(([name, given]) => given.flatMap((value) => flagOf(name, value))),
    ],
  }
}

const snapshotConfig = (one: (name: string) => string | undefined): SnapshotConfig => ({
  schedule:
    one('etcd-disable-snapshots') === 'true'
      ? undefined
      : (one('etcd-snapshot-schedule-cron') ?? '0 */12 * * *'),
  directory: one('etcd-snapshot-dir') ?? paths.snapshots,
  name: one('etcd-snapshot-name') ?? 'etcd-snapshot',
  retention: Number(one('etcd-snapshot-retention') ?? 5),
})

const flagOf = (name: string, value: string) => [`--${name}`, SECRET_FLAGS.has(name) ? '********' : value]

function splitLabel(label: string): [string, string] {
  const [key = '', value = ''] = label.split(/=(.*)/s)
  return [key, value]
}

/** The first address of the first external interface. Interfaces of the pod network are ignored. */
function primaryAddress(): string {
  const outward = Object.entries(networkInterfaces()).filter(([name]) => !/^(cilium|lxc|cni)/.test(name))
  const address = outward
    .flatMap(([, addresses]) => addresses ?? [])
    .find(({ family, internal }) => family === 'IPv4' && !internal)
  if (!address) throw new FatalError('Error: failed to get host IP: no default routes found')
  return address.address
}
