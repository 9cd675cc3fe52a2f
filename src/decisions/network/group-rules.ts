import { distinct } from '../../runtime/distinct.ts'
import { ALLOWED, RUNNER } from '../../settings/table/access.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { EXPOSED, exposingRules } from '../../settings/values/exposed-ports.ts'
import { BALANCED_PORTS, INGRESS_RULES, isBalanced } from './port-matrix.ts'
import { BETWEEN_NODES, rulesBetweenNodes } from './ports-between-nodes.ts'
import {
  type Claim,
  describeClaims,
  formatClaims,
  hasExpired,
  isJobRule,
  isRuleOfRun,
  newClaim,
  readClaims,
} from './runner-rules.ts'

/** An inbound rule of a security group. */
export interface GroupRule {
  readonly protocol: string
  readonly ports: readonly [number, number]
  /** A CIDR range, or the id of a security group. */
  readonly source: string
  readonly description: string
}

// Only its description tells a rule of ours from one that somebody else added, so this text is a stored format.
const CLIENT = 'may reach the cluster'

type AccessSpec = Pick<ClusterSpec, 'allowedCidrs' | 'expose' | 'exposeCidrs' | 'portsBetweenNodes'>

/** The ranges outside the VPC that may reach the API, and the exposed ports. They may include `runner`. */
export function requestedRanges({
  allowedCidrs,
  expose,
  exposeCidrs,
}: Omit<AccessSpec, 'portsBetweenNodes'>) {
  const exposed = distinct(exposeCidrs.flatMap((range) => (range === ALLOWED ? allowedCidrs : range)))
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

/** What `runner` stands for in a run. */
export interface Runner {
  readonly source: string
  /** That of a rule which ends with the job or command. */
  readonly description: string
  /** Set outside of CI. A person who has not asked for `runner` in this run only renews a claim on this address. */
  readonly person?: { readonly id: string; readonly hasAsked: boolean } | undefined
}

interface RuleSituation {
  readonly existing: readonly GroupRule[]
  readonly desired: readonly GroupRule[]
  readonly runner?: Runner | undefined
  /** Settings whose values are not known. Their rules stay. */
  readonly unknown: readonly string[]
  /** Milliseconds since the epoch. */
  readonly now: number
}

/** The claims on a rule after this run. One without an end gets that of a new claim. */
function claimsAfter(rule: GroupRule, { runner, now }: RuleSituation): Claim[] {
  const claims = readClaims(rule.description)
    .filter((claim) => !hasExpired(claim, now))
    .map((claim) => (claim.until ? claim : newClaim(claim.person, now)))
  if (!runner?.person) return claims
  const own = newClaim(runner.person.id, now)
  const isOwn = ({ person }: Claim) => person === own.person
  if (rule.source !== runner.source)
    return runner.person.hasAsked ? claims.filter((one) => !isOwn(one)) : claims
  if (claims.some(isOwn)) return claims.map((one) => (isOwn(one) ? own : one))
  return runner.person.hasAsked ? [...claims, own] : claims
}

/** The rules that one port has for `runner`: those of people, and then that of this job or command. */
function rulesForRunner(template: GroupRule, situation: RuleSituation): GroupRule[] {
  const { existing, runner } = situation
  const own = runner ? [{ ...template, source: runner.source, description: runner.description }] : []
  const ofPeople = existing.filter(
    ({ description, ports }) => ports[0] === template.ports[0] && readClaims(description).length,
  )
  const claimed = [...ofPeople, ...own].flatMap((rule) => {
    const claims = claimsAfter(rule, situation)
    return claims.length ? { ...rule, description: describeClaims(claims) } : []
  })
  return [...claimed, ...own]
}

/**
 * What to revoke from a group, and what to authorize. A rule that gets another description is in both lists. Rules that others made stay.
 * Another job's address goes: that job has ended without its post step, or this run would not hold the cluster's lease.
 */
export function planRules(situation: RuleSituation) {
  const { existing, desired, unknown } = situation
  // An address has one rule for a port, so the one that lasts longest comes first.
  const wanted = withoutDuplicates([
    ...desired.filter(({ source }) => source !== RUNNER),
    ...desired.filter(({ source }) => source === RUNNER).flatMap((rule) => rulesForRunner(rule, situation)),
  ])
  const isWanted = (rule: GroupRule) =>
    wanted.some((one) => isSameRule(one, rule) && (isGroupRule(rule) || one.description === rule.description))
  const revoke = existing.filter((rule) => {
    const settings = findSettings(rule)
    return settings && !settings.some((name) => unknown.includes(name)) && !isWanted(rule)
  })
  const kept = existing.filter((rule) => !revoke.includes(rule))
  return { kept, revoke, authorize: wanted.filter((rule) => !kept.some((one) => isSameRule(one, rule))) }
}

/** The rules for `runner` that nobody needs any more, for a run that holds the cluster's lease. */
export const abandonedRules = (rules: readonly GroupRule[], run: { id: string }, now: number): GroupRule[] =>
  rules.filter(({ description }) => {
    if (isJobRule(description)) return !isRuleOfRun(description, run)
    const claims = readClaims(description)
    return claims.length > 0 && claims.every((claim) => hasExpired(claim, now))
  })

/** `203.0.113.5/32 (me@laptop until 2027-01-31)`, once for each address that people have opened. */
export const describePeople = (rules: readonly GroupRule[]): string[] =>
  distinct(
    rules.flatMap(({ source, description }) => {
      const claims = readClaims(description)
      return claims.length ? `${source} (${formatClaims(claims)})` : []
    }),
  )

/** The settings that decide whether a rule stays. Undefined for one that RKE2 always needs, or that is not ours. */
function findSettings({ description, ports: [port] }: GroupRule): string[] | undefined {
  if (description === BETWEEN_NODES) return ['ports-between-nodes']
  if (description === EXPOSED) return ['expose']
  if (isJobRule(description) || readClaims(description).length) return []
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
