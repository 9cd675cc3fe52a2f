import { at } from '../../../decisions/cilium/cilium-rules.ts'
import { faultIf } from '../../../decisions/settings/fault-if.ts'
import { allSettings, type Fault, type Settings } from '../../../decisions/settings/settings.ts'
import { chosenMachines } from '../../../decisions/settings/topology.ts'
import { overlap } from '../../../decisions/values/cidr.ts'

/** The range of every tailnet, and of Headscale too. */
const TAILNET = '100.64.0.0/10'

const TWICE =
  'Tailscale already encrypts all traffic between the machines, and encrypting twice costs most of the throughput'

/** Settings that don't fit the way in which machines reach one another. */
export function meshFaults(settings: Partial<Settings>): Fault[] {
  const { machines, balancer, mesh } = chosenMachines(settings)
  if (mesh === 'none') return []
  const ranges = (['cluster-cidr', 'service-cidr'] as const).filter((input) =>
    overlap(settings[input] ?? allSettings.shape[input].parse(undefined), TAILNET),
  )
  return [
    ...faultIf(
      machines === 'ec2',
      'mesh',
      'tailscale is for your own machines, because EC2 instances already share a VPC. Remove it, or set machines: own',
    ),
    ...faultIf(
      balancer === 'nginx',
      'balancer',
      'nginx needs all machines in one network, because its address moves between two of them. Choose none, or mesh: none',
    ),
    ...faultIf(settings.wireguard, 'wireguard', `${TWICE}. Remove this setting`),
    ...faultIf(
      at(settings['cilium-values'] ?? {}, 'encryption.enabled') === true,
      'cilium-values',
      `encryption.enabled: ${TWICE}. Remove this setting`,
    ),
    ...ranges.map((input) => ({
      input,
      message: `${settings[input]} overlaps ${TAILNET}, which Tailscale uses. Choose another range, such as 10.42.0.0/16 for pods`,
    })),
  ]
}
