import type { ResolvedContext } from '../../context/context.ts'
import { allNodes, type ClusterNodes } from '../../decisions/state/nodes.ts'
import { UserError } from '../../runtime/errors.ts'
import { listNodes } from '../../runtime/name-ranges.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { parseSettings } from '../../settings/stored/kept-settings.ts'

/**
 * No role of ours may change a machine's groups, because the same permission could attach any group of the account.
 * @throws UserError while a machine has a group that this run removes from `security-group-ids`
 */
export function assertGroupsDetached({ spec, aws, changes }: ResolvedContext, nodes: ClusterNodes): void {
  // `up` replaces those machines.
  if (changes.appliesAll) return
  const before = [parseSettings(changes.stored ?? '{}')['security-group-ids'] ?? []].flat()
  const isRemoved = (id: string) => before.includes(id) && !spec.securityGroupIds.includes(id)
  const affected = allNodes(nodes).filter(({ securityGroups = [] }) => securityGroups.some(isRemoved))
  if (!affected.length) return
  const commands = affected.map(({ instanceId, securityGroups = [] }) => {
    const kept = securityGroups.filter((id) => !isRemoved(id)).join(' ')
    return `aws ec2 modify-instance-attribute --region ${aws.region} --instance-id ${instanceId} --groups ${kept}`
  })
  throw new UserError(
    `security-group-ids: a group that you removed is still attached to ${listNodes(affected)}`,
    {
      code: 'security-group-attached',
      hint: `Nothing was changed. Run ${step('cluster')} to replace those machines, or detach it and run ${thisStep()} again:\n${commands.join('\n')}`,
    },
  )
}
