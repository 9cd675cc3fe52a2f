const NAME = '[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?'
const KEY = new RegExp(`^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?${NAME}$`)
const VALUE = new RegExp(`^(${NAME})?$`)

// What a kubelet may set on its own node (Kubernetes' NodeRestriction): KubeletLabels and KubeletLabelNamespaces of k8s.io/kubelet/pkg/apis.
const KUBELET_PREFIXES = ['kubelet.kubernetes.io', 'node.kubernetes.io']
const KUBELET_KEYS = new Set([
  'kubernetes.io/hostname',
  'kubernetes.io/os',
  'kubernetes.io/arch',
  'beta.kubernetes.io/os',
  'beta.kubernetes.io/arch',
  'beta.kubernetes.io/instance-type',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
])

/** Why the kubelet would reject this `key=value` label, or undefined. With a rejected label the kubelet never starts. */
export function labelFault(label: string): string | undefined {
  const [key = '', value = '', ...rest] = label.split('=')
  if (!label.includes('=') || rest.length) return `"${label}" is not a label: use key=value`
  if (!KEY.test(key)) return `"${key}" is not a label key: use name or domain/name`
  if (!VALUE.test(value))
    return `"${value}" is not a label value: use at most 63 letters, digits, "-", "_" and ".", starting and ending with a letter or digit`
  return reservedFault(key)
}

function reservedFault(key: string): string | undefined {
  const domain = key.includes('/') ? key.slice(0, key.indexOf('/')) : ''
  if (domain === 'node-role.kubernetes.io')
    return `the kubelet rejects "${key}" and never starts. Role labels are set automatically after the join (agents get node-role.kubernetes.io/worker=true); use your own domain for others`
  if (!/(^|\.)(kubernetes|k8s)\.io$/.test(domain)) return undefined
  if (KUBELET_KEYS.has(key)) return undefined
  if (KUBELET_PREFIXES.some((prefix) => domain === prefix || domain.endsWith(`.${prefix}`))) return undefined
  return `the kubelet rejects unknown kubernetes.io labels such as "${key}" and never starts: use your own domain, example.com/${key.slice(domain.length + 1)}`
}

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']

/** What is wrong with a `key=value:Effect` taint, or undefined. */
export function taintFault(taint: string): string | undefined {
  const split = taint.lastIndexOf(':')
  const effect = taint.slice(split + 1)
  if (split < 1 || !EFFECTS.includes(effect))
    return `"${taint}" is not a taint: use key=value:Effect, where Effect is one of ${EFFECTS.join(', ')}`
  const [key = '', value = ''] = taint.slice(0, split).split('=')
  if (!KEY.test(key) || !VALUE.test(value))
    return `"${taint}": "${key}=${value}" is not a valid key and value`
  return undefined
}

// Tolerations of RKE2's jobs that install Cilium and CoreDNS. They only run on servers (k3s-io/helm-controller, pkg/controllers/chart/chart.go).
const TOLERATED_BY_INSTALL = [
  /^CriticalAddonsOnly[=:]/,
  /^node-role\.kubernetes\.io\/control-plane[=:].*NoSchedule$/,
  /^node-role\.kubernetes\.io\/etcd[=:].*NoExecute$/,
  /^node\.kubernetes\.io\/(not-ready|network-unavailable)[=:].*NoSchedule$/,
  /^node\.cloudprovider\.kubernetes\.io\/uninitialized=true:NoSchedule$/,
]

/** Tolerations for pods that run on servers, covering the taints that servers may have. */
export const SERVER_TOLERATIONS = [
  'CriticalAddonsOnly',
  'node-role.kubernetes.io/control-plane',
  'node-role.kubernetes.io/etcd',
].map((key) => ({ key, operator: 'Exists' }))

const isBlocking = (taint: string) => !taint.endsWith(':PreferNoSchedule')

/** Why servers with this taint would never get a pod network, or undefined. */
export function serverTaintFault(taint: string): string | undefined {
  if (!isBlocking(taint) || TOLERATED_BY_INSTALL.some((tolerated) => tolerated.test(taint))) return undefined
  return `"${taint}" prevents the installation of Cilium, whose install Job runs on servers and doesn’t tolerate it: use CriticalAddonsOnly=true:NoExecute or node-role.kubernetes.io/control-plane=true:NoSchedule, and add other taints once the cluster is running`
}

/** Whether pods without tolerations can't run on a node with these taints. Taints that are removed once the node is ready don't count. */
export const blocksPods = (taints: readonly string[]): boolean =>
  taints.some(
    (taint) => isBlocking(taint) && !/^node\.(cilium\.io|(cloudprovider\.)?kubernetes\.io)\//.test(taint),
  )
