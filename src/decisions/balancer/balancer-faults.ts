import { compact } from '../../runtime/compact.ts'
import { ALLOWED } from '../../settings/table/access.ts'
import { allSettings, type InputError, type Settings } from '../../settings/table/settings.ts'
import { chosenMachines } from '../../settings/table/topology.ts'
import { nodePortOf } from '../../settings/values/exposed-ports.ts'
import { names } from '../state/names.ts'
import { contains } from '../values/cidr.ts'

export function publicWithoutRanges(settings: Partial<Settings>): InputError | undefined {
  const ranges = settings['allowed-cidrs']
  if (settings['load-balancer'] !== 'internet-facing' || ranges === undefined || ranges.length)
    return undefined
  return {
    input: 'allowed-cidrs',
    message:
      'an internet-facing load balancer needs the ranges that may reach it, such as 203.0.113.0/24, or "runner" for this machine',
  }
}

/** A default can't be distinguished from the same value that the user wrote, so only the other value is an error. */
export function balancerSettingsWithoutBalancer(settings: Partial<Settings>): InputError[] {
  if (settings.balancer !== 'none' || settings.machines === 'own') return []
  const ofBalancer = { 'load-balancer': 'internet-facing', 'health-check': 'classic' } as const
  return Object.entries(ofBalancer)
    .filter(([input, value]) => settings[input as keyof typeof ofBalancer] === value)
    .map(([input, value]) => ({ input, message: `${value} has no effect with balancer: none. Remove it` }))
}

const NGINX_ON_EC2 =
  'nginx is for your own machines, because a VPC can’t route to a floating address. On EC2, choose nlb or none'

/** Rules for a pair of machines with nginx. An action without the input `balancer-address` doesn't need it. */
export function pairFaults(settings: Partial<Settings>): InputError[] {
  const { 'balancer-address': address } = settings
  const { machines, balancer } = chosenMachines(settings)
  if (balancer !== 'nginx') return []
  if (machines === 'ec2') return [{ input: 'balancer', message: NGINX_ON_EC2 }]
  const pods = (['cluster-cidr', 'service-cidr'] as const).filter(
    (name) =>
      address && contains(settings[name] ?? allSettings.shape[name].parse(undefined), `${address}/32`),
  )
  return compact([
    address === '' && {
      input: 'balancer-address',
      message:
        'is required with balancer: nginx. Use a free IPv4 address in the two machines’ network, such as 192.168.10.5',
    },
    ...pods.map((name) => ({
      input: 'balancer-address',
      message: `${address} is in ${name}. Choose an address in the machines’ network`,
    })),
  ])
}

const WITHOUT_NLB = {
  none: 'there is no load balancer. Remove this setting, or choose balancer: nlb',
  nginx:
    'the nginx machines only forward 6443 and 9345. Remove this setting, and point your DNS to the agents',
} as const

// AWS allows 32 characters in the name of a target group, which ends with the port.
const LONGEST_NAME = 32

export function exposeFaults(settings: Partial<Settings>): InputError[] {
  const { expose = [], 'expose-cidrs': ranges = [], 'cluster-name': name = '' } = settings
  if (!expose.length)
    return compact([
      ranges.some((range) => range !== ALLOWED) && {
        input: 'expose-cidrs',
        message: 'has no effect without expose. Set it to none',
      },
    ])
  const { balancer } = chosenMachines(settings)
  if (balancer !== 'nlb') return [{ input: 'expose', message: WITHOUT_NLB[balancer] }]
  return expose
    .map(nodePortOf)
    .filter((port) => names.targetGroup(name, port).length > LONGEST_NAME)
    .map((port) => ({
      input: 'expose',
      message: `${port}: with a port of ${String(port).length} digits, cluster-name can have at most ${LONGEST_NAME - names.targetGroup('', port).length} characters`,
    }))
}
