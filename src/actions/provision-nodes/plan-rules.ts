import type { ResolvedContext } from '../../context/context.ts'
import type { NewRules } from '../../decisions/machines/new-resources.ts'
import {
  describePeople,
  desiredRules,
  type GroupRule,
  planRules,
  type Runner,
} from '../../decisions/network/group-rules.ts'
import { describeJobRule } from '../../decisions/network/runner-rules.ts'
import { names } from '../../decisions/state/names.ts'
import { findClusterGroups } from '../../platform/aws/security-groups.ts'
import { isByHand } from '../../platform/github/run-identity.ts'
import { RUNNER } from '../../settings/table/access.ts'
import { unknownSettings } from '../../settings/unknown-settings.ts'
import type { Choice, ClientRanges } from './choose-machines.ts'

interface GroupRequest {
  readonly existing: readonly GroupRule[]
  readonly desired: readonly GroupRule[]
  readonly ranges: ClientRanges
}

/** What this run changes in one security group. */
export const planGroup = (context: ResolvedContext, { existing, desired, ranges }: GroupRequest) =>
  planRules({
    existing,
    desired,
    runner: ranges.runner === undefined ? undefined : runnerAt(context, ranges.runner),
    unknown: unknownSettings(context),
    now: context.clock.now(),
  })

/** A person's rule outlasts the command only if this command asks for `runner`, because a stored `runner` may have been meant for jobs. */
function runnerAt({ run, changes }: ResolvedContext, source: string): Runner {
  const hasAsked = [changes.chosen['allowed-cidrs'], changes.chosen['expose-cidrs']].flat().includes(RUNNER)
  return {
    source,
    description: describeJobRule(run),
    person: isByHand(run) ? { id: run.id, hasAsked } : undefined,
  }
}

/** The rules of the fullest security group to which this run adds any. Both groups have the same quota. */
export async function countRules(context: ResolvedContext, { network, ranges }: Choice): Promise<NewRules> {
  const { aws, spec } = context
  const found = await findClusterGroups(aws.ec2, spec.clusterName)
  const groupNamed = (name: string) =>
    found.find((one) => one.name === name) ?? { id: `sg-${name}`, rules: [] }
  const nodes = groupNamed(names.nodesSecurityGroup(spec.clusterName))
  const balancer = groupNamed(names.balancerSecurityGroup(spec.clusterName))
  const desired = desiredRules(spec, {
    nodesGroup: nodes.id,
    balancerGroup: spec.balancer === 'nlb' ? balancer.id : undefined,
    vpcRanges: network.cidrs,
  })
  const [fullest] = [
    planGroup(context, { existing: nodes.rules, desired: desired.nodes, ranges }),
    planGroup(context, { existing: balancer.rules, desired: desired.balancer, ranges }),
  ]
    .filter(({ authorize }) => authorize.length)
    .map(({ kept, authorize }) => ({
      kept: kept.length,
      added: authorize.length,
      people: describePeople([...kept, ...authorize]),
    }))
    .toSorted((a, b) => b.kept + b.added - (a.kept + a.added))
  return fullest ?? { kept: 0, added: 0, people: [] }
}
