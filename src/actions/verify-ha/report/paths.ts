/** The paths that the connectivity check tries, with their titles. The failure of an earlier one may explain a later one. */
export const PATHS = {
  pod: 'pods on other nodes',
  'full-size': 'full-size packets',
  service: 'a Service',
  'node-port': 'a NodePort',
  api: 'each API server',
  'api-service': 'the API’s Service',
  'dns-pod': 'each DNS pod',
  dns: 'DNS by resolv.conf',
  node: 'nodes',
  outside: 'outside addresses',
  'outside-name': 'outside names',
  'from-node': 'its own pod',
  kubelet: 'kubelets',
  'from-api': 'pods',
  extension: 'webhooks and APIs',
} as const

export type PathKind = keyof typeof PATHS

export const PATH_NAMES = Object.keys(PATHS) as PathKind[]

/** Who connects. */
export function sourceOfPath(path: PathKind): 'pod' | 'node' | 'API server' {
  if (path === 'from-node') return 'node'
  return ['kubelet', 'from-api', 'extension'].includes(path) ? 'API server' : 'pod'
}

/** `pod → a Service` */
export const describePath = (path: PathKind): string => `${sourceOfPath(path)} → ${PATHS[path]}`
