import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../src/context/context.ts'
import { runPhases } from '../../src/context/phase.ts'

/** The error that provisioning fails with. */
export const provisionError = (context: Context) =>
  runPhases([provisionNodes], context).catch((error: unknown) => error)
