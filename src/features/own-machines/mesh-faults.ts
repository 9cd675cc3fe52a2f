import { at } from '../../decisions/cilium/cilium-rules.ts'
import { overlap } from '../../decisions/values/cidr.ts'
import { compact } from '../../runtime/compact.ts'
import { networkSettings } from '../../settings/table/network.ts'
import type { InputError, Settings } from '../../settings/table/settings.ts'
import { chosenMachines } from '../../settings/table/topology.ts'

/** The range of every tailnet, and of Headscale too. */
export const TAILNET = '100.64.0.0/10'

const TWICE =
  'Tailscale already encrypts all traffic between the machines, and encrypting twice costs most of the throughput'

/** Settings that don't fit the way in which machines reach one another. */
export function meshFaults(settings: Partial<Settings>): InputError[] {
  const { machines, balancer, mesh } = chosenMachines(settings)
  if (mesh === 'none') return []
  const ranges = (['cluster-cidr', 'service-cidr'] as const).filter((input) =>
    overlap(settings[input] ?? networkSettings[input].schema.parse(undefined), TAILNET),
  )
  return compact([
    machines === 'ec2' && {
      input: 'mesh',
      message:
        'tailscale is for your own machines, because EC2 instances already share a VPC. Remove it, or set machines: own',
    },
    balancer === 'nginx' && {
      input: 'balancer',
      message:
        'nginx needs all machines in one network, because its address moves between two of them. Choose none, or mesh: none',
    },
    settings.wireguard && { input: 'wireguard', message: `${TWICE}. Remove this setting` },
    at(settings['cilium-values'] ?? {}, 'encryption.enabled') === true && {
      input: 'cilium-values',
      message: `encryption.enabled: ${TWICE}. Remove this setting`,
    },
    ...ranges.map((input) => ({
      input,
      message: `${settings[input]} overlaps ${TAILNET}, which Tailscale uses. Choose another range, such as 10.42.0.0/16 for pods`,
    })),
  ])
}
