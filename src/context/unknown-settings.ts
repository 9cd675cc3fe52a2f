import { keptNames, parseStored, unknownIn } from '../decisions/settings/kept-settings.ts'
import type { Context } from './context.ts'

/** The settings for which `spec` has a default in the place of the cluster's value. Nothing may be taken away on their account. */
export const unknownSettings = ({ changes }: Context): readonly string[] =>
  changes && !changes.areLost ? unknownIn(parseStored(changes.after).settings) : keptNames
