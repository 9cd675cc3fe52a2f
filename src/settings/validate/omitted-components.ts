import { at } from '../../decisions/cilium/cilium-rules.ts'
import { ciliumValues } from '../../decisions/cilium/cilium-values.ts'
import { mergeSettings, serverInput, withoutPlus } from '../../decisions/rke2/rke2-settings.ts'
import type { InputError } from '../table/settings.ts'
import type { ClusterSpec } from '../table/spec.ts'

/** Keys of RKE2's config.yaml that install a component or upload backups, each with the value that turns that off. */
const RKE2_COMPONENTS: Readonly<Record<string, string>> = {
  'ingress-controller': 'none',
  cni: 'cilium',
  'enable-servicelb': 'false',
  'embedded-registry': 'false',
  'etcd-s3': 'false',
}

/** Values that are off in RKE2's chart, and that run a component or carry an application's traffic. */
const CILIUM_COMPONENTS = [
  'authentication.mutual.spire.enabled',
  'bgpControlPlane.enabled',
  'clustermesh.useAPIServer',
  'egressGateway.enabled',
  'encryption.enabled',
  'gatewayAPI.enabled',
  'hostFirewall.enabled',
  'hubble.enabled',
  'hubble.relay.enabled',
  'hubble.ui.enabled',
  'ingressController.enabled',
  'l2announcements.enabled',
  'localRedirectPolicies.enabled',
  'standaloneDnsProxy.enabled',
]

/** A new file replaces the whole previous one. This finds the running components that it would remove only by not mentioning them. */
export const omittedComponents = (before: ClusterSpec, after: ClusterSpec): InputError[] => [
  ...omittedInRke2(before, after),
  ...omittedInCilium(before, after),
]

function omittedInRke2(before: ClusterSpec, after: ClusterSpec): InputError[] {
  const current = mergeSettings(before.rke2Config, before.rke2ServerConfig)
  const kept = Object.keys({ ...after.rke2Config, ...after.rke2ServerConfig }).map(withoutPlus)
  return Object.entries(RKE2_COMPONENTS).flatMap(([key, off]) => {
    const items = [current[key] ?? off].flat().map(String)
    const value = items.length > 1 ? `[${items.join(', ')}]` : (items[0] ?? off)
    if (kept.includes(key) || value.toLowerCase() === off) return []
    return omissionFault(serverInput(before.rke2ServerConfig, key), key, value, off)
  })
}

function omittedInCilium(before: ClusterSpec, after: ClusterSpec): InputError[] {
  // A new `hubble` or `wireguard` is no omission.
  const values = ciliumValues({ ...before, ciliumValues: after.ciliumValues })
  return CILIUM_COMPONENTS.filter(
    (path) => at(before.ciliumValues, path) === true && at(values, path) === undefined,
  ).map((path) => omissionFault('cilium-values', path, 'true', 'false'))
}

const omissionFault = (input: string, key: string, value: string, off: string): InputError => ({
  input,
  message: `"${key}" is missing, but the cluster runs with ${value}. Set it to ${value} to keep the component, or to ${off} to remove it`,
})
