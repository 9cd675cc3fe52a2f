import type { Phase } from '../../context/phase.ts'
import { lifecycleFor } from '../../phases/machine-lifecycle.ts'

/** Gives the cluster its machines. Done when every machine answers a command over SSM. */
export const provisionNodes: Phase = {
  name: 'provision-nodes',
  run: (context) => lifecycleFor(context.spec).provision(context),
}
