import type { Context } from '../context/context.ts'
import { abandonedRules, formatRule, type GroupRule } from '../decisions/network/group-rules.ts'
import { ignoreErrors } from '../platform/aws/errors.ts'
import { revokeRules } from '../platform/aws/ingress-rules.ts'
import { findClusterGroups } from '../platform/aws/security-groups.ts'

type CloseContext = Pick<Context, 'aws' | 'log'> & { readonly cluster: string }

/** Revokes the chosen inbound rules of each of a cluster's security groups, unless it is deleted meanwhile. */
export async function closeRules(
  { aws, cluster, log }: CloseContext,
  choose: (rules: readonly GroupRule[]) => readonly GroupRule[],
): Promise<void> {
  for (const { id, rules } of await findClusterGroups(aws.ec2, cluster)) {
    const chosen = choose(rules)
    await ignoreErrors(['InvalidGroup.NotFound'], revokeRules(aws.ec2, id, chosen))
    if (chosen.length) log.info(`closed in ${id}: ${chosen.map(formatRule).join(', ')}`)
  }
}

/** Closes the addresses of lost runners, and those that people have stopped asking for. The run must hold the cluster's lease. */
export const closeAbandoned = (context: CloseContext & Pick<Context, 'clock' | 'run'>): Promise<void> =>
  closeRules(context, (rules) => abandonedRules(rules, context.run, context.clock.now()))
