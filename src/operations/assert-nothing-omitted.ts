import type { Context } from '../context/context.ts'
import { agentGroups } from '../decisions/settings/agent-groups.ts'
import { describeGroupChoice, omittedGroups } from '../decisions/settings/group-changes.ts'
import { parseSettings } from '../decisions/settings/kept-settings.ts'
import { omittedComponents } from '../decisions/settings/omitted-components.ts'
import type { InputError } from '../decisions/settings/settings.ts'
import { specOf } from '../decisions/settings/spec.ts'
import { UserError } from '../runtime/errors.ts'
import { pluralize } from '../runtime/pluralize.ts'

/**
 * A new value of a setting replaces the whole previous one, but omitting a part must not remove it.
 * @param confirmsRemovals whether the operation itself asks before it removes a group of agents
 * @throws UserError if a running cluster would lose a component or a group
 */
export async function assertNothingOmitted(context: Context, confirmsRemovals = false): Promise<void> {
  const { changes, spec } = context
  if (changes?.progress !== 'started' || !changes.view.hasNodes) return
  const faults = [
    ...omittedComponents(specOf(parseSettings(changes.stored ?? '{}')), spec),
    ...(confirmsRemovals ? [] : await groupFaults(context)),
  ]
  if (!faults.length) return
  const lines = faults.map(({ input, message }) => `  ${input}: ${message}`)
  throw new UserError(`the new settings leave out parts of ${spec.clusterName}:\n${lines.join('\n')}`, {
    code: 'settings-omitted',
    faults,
    hint: 'Nothing was changed. Add what is missing, and try again.',
  })
}

async function groupFaults({ changes, nodes, spec }: Context): Promise<InputError[]> {
  if (!changes || !('node-groups' in changes.chosen)) return []
  const defined = agentGroups(spec).map(({ name }) => name)
  return omittedGroups(changes.chosen, (await nodes()).agents)
    .filter(({ name }) => !defined.includes(name))
    .map((group) => ({
      input: 'node-groups',
      message: `the group ${group.name} is missing, but has ${pluralize(group.members.length, 'machine')}. ${describeGroupChoice(group)}`,
    }))
}
