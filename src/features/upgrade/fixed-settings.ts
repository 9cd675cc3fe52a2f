import type { ConfigChange } from '../../decisions/node-config/config-change.ts'
import type { Rke2Settings } from '../../decisions/rke2/rke2-settings.ts'

/** Settings of RKE2 that a cluster keeps for life: the address of a Service can't change, and running pods keep both in their resolv.conf. */
export const FIXED_KEYS = ['cluster-domain', 'cluster-dns'] as const

type Fixed = { readonly [Key in (typeof FIXED_KEYS)[number]]?: string | undefined }

/** RKE2 takes the tenth address of the range (k3s, pkg/cli/server/server.go). */
const defaultDns = (serviceCidr: string) =>
  serviceCidr.replace(/\d+\/\d+$/, (end) => String(Number.parseInt(end, 10) + 10))

/** A line for each of these settings that a change would give another value. @param present what the cluster has, as far as that is known */
export function fixedSettingFaults(
  { keys, values }: ConfigChange,
  present: Fixed,
  serviceCidr: string,
): { key: string; message: string }[] {
  const after: Rke2Settings = {
    'cluster-domain': 'cluster.local',
    'cluster-dns': defaultDns(serviceCidr),
    ...values,
  }
  return FIXED_KEYS.filter(
    (key) => keys.includes(key) && present[key] && present[key] !== String(after[key]),
  ).map((key) => ({
    key,
    message: `"${key}" can’t change from ${present[key]} to ${after[key]} in a running cluster: set it to ${present[key]}, or create a new cluster`,
  }))
}
