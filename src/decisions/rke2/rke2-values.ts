import { cidrFault } from '../values/cidr.ts'
import { nextRun } from '../values/cron.ts'
import { didYouMean, isMisspelling } from '../values/did-you-mean.ts'
import { labelFault, taintFault } from '../values/labels.ts'
import { serverNameFault } from '../values/values.ts'
import { kubeletArgumentFault } from './kubelet-flags.ts'
import { DISABLED_AT_WILL } from './rke2-charts.ts'

type FaultOf = (value: string) => string | undefined

const oneOf =
  (...words: string[]): FaultOf =>
  (value) =>
    words.includes(value) ? undefined : `must be ${words.slice(0, -1).join(', ')} or ${words.at(-1)}`

const only =
  (needed: string, why: string): FaultOf =>
  (value) =>
    value === needed ? undefined : `must be ${needed}, or left out: ${why}`

/** RKE2 splits these items at commas. */
const each =
  (faultOf: FaultOf): FaultOf =>
  (items) =>
    items
      .split(',')
      .map((item) => faultOf(item.trim()))
      .find((fault) => fault)

const NODE_PORTS = [30_000, 32_767] as const

function nodePortsFault(range: string): string | undefined {
  const [first = 0, last = 0] = /^(\d+)-(\d+)$/.exec(range)?.slice(1).map(Number) ?? []
  if (first >= NODE_PORTS[0] && last <= NODE_PORTS[1] && first <= last) return undefined
  return `must lie within ${NODE_PORTS.join('-')}, which the nodes’ security group allows`
}

const absolutePathFault: FaultOf = (path) =>
  path.startsWith('/') ? undefined : 'must be an absolute path on the servers'

/** RKE2 ignores a schedule that it can't read, and never takes a snapshot (k3s-io/k3s, pkg/etcd: setSnapshotFunction). */
const scheduleFault: FaultOf = (schedule) =>
  nextRun(schedule, 0) === undefined
    ? `has the schedule "${schedule}", which RKE2 can’t read: use five fields, such as 0 */6 * * *, or @daily`
    : undefined

const COMPONENTS =
  /^(kube-apiserver|kube-scheduler|kube-controller-manager|kube-proxy|etcd|cloud-controller-manager)-(cpu|memory)=[0-9.]+[A-Za-z]*$/

/** RKE2 ignores a component that it doesn't know (rancher/rke2, pkg/podtemplate/config.go). */
const resourcesFault: FaultOf = (item) =>
  COMPONENTS.test(item) ? undefined : `has "${item}": write it as in etcd-cpu=500m or etcd-memory=1Gi`

/** With an argument that it doesn't know, a component ends at once, and the server never becomes ready. */
const argumentFault: FaultOf = (argument) =>
  /^(--)?[a-z][\w.-]*[+-]?(=|$)/i.test(argument)
    ? undefined
    : `has "${argument.replace(/([\s:=]+).+/s, '$1…')}", which is not an argument: use name=value, without a colon or spaces`

function disabledFault(name: string): string | undefined {
  if (name === 'rke2-cilium') return 'can’t have rke2-cilium: nodes need it to become ready'
  return DISABLED_AT_WILL.includes(name) || mayBeNewChart(name) ? undefined : unknownChartFault(name)
}

/** Whether a release that is newer than our tables may have a chart of this name. */
export const mayBeNewChart = (name: string): boolean =>
  /^rke2-[a-z\d-]+$/.test(name) && !isMisspelling(name, DISABLED_AT_WILL)

export function unknownChartFault(name: string): string {
  const full = `rke2-${name}`
  return DISABLED_AT_WILL.includes(full)
    ? `has ${name}, which is called ${full} in RKE2`
    : `has ${name}, which is not an RKE2 component${didYouMean(name, DISABLED_AT_WILL) || ': remove it'}`
}

/** What is wrong with a value, or with an item of a list, after the setting's name. RKE2 would end with an error, or ignore it. */
const FAULTS: Readonly<Record<string, FaultOf>> = {
  'disable-kube-proxy': only('true', 'Cilium replaces kube-proxy'),
  'secrets-encryption': only('true', 'RKE2 always encrypts secrets'),
  profile: oneOf('cis', 'etcd'),
  'audit-policy-file': absolutePathFault,
  'pod-security-admission-config-file': absolutePathFault,
  'egress-selector-mode': oneOf('agent', 'cluster', 'pod', 'disabled'),
  'cloud-provider-name': (name) =>
    name === 'aws'
      ? 'can’t be aws, which RKE2 no longer has: remove it, and use the input cloud-provider: aws'
      : undefined,
  'ingress-controller': each(oneOf('traefik', 'ingress-nginx', 'none')),
  'secrets-encryption-provider': oneOf('aescbc', 'secretbox'),
  'etcd-s3-bucket-lookup-type': oneOf('auto', 'dns', 'path'),
  'etcd-snapshot-schedule-cron': scheduleFault,
  'service-node-port-range': nodePortsFault,
  'write-kubeconfig-mode': (value) =>
    /^0?[0-7]{3}$/.test(value) ? undefined : 'must be a mode in quotes, such as "0644"',
  'control-plane-resource-requests': each(resourcesFault),
  'control-plane-resource-limits': each(resourcesFault),
  disable: each(disabledFault),
  'kubelet-arg': (argument) => argumentFault(argument) ?? kubeletArgumentFault(argument),
}

/** What is wrong with a value, as a whole sentence that names it. */
const SENTENCES: Readonly<Record<string, FaultOf>> = {
  'cluster-cidr': cidrFault,
  'service-cidr': cidrFault,
  'node-label': labelFault,
  'node-taint': taintFault,
  'tls-san': each(serverNameFault),
}

export const valueSentence = (key: string, value: string): string | undefined => SENTENCES[key]?.(value)

export const valueFault = (key: string, value: string): string | undefined =>
  (FAULTS[key] ?? (key.endsWith('-arg') ? argumentFault : undefined))?.(value)

/** What is wrong with a list as a whole, after RKE2 has split its items at commas. */
export function listFault(key: string, items: readonly string[]): string | undefined {
  if (key.replace(/\+$/, '') !== 'cni') return undefined
  if (key !== 'cni') return 'adds to cilium, and RKE2 needs multus first: write cni: [multus, cilium]'
  return /^(multus,)?cilium$/.test(items.join())
    ? undefined
    : 'must be cilium or [multus, cilium], or left out: rke2-action installs Cilium, which cilium-values configures'
}
