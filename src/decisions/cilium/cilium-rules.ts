import { isObject, type YamlObject } from '../values/yaml-object.ts'

/** The value at `a.b.c`, or undefined. */
export const at = (values: YamlObject, path: string): unknown =>
  path
    .split('.')
    .reduce<unknown>(
      (value, key) => (isObject(value) && Object.hasOwn(value, key) ? value[key] : undefined),
      values,
    )

/** Keys that the charts of supported releases ignore or reject, and what replaces them. */
const OBSOLETE: readonly [path: string, instead: string][] = [
  ['cilium', 'put the values at the top level, without the key cilium (ignored since chart 1.10)'],
  ['hostServices', 'use socketLB.enabled (hostServices was removed in Cilium 1.12)'],
  ['nativeRoutingCIDR', 'use ipv4NativeRoutingCIDR (nativeRoutingCIDR was removed in Cilium 1.12)'],
  [
    'tunnel',
    'remove it, and set tunnelProtocol to vxlan or geneve: these clusters need a tunnel (tunnel was removed in Cilium 1.15)',
  ],
  ['encryption.keyFile', 'use encryption.ipsec.keyFile'],
  ['encryption.mountPath', 'use encryption.ipsec.mountPath'],
  ['encryption.secretName', 'use encryption.ipsec.secretName'],
  ['encryption.interface', 'use encryption.ipsec.interface'],
  ['enableCiliumEndpointSlice', 'use ciliumEndpointSlice.enabled'],
  ['proxy', 'use envoy.prometheus'],
  ['global', 'remove it: RKE2 sets global.* itself'],
  ['hostPort.enabled', 'remove it: kubeProxyReplacement includes it'],
  ['externalIPs.enabled', 'remove it: kubeProxyReplacement includes it'],
  ['nodePort.enabled', 'remove it: kubeProxyReplacement includes it'],
  ['bgp', 'use bgpControlPlane.enabled (bgp was removed in Cilium 1.15)'],
]

// Older guides enable these one by one. kubeProxyReplacement includes them all, so `true` has the requested effect.
const INCLUDED = ['hostPort.enabled', 'externalIPs.enabled', 'nodePort.enabled']

/** Splits `values` into what is left without obsolete keys, and how to replace those. */
export function withoutObsolete(values: YamlObject): { left: YamlObject; faults: string[] } {
  const found = OBSOLETE.filter(([path]) => at(values, path) !== undefined)
  const left = structuredClone(values)
  for (const [path] of found) {
    const [key = '', below] = path.split('.')
    const inner = left[key]
    if (below === undefined) delete left[key]
    else if (isObject(inner)) delete inner[below]
    if (isObject(inner) && !Object.keys(inner).length) delete left[key]
  }
  const faulty = found.filter(([path]) => !(INCLUDED.includes(path) && at(values, path) === true))
  return { left, faults: faulty.map(([path, instead]) => `"${path}": ${instead}`) }
}

type ValuePredicate = (value: unknown, values: YamlObject) => boolean

const notOneOf =
  (...allowed: readonly unknown[]): ValuePredicate =>
  (value) =>
    value !== undefined && value !== null && value !== '' && !allowed.includes(value)
const enabled: ValuePredicate = (value) => value === true
const disabled: ValuePredicate = (value) => value === false || value === 0
const requires =
  (other: string): ValuePredicate =>
  (value, values) =>
    value === true && !at(values, other)
const bothSet =
  (other: string): ValuePredicate =>
  (value, values) =>
    [value, at(values, other)].every((one) => (Array.isArray(one) ? one.length : one))

const NEEDS_NATIVE = 'remove it: it needs native routing, and these clusters use a tunnel'

/** Invalid values, by their path, after the user's values are merged with ours. What the chart rejects is taken from its templates. */
const RULES: readonly [path: string, wrong: ValuePredicate, why: string][] = [
  // Not possible with the machines and the RKE2 configuration of these clusters.
  [
    'kubeProxyReplacement',
    notOneOf(true, 'true'),
    'must be true or left out: RKE2 runs without kube-proxy, so only Cilium can serve Services (strict, partial, probe and disabled no longer exist)',
  ],
  [
    'routingMode',
    notOneOf('tunnel'),
    'must be tunnel or left out: pod addresses are not part of the VPC, so AWS does not route them between machines',
  ],
  // The agent exits with this pair. Without BPF masquerading it starts, but only works where the network routes the pods' addresses.
  [
    'enableIPv4Masquerade',
    (value, values) => value === false && at(values, 'bpf.masquerade') === true,
    'remove it: without masquerading, pods can’t reach the API on other machines',
  ],
  // Whoever gives up native routing still has these, with which the agent exits (cilium/cilium, daemon/cmd).
  ['autoDirectNodeRoutes', enabled, NEEDS_NATIVE],
  ['installNoConntrackIptablesRules', enabled, NEEDS_NATIVE],
  [
    'loadBalancer.mode',
    (mode, values) =>
      (mode === 'dsr' || mode === 'hybrid') &&
      ['tunnelProtocol', 'loadBalancer.dsrDispatch'].some((path) => at(values, path) !== 'geneve'),
    'in a tunnel it needs tunnelProtocol: geneve and loadBalancer.dsrDispatch: geneve',
  ],
  [
    'ipam.mode',
    notOneOf('kubernetes', 'cluster-pool', 'multi-pool'),
    'remove it: pod addresses come from cluster-cidr, and the nodes’ IAM role may not create network interfaces',
  ],
  [
    'ipam.mode',
    (mode, values) => mode === 'cluster-pool' && !at(values, 'ipam.operator.clusterPoolIPv4PodCIDRList'),
    'also set ipam.operator.clusterPoolIPv4PodCIDRList: the chart’s default, 10.0.0.0/8, overlaps service-cidr',
  ],
  ['eni.enabled', enabled, 'remove it: the nodes’ IAM role may not create network interfaces'],
  ...['azure', 'alibabacloud', 'gke', 'aksbyocni'].map((cloud): [string, ValuePredicate, string] => [
    `${cloud}.enabled`,
    enabled,
    'remove it: the machines are in AWS',
  ]),
  ['tunnelProtocol', notOneOf('vxlan', 'geneve'), 'use vxlan or geneve'],
  ['tunnelPort', notOneOf(0, 8472, 6081), 'remove it: only 8472 and 6081 are open between the nodes'],
  ['healthPort', notOneOf(4240), 'remove it: only 4240 is open between the nodes'],
  ['ipv6.enabled', enabled, 'remove it: the nodes and cluster-cidr only have IPv4 addresses'],
  [
    'encryption.type',
    (type, values) =>
      at(values, 'encryption.enabled') === true && notOneOf('wireguard', 'ztunnel')(type, values),
    'set it to wireguard: IPsec needs a secret before the first start, and ESP, which is closed between the nodes',
  ],
  [
    'k8sServiceHost',
    (host) => host === 'auto',
    'remove it: auto needs the ConfigMap cluster-info, which RKE2 does not have',
  ],
  [
    'k8sServiceHostRef.name',
    bothSet('k8sServiceHost'),
    'remove it: k8sServiceHost is already set, and the chart rejects both together',
  ],
  ...['operator.enabled', 'operator.replicas'].map((path): [string, ValuePredicate, string] => [
    path,
    disabled,
    'remove it: without the operator no node becomes ready',
  ]),
  // Rejected by the chart.
  ['hubble.relay.enabled', requires('hubble.enabled'), 'the relay needs Hubble: set hubble.enabled: true'],
  [
    'hubble.ui.enabled',
    (value, values) =>
      value === true && !(at(values, 'hubble.relay.enabled') || at(values, 'hubble.ui.standalone.enabled')),
    'the UI needs hubble.relay.enabled',
  ],
  [
    'hubble.redact.http.headers.allow',
    bothSet('hubble.redact.http.headers.deny'),
    'use either allow or deny, not both',
  ],
  [
    'cluster.name',
    (name) => name !== undefined && !/^(?=.{1,32}$)[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(String(name)),
    'use at most 32 lower-case letters, digits and hyphens, without a hyphen at either end',
  ],
  [
    'cluster.id',
    (id, values) => Boolean(id) && (at(values, 'cluster.name') ?? 'default') === 'default',
    'it needs a cluster.name other than default',
  ],
  ...['ingressController', 'gatewayAPI'].map((part): [string, ValuePredicate, string] => [
    `${part}.enabled`,
    (value, values) => value === true && at(values, 'l7Proxy') === false,
    'it can’t be used with l7Proxy: false',
  ]),
  [
    'ciliumEndpointSlice.enabled',
    bothSet('disableEndpointCRD'),
    'it can’t be used with disableEndpointCRD: true',
  ],
  [
    'clustermesh.useAPIServer',
    bothSet('disableEndpointCRD'),
    'it can’t be used with disableEndpointCRD: true',
  ],
  ['clustermesh.maxConnectedClusters', notOneOf(255, 511), 'use 255 or 511'],
  [
    'standaloneDnsProxy.enabled',
    requires('dnsProxy.proxyPort'),
    'it needs dnsProxy.proxyPort, such as 10094',
  ],
  [
    'bpf.tproxy',
    (value, values) => value === true && String(at(values, 'bpf.datapathMode')).startsWith('netkit'),
    'it can’t be used with bpf.datapathMode: netkit',
  ],
  [
    'authentication.mutual.spire.enabled',
    requires('authentication.enabled'),
    'it needs authentication.enabled: true',
  ],
  [
    'hubble.tls.auto.method',
    (method, values) => method === 'certmanager' && !at(values, 'hubble.tls.auto.certManagerIssuerRef'),
    'certmanager needs hubble.tls.auto.certManagerIssuerRef',
  ],
  [
    'hubble.tls.auto.enabled',
    (auto, values) =>
      auto === false &&
      at(values, 'hubble.tls.enabled') !== false &&
      !(at(values, 'hubble.tls.server.cert') || at(values, 'hubble.tls.server.existingSecret')),
    'false needs hubble.tls.server.cert or hubble.tls.server.existingSecret',
  ],
]

/** What is wrong with the merged values, ours and the user’s. */
export const valuesFaults = (merged: YamlObject): string[] =>
  RULES.filter(([path, wrong]) => wrong(at(merged, path), merged)).map(([path, , why]) => `"${path}": ${why}`)
