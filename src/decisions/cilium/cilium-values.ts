import { createHash } from 'node:crypto'
import { readTextFile } from '../../runtime/read-text-file.ts'
import type { FailurePolicy } from '../rke2/failure-policy.ts'
import { isCoveredByTables } from '../rke2/rke2-releases.ts'
import type { Rke2Settings } from '../rke2/rke2-settings.ts'
import { goScalar } from '../values/go-scalar.ts'
import type { ScalarReader } from '../values/read-yaml.ts'
import { textOrMapping } from '../values/values.ts'
import { canonicalYaml, writeYaml } from '../values/write-yaml.ts'
import { isObject, type YamlObject, yamlObject, yamlValue } from '../values/yaml-object.ts'
import { chartKeyFaults, chartMinors, unknownChartKeys } from './cilium-chart.ts'
import { at, valuesFaults, withoutObsolete } from './cilium-rules.ts'

/** The settings that decide the values of the rke2-cilium chart. */
export interface CiliumOptions {
  clusterName?: string
  hubble: boolean
  wireguard: boolean
  servers: number
  agents: number
  ciliumValues: YamlObject
  /** How nodes reach one another. */
  mesh?: 'none' | 'tailscale'
  rke2Config?: Rke2Settings
  rke2ServerConfig?: Rke2Settings
}

/** The MTU of Tailscale's interface. Cilium would take the larger one of another interface, and large packets between pods would be lost. */
const TAILSCALE_MTU = 1280

const CHART = 'rke2-cilium'

// This annotation is on the agent and operator pods, so that a new value restarts them. A changed ConfigMap alone does not (rollOutCiliumPods is false).
const ANNOTATION = 'rke2-action/values'

/**
 * A hash of the values, independent of the order of their keys. The pods that were started with them have it as an annotation. The
 * prefix prevents YAML from reading a hash such as 12e45 as a number, since the chart's templates don't quote it.
 */
export function ciliumValuesHash(options: CiliumOptions): string {
  const text = canonicalYaml(baseValues(options))
  return `sha256-${createHash('sha256').update(text).digest('hex').slice(0, 16)}`
}

/**
 * The operator's replicas and the hash of the same cluster with one node instead of several, or the reverse. Pods keep that hash when the size
 * changes, as a Deployment scales without a restart. Leaving the replicas out of the hash would change the hash, and so restart Cilium in running clusters.
 */
export function ciliumAtOtherSize(options: CiliumOptions): { replicas: number; hash: string } | undefined {
  const wanted = at(baseValues(options), 'operator.replicas')
  if (wanted !== 1 && wanted !== 2) return undefined
  const replicas = wanted === 1 ? 2 : 1
  const own = merge(options.ciliumValues, { operator: { replicas } })
  return { replicas, hash: ciliumValuesHash({ ...options, ciliumValues: own }) }
}

/** Values of the rke2-cilium chart. A new hash restarts the agents and the operator. */
export function ciliumValues(options: CiliumOptions): YamlObject {
  const podAnnotations = { [ANNOTATION]: ciliumValuesHash(options) }
  return merge(baseValues(options), { podAnnotations, operator: { podAnnotations } })
}

/**
 * Values at the top level: the chart silently ignores keys that it doesn't know, such as `cilium:`. Without kube-proxy the API is
 * reached at localhost:6443, which is the API server itself on servers, and RKE2's client-side load balancer on agents. The operator
 * must tolerate the servers' taint: otherwise it never creates its CRDs, and no node becomes ready.
 */
function baseValues(options: CiliumOptions): YamlObject {
  const values: YamlObject = {
    kubeProxyReplacement: true,
    k8sServiceHost: 'localhost',
    k8sServicePort: '6443',
    bpf: { masquerade: allowsBpfMasquerade(options.ciliumValues) },
    // RKE2's chart chains the portmap plugin by default, which needs iptables on the host. Amazon Linux 2023 has none, and without
    // kube-proxy Cilium serves host ports itself.
    cni: { chainingMode: 'none' },
    // Replicas must run on different nodes, so on a one-node cluster a second one would stay pending forever.
    operator: {
      tolerations: [{ operator: 'Exists' }],
      replicas: options.servers + options.agents > 1 ? 2 : 1,
    },
    ...(options.hubble ? { hubble: hubbleValues(options) } : {}),
    ...(options.mesh === 'tailscale' ? { MTU: TAILSCALE_MTU } : {}),
    // Tailscale encrypts already.
    ...(options.wireguard && options.mesh !== 'tailscale'
      ? { encryption: { enabled: true, type: 'wireguard' } }
      : {}),
  }
  return merge(merge(values, impliedValues(options)), options.ciliumValues)
}

/** With these values and BPF masquerading, the agent exits (cilium/cilium, daemon/cmd/daemon.go). */
const allowsBpfMasquerade = (own: YamlObject): boolean =>
  !own['egressMasqueradeInterfaces'] && own['enableMasqueradeRouteSource'] !== true

/** Values that the chart requires once the user has set certain others. */
const impliedValues = ({ ciliumValues: own, clusterName }: CiliumOptions): YamlObject => ({
  ...(at(own, 'cluster.id') && clusterName ? { cluster: { name: clusterName } } : {}),
  ...(at(own, 'authentication.mutual.spire.enabled') === true ? { authentication: { enabled: true } } : {}),
  // The port in the chart's own example.
  ...(at(own, 'standaloneDnsProxy.enabled') === true ? { dnsProxy: { proxyPort: 10094 } } : {}),
})

/**
 * The chart rejects a relay without Hubble, and a UI without the relay: disabling one also disables what depends on it. The relay finds the
 * agents by a name in the cluster's domain.
 */
function hubbleValues({ ciliumValues: own, rke2Config, rke2ServerConfig }: CiliumOptions): YamlObject {
  const enabled = at(own, 'hubble.enabled') !== false
  const relay = enabled && at(own, 'hubble.relay.enabled') !== false
  const clusterDomain = { ...rke2Config, ...rke2ServerConfig }['cluster-domain']
  return {
    enabled,
    relay: { enabled: relay },
    ui: { enabled: relay },
    ...(clusterDomain ? { peerService: { clusterDomain } } : {}),
  }
}

/** The manifest that RKE2's helm controller merges into its own chart. Its name must be that of the chart, and its policy replaces the chart's. */
export function helmChartConfig(values: YamlObject, failurePolicy: FailurePolicy = 'abort'): string {
  return writeYaml({
    apiVersion: 'helm.cattle.io/v1',
    kind: 'HelmChartConfig',
    metadata: { name: CHART, namespace: 'kube-system' },
    spec: { failurePolicy, valuesContent: writeYaml(values) },
  })
}

function merge(base: YamlObject, over: YamlObject): YamlObject {
  const merged = { ...base }
  for (const [key, value] of Object.entries(over)) {
    const here = merged[key]
    merged[key] = isObject(here) && isObject(value) ? merge(here, value) : value
  }
  return merged
}

/** The manifest travels in a command, which also needs room for the script. */
const MAX_MANIFEST = 40_000

/** What is wrong with the user’s values, given the other settings and the chart of this RKE2 version. */
export function ciliumFaults(options: CiliumOptions, version?: string): string[] {
  // Writing YAML is slow, and its text is never ten times shorter than JSON.
  const least = JSON.stringify(options.ciliumValues).length
  const isHuge = least > 10 * MAX_MANIFEST
  const size = isHuge ? least : Buffer.byteLength(helmChartConfig(ciliumValues(options)))
  if (size > MAX_MANIFEST)
    return [
      `their HelmChartConfig has ${isHuge ? 'about ' : ''}${size} bytes, but the limit is ${MAX_MANIFEST}: set only what differs from the chart’s defaults`,
    ]
  const { left, faults } = withoutObsolete(options.ciliumValues)
  return [
    ...faults,
    ...chartKeyFaults(left, chartMinors(version)),
    ...(isCoveredByTables(version) ? unknownChartKeys(left) : []),
    ...valuesFaults(baseValues({ ...options, ciliumValues: left })),
  ]
}

/** Whether pod traffic between nodes is encrypted with WireGuard, which the kernel must support. */
export function encryptsWithWireguard(options: CiliumOptions): boolean {
  const values = baseValues(options)
  return at(values, 'encryption.enabled') === true && at(values, 'encryption.type') === 'wireguard'
}

/** Users of RKE2 often have their values in a HelmChartConfig: then this returns its `valuesContent`. */
function unwrapChartConfig(value: YamlObject): { value: YamlObject } | { fault: string } {
  const { kind } = value
  if (kind !== 'HelmChartConfig' && kind !== 'HelmChart') return { value }
  const name = at(value, 'metadata.name')
  if (name !== CHART)
    return {
      fault: `this ${kind} is for ${typeof name === 'string' ? `the chart ${name}` : 'no chart'}: use the one for ${CHART}, or only its values`,
    }
  return valuesContentOf(value)
}

/** The values in a HelmChartConfig, or why Helm could not read them. */
export function valuesContentOf(config: YamlObject): { value: YamlObject } | { fault: string } {
  const content = at(config, 'spec.valuesContent') ?? ''
  if (typeof content !== 'string')
    return { fault: 'spec.valuesContent: must be text, as in valuesContent: |-' }
  const read = helmObject(content)
  return 'fault' in read ? { fault: `spec.valuesContent: ${read.fault}` } : read
}

/** Keys whose entries are text in Kubernetes. The chart copies them into its objects, where a number or a boolean is invalid. */
const TEXT_ENTRIES =
  /^(labels|annotations|\w+(Labels|Annotations)|nodeSelector|extraConfig|extraArgs|values)$/

/** Values have the types that Helm gives them, except for labels and the like, image tags and environment variables, which stay as written. */
export const ciliumScalar: ScalarReader = (source, path) => {
  const [parent = '', key] = [path.at(-2), path.at(-1)]
  if (TEXT_ENTRIES.test(String(parent)) || key === 'tag' || key === 'value') return source
  const value = goScalar(source)
  // Helm turns all numbers into floats.
  return typeof value === 'bigint' ? Number(value) : value
}

const helmObject = (text: string) => yamlObject(text, ciliumScalar)

/** YAML that is a single text is the path of a file. If it has a colon, it is more likely a key without the space after it. */
function readValues(given: string): ReturnType<typeof yamlObject> {
  if (/[:\uff1a\n]/.test(given)) return helmObject(given)
  const read = yamlValue(given)
  const isPath = 'value' in read && typeof read.value === 'string'
  const file = isPath ? readTextFile(given) : { text: given }
  return 'fault' in file ? file : helmObject(file.text)
}

/** The input `cilium-values`: YAML text, the path of a file or, in a config file, a mapping. Its values are validated together with the other settings. */
export const valuesText = textOrMapping('must be YAML with the chart’s values at the top level').transform(
  (value, context): YamlObject => {
    const parsed = typeof value === 'string' ? readValues(value) : { value }
    const values = 'fault' in parsed ? parsed : unwrapChartConfig(parsed.value)
    if ('value' in values) return values.value
    context.addIssue(values.fault)
    return {}
  },
)
