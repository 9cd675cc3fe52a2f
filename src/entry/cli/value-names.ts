import type { Option } from './options.ts'

/** Where neither the schema nor the name of an option says what its value is. */
const BY_NAME: Readonly<Record<string, string>> = {
  from: 'SAVED-CLUSTER',
  as: 'NAME',
  confirm: 'CLUSTER',
  on: 'NODES',
  rke2: 'VERSION',
  probe: 'URL',
  expose: 'PORTS',
  manifests: 'PATH|YAML',
  artifacts: 'DIRECTORY|URL',
  kubernetes: 'DIRECTORY',
  gitlab: 'HOST',
  repository: 'OWNER/NAME',
  report: 'FILE',
  'ssm-agent': 'DIRECTORY',
  'iam-policy': 'FILE',
  'node-groups': 'YAML',
  'node-setup': 'FILE|SCRIPT',
  'machine-network': 'CIDR',
  'tailscale-key': 'PARAMETER',
  'tailscale-server': 'URL',
  'volume-size': 'GIB',
  'tls-san': 'HOSTS',
  'ports-between-nodes': 'PORTS',
  'instance-profile': 'NAME',
  'permissions-boundary': 'ARN',
  backups: 'S3-URL',
  'backup-to': 'S3-URL',
  'restore-from': 'FILE|S3-URL',
  'compare-with': 'FILE',
  'max-failed-writes': 'PERCENT',
  'delete-saved': 'NAMES',
  'logs-of': 'NAMESPACES',
}

/** What the first match says about the name and the description of an option. */
const BY_TEXT: readonly (readonly [RegExp, string])[] = [
  [/^\S+-(latency|gap) /, 'TIME'],
  [/^(\S+-)?(tags|labels) /, 'KEY=VALUE,…'],
  [/^(servers|agents|speed|min-\S+|max-failed-\S+|\S+-(keep|limit|seed)) /, 'N'],
  [/as YAML or a file path|^(\S+-)?config /, 'FILE|YAML'],
  [/^\S+-taints /, 'KEY=VALUE:EFFECT,…'],
]

/** The name of an option's value in the help: `TIME`, `nlb|none`, or the last word of its name, such as `URL`. */
export function valueName({ name, description, choices, isDuration }: Option): string {
  if (choices.length) return choices.join('|')
  if (isDuration) return 'TIME'
  const byText = BY_TEXT.find(([pattern]) => pattern.test(`${name} ${description}`))?.[1]
  return BY_NAME[name] ?? byText ?? name.replace(/.*-/, '').toUpperCase()
}
