import type { ResolvedContext } from '../context/context.ts'
import { UserError } from '../runtime/errors.ts'
import { step } from '../runtime/next-step.ts'
import { keptNames, parseStored, unknownIn } from './stored/kept-settings.ts'

/** The settings whose real value is unknown, so that `spec` has only a default. Nothing may be removed because of such a default. */
export const unknownSettings = ({ changes }: ResolvedContext): readonly string[] =>
  changes.areLost ? keptNames : unknownIn(parseStored(changes.after).settings)

/** @throws UserError if a new machine would get a default in the place of what the other machines have */
export function assertLaunchable({ spec, changes }: ResolvedContext): void {
  if (changes.unknown.length)
    throw new UserError(
      `${spec.clusterName} has no stored values for these settings, which new machines need: ${changes.unknown.join(', ')}`,
      {
        code: 'settings-unknown',
        hint: `No node was added. Run ${step('cluster')} once with the values that the cluster was created with.`,
      },
    )
}

/** Lets `assertLaunchable` also count the settings for which only later steps have inputs. */
export function withAllUnknown(context: ResolvedContext): ResolvedContext {
  const { changes } = context
  const unknown = unknownIn(parseStored(changes.after).settings).filter(
    (name) => name !== 'ttl' && !(name in changes.chosen),
  )
  return { ...context, changes: { ...changes, unknown } }
}
