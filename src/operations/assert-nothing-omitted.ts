import type { ResolvedContext } from '../context/context.ts'
import { UserError } from '../runtime/errors.ts'
import { pluralize } from '../runtime/pluralize.ts'
import { describeGroupChoice, omittedGroups } from '../settings/resolve/group-changes.ts'
import type { Intent } from '../settings/resolve/intent.ts'
import { parseSettings } from '../settings/stored/kept-settings.ts'
import type { InputError } from '../settings/table/settings.ts'
import { specOf } from '../settings/table/spec.ts'
import { omittedComponents } from '../settings/validate/omitted-components.ts'
import { agentGroups } from '../settings/values/agent-groups.ts'

/**
 * A new value of a setting replaces the whole previous one, but omitting a part must not remove it.
 * @throws UserError if a running cluster would lose a component or a group
 */
export async function assertNothingOmitted(context: ResolvedContext, intent: Intent): Promise<void> {
  const { changes, spec } = context
  if (changes.progress !== 'started' || !changes.view.hasNodes) return
  const faults = [
    ...omittedComponents(specOf(parseSettings(changes.stored ?? '{}')), spec),
    // `scale` asks before it removes a group.
    ...(intent === 'scale' ? [] : await groupFaults(context)),
  ]
  if (!faults.length) return
  const lines = faults.map(({ input, message }) => `  ${input}: ${message}`)
  throw new UserError(`the new settings leave out parts of ${spec.clusterName}:\n${lines.join('\n')}`, {
    code: 'settings-omitted',
    faults,
    hint: 'Nothing was changed. Add what is missing, and try again.',
  })
}

async function groupFaults({ changes, nodes, spec }: ResolvedContext): Promise<InputError[]> {
  if (!('node-groups' in changes.chosen)) return []
  const defined = agentGroups(spec).map(({ name }) => name)
  return omittedGroups(changes.chosen, (await nodes()).agents)
    .filter(({ name }) => !defined.includes(name))
    .map((group) => ({
      input: 'node-groups',
      message: `the group ${group.name} is missing, but has ${pluralize(group.members.length, 'machine')}. ${describeGroupChoice(group)}`,
    }))
}
