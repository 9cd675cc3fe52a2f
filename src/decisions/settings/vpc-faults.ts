import { overlap } from '../values/cidr.ts'
import type { Fault, Settings } from './settings.ts'

/** Network settings that can't be combined. Settings that are invalid by themselves may be missing here. */
export function networkContradictions(settings: Partial<Settings>): Fault[] {
  if (!settings['create-vpc']) return []
  const { 'vpc-id': vpcId, 'subnet-ids': subnetIds, 'vpc-cidr': own } = settings
  const named = [
    ...(vpcId ? ['vpc-id'] : []),
    ...(subnetIds?.length ? ['subnet-ids'] : []),
    ...(settings['security-group-ids']?.length ? ['security-group-ids'] : []),
  ]
  const shared = (['cluster-cidr', 'service-cidr'] as const).filter((name) => {
    const range = settings[name]
    return own !== undefined && range !== undefined && overlap(own, range)
  })
  return [
    ...(named.length
      ? [
          {
            input: 'create-vpc',
            message: `can’t be combined with ${named.join(' and ')}. Remove one of them`,
          },
        ]
      : []),
    ...(settings['create-endpoints']
      ? [
          {
            input: 'create-endpoints',
            message: 'create-vpc creates public subnets, which need no endpoints. Remove this setting',
          },
        ]
      : []),
    ...shared.map((name) => ({
      input: 'vpc-cidr',
      message: `${own} overlaps ${name} ${settings[name]}. Nodes, pods and services need separate ranges. Use another range, such as 10.40.0.0/16`,
    })),
  ]
}
