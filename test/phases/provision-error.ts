import type { Context } from '../../src/context/context.ts'
import { runPhases } from '../../src/context/phase.ts'
import { provisionNodes } from '../../src/phases/provision-nodes.ts'

/** The error that provisioning fails with. */
export const provisionError = (context: Context) =>
  runPhases([provisionNodes], context).catch((error: unknown) => error)
