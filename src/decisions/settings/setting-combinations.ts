import {
  balancerSettingsWithoutBalancer,
  exposeFaults,
  pairFaults,
  publicWithoutRanges,
} from '../../features/load-balancer/decisions/balancer-faults.ts'
import { meshFaults } from '../../features/own-machines/decisions/mesh-faults.ts'
import { ciliumFaults } from '../cilium/cilium-values.ts'
import { timeoutFaults } from '../rke2/network-timeouts.ts'
import { mergeSettings } from '../rke2/rke2-settings.ts'
import { OWN_PATH } from '../state/names.ts'
import { serverTaintFault } from '../values/labels.ts'
import type { YamlObject } from '../values/yaml-object.ts'
import { rangeFaults } from './address-ranges.ts'
import { agentsIn } from './agent-groups.ts'
import { entries } from './inputs.ts'
import { RKE2_FILES, rke2Faults } from './rke2-faults.ts'
import { allSettings, type Fault, type Settings } from './settings.ts'
import { type ChosenMachines, chosenMachines, defaultCounts } from './topology.ts'
import { networkContradictions } from './vpc-faults.ts'

/** Rules that involve more than one setting. Settings that are invalid by themselves may be missing here. */
export function validateCombinations(given: Partial<Settings>): Fault[] {
  const settings = { ...given, machines: chosenMachines(given).machines }
  const single = [publicWithoutRanges, conflictingAgentCounts]
  return [
    ...rangeFaults(settings),
    ...single.flatMap((rule) => rule(settings) ?? []),
    ...unusedRoleSettings(settings),
    ...balancerSettingsWithoutBalancer(settings),
    ...pairFaults(settings),
    ...meshFaults(settings),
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
function wrongTimeouts(settings: Partial<Settings>): Fault[] {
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
function tagsWithoutVolumes({ storage, tags = [] }: Partial<Settings>): Fault[] {
  if (storage !== 'ebs') return []
  return tags
    .filter((tag) => /^(kubernetes\.io|ebs\.csi\.aws\.com\/|CSIVolumeName=)/.test(tag))
    .map((tag) => ({
      input: 'tags',
      message: `"${tag}": the EBS CSI driver sets tags of this kind itself. Remove the tag, or choose another storage`,
    }))
}

function unusedRoleSettings(settings: Partial<Settings>): Fault[] {
  if (!settings['instance-profile']) return []
  const { 'permissions-boundary': boundary, 'iam-path': path = OWN_PATH } = settings
  const message =
    'only applies to the role that rke2-action creates, but instance-profile uses your own. Remove one of them'
  return [
    ...(boundary ? [{ input: 'permissions-boundary', message }] : []),
    ...(path === OWN_PATH ? [] : [{ input: 'iam-path', message }]),
  ]
}

/** GitHub passes a default like a value that the user wrote, so the default of `agents` is no contradiction. */
function conflictingAgentCounts({ agents, 'node-groups': groups }: Partial<Settings>): Fault | undefined {
  if (agents === undefined || !groups?.length) return undefined
  if ([agentsIn(groups), defaultCounts({}).agents].includes(agents)) return undefined
  return {
    input: 'agents',
    message: `node-groups has ${agentsIn(groups)} agents, but agents is ${agents}. Remove agents`,
  }
}

/** Validates the merged values, as the chart gets them. */
function wrongCiliumValues(settings: Partial<Settings>): Fault[] {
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
function taintsWithoutNetwork(settings: Partial<Settings>): Fault[] {
  if (settings.agents === 0 && !settings['node-groups']?.length) return []
  return (settings['server-taints'] ?? []).flatMap((taint) => {
    const message = serverTaintFault(taint)
    return message ? [{ input: 'server-taints', message }] : []
  })
}

/** Settings without an effect on the chosen machines. GitHub passes a default like a value that the user wrote, so it is no fault. */
function unusedSettings(settings: Partial<Settings>): Fault[] {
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

const choicesForEc2 = (settings: Partial<Settings>): Fault[] =>
  Object.entries(FOR_EC2)
    .filter(([input, [value]]) => settings[input as keyof typeof FOR_EC2] === value)
    .map(([input, [value, remedy]]) => ({
      input,
      message: `${value} is for EC2 instances. On your own machines, ${remedy}`,
    }))
