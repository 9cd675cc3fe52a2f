import {
  balancerSettingsWithoutBalancer,
  exposeFaults,
  pairFaults,
  publicWithoutRanges,
} from '../../decisions/balancer/balancer-faults.ts'
import { ciliumFaults } from '../../decisions/cilium/cilium-values.ts'
import { timeoutFaults } from '../../decisions/rke2/network-timeouts.ts'
import { mergeSettings } from '../../decisions/rke2/rke2-settings.ts'
import { OWN_PATH } from '../../decisions/state/names.ts'
import { overlap, prefixLength } from '../../decisions/values/cidr.ts'
import { serverTaintFault } from '../../decisions/values/labels.ts'
import type { YamlObject } from '../../decisions/values/yaml-object.ts'
import { compact } from '../../runtime/compact.ts'
import { entries, featureRules } from '../table/inputs.ts'
import { allSettings, type InputError, type Settings } from '../table/settings.ts'
import { type ChosenMachines, chosenMachines } from '../table/topology.ts'
import { agentsIn } from '../values/agent-groups.ts'
import { RKE2_FILES, rke2Faults } from './rke2-faults.ts'

/** Rules that involve more than one setting. Settings that are invalid by themselves may be missing here. */
export function validateCombinations(given: Partial<Settings>): InputError[] {
  const settings = { ...given, machines: chosenMachines(given).machines }
  return [
    ...rangeFaults(settings),
    ...compact([publicWithoutRanges(settings)]),
    ...unusedRoleSettings(settings),
    ...balancerSettingsWithoutBalancer(settings),
    ...pairFaults(settings),
    ...featureRules.given.flatMap((findFaults) => findFaults(settings)),
    ...wrongTimeouts(settings),
    ...unusedSettings(settings),
    ...networkContradictions(settings),
    ...wrongCiliumValues(settings),
    ...taintsWithoutNetwork(settings),
    ...tagsWithoutVolumes(settings),
    ...exposeFaults(settings),
    ...rke2Faults(settings),
  ]
}

/** Validates the timeouts in the user's settings of RKE2, together with those that `network` sets. */
function wrongTimeouts(settings: Partial<Settings>): InputError[] {
  const [all = {}, servers = {}, agents = {}] = RKE2_FILES.map((input) => settings[input])
  const kubelets = Object.fromEntries(Object.entries(agents).filter(([key]) => /^kubelet-arg/.test(key)))
  const { network } = chosenMachines(settings)
  const faults = [servers, mergeSettings(servers, kubelets)].flatMap((own) =>
    timeoutFaults(mergeSettings(all, own), network),
  )
  const input = RKE2_FILES.find((name) => Object.keys(settings[name] ?? {}).some((key) => /-arg/.test(key)))
  return [...new Set(faults)].map((message) => ({ input: input ?? 'network', message }))
}

/** The EBS CSI driver does not start with such tags for its volumes (its pkg/driver/validation.go). */
function tagsWithoutVolumes({ storage, tags = [] }: Partial<Settings>): InputError[] {
  if (storage !== 'ebs') return []
  return tags
    .filter((tag) => /^(kubernetes\.io|ebs\.csi\.aws\.com\/|CSIVolumeName=)/.test(tag))
    .map((tag) => ({
      input: 'tags',
      message: `"${tag}": the EBS CSI driver sets tags of this kind itself. Remove the tag, or choose another storage`,
    }))
}

function unusedRoleSettings(settings: Partial<Settings>): InputError[] {
  if (!settings['instance-profile']) return []
  const { 'permissions-boundary': boundary, 'iam-path': path = OWN_PATH } = settings
  const message =
    'only applies to the role that rke2-action creates, but instance-profile uses your own. Remove one of them'
  return compact([
    boundary && { input: 'permissions-boundary', message },
    path !== OWN_PATH && { input: 'iam-path', message },
  ])
}

/** Validates the merged values, as the chart gets them. */
function wrongCiliumValues(settings: Partial<Settings>): InputError[] {
  const ciliumValues = settings['cilium-values'] ?? {}
  if (!Object.keys(ciliumValues).length) return []
  const { hubble = true, wireguard = true, servers = 3, agents = 3 } = settings
  const { machines, mesh } = chosenMachines(settings)
  const clusterName = settings['cluster-name'] ?? ''
  const options = { clusterName, hubble, wireguard, servers, agents, ciliumValues, mesh }
  return [
    ...ciliumFaults(options, settings['rke2-version']),
    ...(machines === 'ec2' ? addressFaults(ciliumValues) : []),
  ].map((message) => ({ input: 'cilium-values', message }))
}

/** Refuses an address of the API that comes from another cluster or distribution: no node would become ready. */
function addressFaults({
  k8sServiceHost: host = 'localhost',
  k8sServicePort: port = 6443,
}: YamlObject): string[] {
  if (/^(localhost$|127\.|::1$)/.test(String(host)))
    return String(port) === '6443'
      ? []
      : [
          `"k8sServicePort": remove it, because RKE2’s nodes reach the API at ${host} on port 6443, not ${port}`,
        ]
  // Addresses of a new cluster's machines can't be known.
  if (!/^\d+\.\d+\.\d+\.\d+$/.test(String(host))) return []
  return [
    `"k8sServiceHost": remove it, because ${host} is not part of the new cluster, whose nodes reach the API at localhost`,
  ]
}

/** Refuses server taints that would leave the cluster without a network. Without agents the servers have no taints. */
function taintsWithoutNetwork(settings: Partial<Settings>): InputError[] {
  if (settings.agents === 0 && !settings['node-groups']?.length) return []
  return (settings['server-taints'] ?? []).flatMap((taint) => {
    const message = serverTaintFault(taint)
    return message ? [{ input: 'server-taints', message }] : []
  })
}

/** Settings without an effect on the chosen machines. GitHub passes a default like a value that the user wrote, so it is no fault. */
function unusedSettings(settings: Partial<Settings>): InputError[] {
  const chosen = chosenMachines(settings)
  const isDefault = (name: keyof Settings) =>
    JSON.stringify(settings[name]) === JSON.stringify(allSettings.shape[name].parse(undefined))
  const names = Object.keys(settings) as (keyof Settings)[]
  const unused = names.flatMap((input) => {
    const needs = Object.entries(entries[input].only ?? {}) as [keyof ChosenMachines, string][]
    const missing = needs.find(([name, value]) => chosen[name] !== value)
    if (!missing || settings[input] === undefined || isDefault(input)) return []
    return [{ input, message: `has no effect without ${missing.join(': ')}. Remove it` }]
  })
  return [...unused, ...(chosen.machines === 'own' ? choicesForEc2(settings) : [])]
}

const FOR_EC2 = {
  balancer: ['nlb', 'choose nginx or none'],
  storage: ['ebs', 'choose local or none'],
  'cloud-provider': ['aws', 'remove it, or install your own'],
} as const

const choicesForEc2 = (settings: Partial<Settings>): InputError[] =>
  Object.entries(FOR_EC2)
    .filter(([input, [value]]) => settings[input as keyof typeof FOR_EC2] === value)
    .map(([input, [value, remedy]]) => ({
      input,
      message: `${value} is for EC2 instances. On your own machines, ${remedy}`,
    }))

/** Network settings that can't be combined. Settings that are invalid by themselves may be missing here. */
function networkContradictions(settings: Partial<Settings>): InputError[] {
  if (!settings['create-vpc']) return []
  const { 'vpc-id': vpcId, 'subnet-ids': subnetIds, 'vpc-cidr': own } = settings
  const named = compact([
    vpcId && 'vpc-id',
    subnetIds?.length && 'subnet-ids',
    settings['security-group-ids']?.length && 'security-group-ids',
  ])
  const shared = (['cluster-cidr', 'service-cidr'] as const).filter((name) => {
    const range = settings[name]
    return own !== undefined && range !== undefined && overlap(own, range)
  })
  return compact([
    named.length && {
      input: 'create-vpc',
      message: `can’t be combined with ${named.join(' and ')}. Remove one of them`,
    },
    settings['create-endpoints'] && {
      input: 'create-endpoints',
      message: 'create-vpc creates public subnets, which need no endpoints. Remove this setting',
    },
    ...shared.map((name) => ({
      input: 'vpc-cidr',
      message: `${own} overlaps ${name} ${settings[name]}. Nodes, pods and services need separate ranges. Use another range, such as 10.40.0.0/16`,
    })),
  ])
}

// The default of kube-controller-manager's --node-cidr-mask-size-ipv4. It exits at start if the whole range is smaller.
const NODE_PREFIX = 24

// RKE2 gives DNS the tenth address of the range.
const SMALLEST_SERVICES = 28

// kube-apiserver keeps a bitmap of 20 bits at most until 1.34 (DisableAllocatorDualWrite in its validation.go).
const LARGEST_SERVICES = 12
const WITHOUT_BITMAP = 34

/** What is wrong with the pod and service ranges. Settings that are invalid by themselves may be missing here. */
const rangeFaults = (settings: Partial<Settings>): InputError[] =>
  [overlapping, podsTooSmall, servicesTooSmall, servicesTooLarge].flatMap((rule) => rule(settings) ?? [])

function overlapping({
  'cluster-cidr': pods,
  'service-cidr': services,
}: Partial<Settings>): InputError | undefined {
  if (pods === undefined || services === undefined || !overlap(pods, services)) return undefined
  return {
    input: 'service-cidr',
    message: `${services} overlaps cluster-cidr ${pods}. Use separate ranges for pods and services, such as 10.42.0.0/16 and 10.43.0.0/16`,
  }
}

function podsTooSmall(settings: Partial<Settings>): InputError | undefined {
  const range = settings['cluster-cidr']
  if (range === undefined) return undefined
  const { servers = 0, 'node-groups': groups = [] } = settings
  const agents = groups.length ? agentsIn(groups) : (settings.agents ?? 0)
  const nodes = Math.max(servers + agents, 1)
  const room = Math.floor(2 ** (NODE_PREFIX - prefixLength(range)))
  if (room >= nodes) return undefined
  const enough = NODE_PREFIX - Math.ceil(Math.log2(nodes))
  return {
    input: 'cluster-cidr',
    message: `${range} has room for ${room} nodes, since each gets a /${NODE_PREFIX}, but the cluster has ${servers} servers and ${agents} agents. Use a /${enough} or larger, such as ${enough < 16 ? `10.32.0.0/${enough}` : '10.42.0.0/16'}`,
  }
}

function servicesTooSmall({ 'service-cidr': range }: Partial<Settings>): InputError | undefined {
  if (range === undefined || prefixLength(range) <= SMALLEST_SERVICES) return undefined
  return {
    input: 'service-cidr',
    message: `${range} has ${2 ** (32 - prefixLength(range))} addresses, and RKE2 needs the tenth for DNS. Use a /${SMALLEST_SERVICES} or larger, such as 10.43.0.0/16`,
  }
}

function servicesTooLarge(settings: Partial<Settings>): InputError | undefined {
  const { 'service-cidr': range, 'rke2-version': version = '' } = settings
  const [, minor] = /^v1\.(\d+)/.exec(version) ?? []
  if (range === undefined || minor === undefined || Number(minor) >= WITHOUT_BITMAP) return undefined
  if (prefixLength(range) >= LARGEST_SERVICES) return undefined
  return {
    input: 'service-cidr',
    message: `${range} is larger than the /${LARGEST_SERVICES} that Kubernetes allows before 1.${WITHOUT_BITMAP}. Use a /${LARGEST_SERVICES} or smaller, such as 10.43.0.0/16`,
  }
}
