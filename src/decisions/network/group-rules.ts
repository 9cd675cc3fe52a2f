import { RUNNER } from '../settings/access.ts'
import { EXPOSED, exposingRules } from '../settings/exposed-ports.ts'
import type { ClusterSpec } from '../settings/spec.ts'
import { BALANCED_PORTS, INGRESS_RULES, isBalanced } from './port-matrix.ts'
import { BETWEEN_NODES, rulesBetweenNodes } from './ports-between-nodes.ts'

/** An inbound rule of a security group. */
export interface GroupRule {
  readonly protocol: string
  readonly ports: readonly [number, number]
  /** A CIDR range, or the id of a security group. */
  readonly source: string
  readonly description: string
}

// Only its description tells a rule of ours from one that somebody else added, so these texts are a stored format.
const CLIENT = 'may reach the cluster'
const JOB = 'rke2-action: runner of '
const PERSON = 'rke2-action: machine of '

// EC2 API reference, IpRange: up to 255 of these characters.
const describe = (text: string) => text.replace(/[^\w .:/@+=-]/g, '-').slice(0, 255)

/** The description of a rule that lasts until this job ends. */
export const describeJobRule = (run: { id: string; job?: string | undefined }): string =>
  describe(`${JOB}${run.job ? `job ${run.job} in ` : ''}${run.id}`)

/** The description of a rule that lasts until this person asks for another address, or `runner` leaves the setting. */
export const describePersonRule = (run: { id: string }): string => describe(`${PERSON}${run.id}`)

type AccessSpec = Pick<ClusterSpec, 'allowedCidrs' | 'expose' | 'exposeCidrs' | 'portsBetweenNodes'>

/** The ranges outside the VPC that may reach the API, and the exposed ports. They may include `runner`. */
export function requestedRanges({
  allowedCidrs,
  expose,
  exposeCidrs,
}: Omit<AccessSpec, 'portsBetweenNodes'>) {
  const exposed = exposeCidrs.length ? exposeCidrs : allowedCidrs
  return { allowed: allowedCidrs, exposed: expose.length ? exposed : [] }
}

export const allowsRunner = (spec: AccessSpec): boolean =>
  Object.values(requestedRanges(spec)).some((ranges) => ranges.includes(RUNNER))

interface Peers {
  readonly nodesGroup: string
  readonly balancerGroup: string | undefined
  readonly vpcRanges: readonly string[]
}

/** The rules that the settings ask for, by group. `runner` is left as their source. */
export function desiredRules(spec: AccessSpec, peers: Peers): Record<'nodes' | 'balancer', GroupRule[]> {
  const { allowed, exposed } = requestedRanges(spec)
  const fromClients = (ports: readonly number[], ranges: readonly string[]) =>
    ports.flatMap((port) =>
      [...peers.vpcRanges, ...ranges].map(
        (source): GroupRule => ({ protocol: 'tcp', ports: [port, port], source, description: CLIENT }),
      ),
    )
  const fromGroups = [
    ...INGRESS_RULES,
    ...exposingRules(spec.expose),
    ...rulesBetweenNodes(spec.portsBetweenNodes),
  ].flatMap(({ protocol, ports, from, why }) => {
    const source = peers[`${from}Group`]
    return source ? { protocol, ports, source, description: why } : []
  })
  // Without a load balancer clients use the API on the servers themselves; only nodes need the supervisor.
  if (!peers.balancerGroup) return { nodes: [...fromGroups, ...fromClients([6443], allowed)], balancer: [] }
  return {
    nodes: fromGroups,
    balancer: [...fromClients(BALANCED_PORTS, allowed), ...fromClients(spec.expose, exposed)],
  }
}

interface RuleSituation {
  readonly existing: readonly GroupRule[]
  readonly desired: readonly GroupRule[]
  /** What `runner` stands for in this run. */
  readonly runner?: Pick<GroupRule, 'source' | 'description'> | undefined
  /** Settings whose values are not known. Their rules stay. */
  readonly unknown: readonly string[]
}

/**
 * What to revoke from a group, and what to authorize after that. Rules that others made stay. Another job's address goes: that job has
 * ended without its post step, or this run would not hold the cluster's lease.
 */
export function planRules({ existing, desired, runner, unknown }: RuleSituation) {
  const forRunner = desired.filter(({ source }) => source === RUNNER)
  const ofOtherPeople = existing.filter(
    (rule) =>
      rule.description.startsWith(PERSON) &&
      rule.description !== runner?.description &&
      forRunner.some(({ ports }) => ports[0] === rule.ports[0]),
  )
  // An address has one rule for a port, so the one that lasts longest comes first.
  const wanted = withoutDuplicates([
    ...desired.filter(({ source }) => source !== RUNNER),
    ...ofOtherPeople,
    ...forRunner.map((rule) => ({ ...rule, ...runner })),
  ])
  const isWanted = (rule: GroupRule) =>
    wanted.some((one) => isSameRule(one, rule) && (isGroupRule(rule) || one.description === rule.description))
  const revoke = existing.filter((rule) => {
    const settings = findSettings(rule)
    return settings && !settings.some((name) => unknown.includes(name)) && !isWanted(rule)
  })
  const kept = existing.filter((rule) => !revoke.includes(rule))
  return { revoke, authorize: wanted.filter((rule) => !kept.some((one) => isSameRule(one, rule))) }
}

/** The settings that decide whether a rule stays. Undefined for one that RKE2 always needs, or that is not ours. */
function findSettings({ description, ports: [port] }: GroupRule): string[] | undefined {
  if (description === BETWEEN_NODES) return ['ports-between-nodes']
  if (description === EXPOSED) return ['expose']
  if (description.startsWith(JOB) || description.startsWith(PERSON)) return []
  if (description !== CLIENT) return undefined
  return isBalanced({ port }) ? ['allowed-cidrs'] : ['expose', 'expose-cidrs', 'allowed-cidrs']
}

export const isGroupRule = ({ source }: GroupRule): boolean => source.startsWith('sg-')

export const isSameRule = (one: GroupRule, other: GroupRule): boolean => formatRule(one) === formatRule(other)

const withoutDuplicates = (rules: readonly GroupRule[]) =>
  rules.filter((rule, index) => rules.findIndex((one) => isSameRule(one, rule)) === index)

/** `6443/tcp from 203.0.113.0/24` */
export const formatRule = ({ protocol, ports: [first, last], source }: GroupRule): string =>
  `${first === last ? first : `${first}-${last}`}/${protocol} from ${source}`
