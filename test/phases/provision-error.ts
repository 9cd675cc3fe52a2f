import type { Context } from '../../src/context/context.ts'
import { runPhases } from '../../src/context/phase.ts'
import { provisionNodes } from '../../src/phases/provision-nodes.ts'
import { describeError } from '../../src/runtime/errors.ts'

/** What the user reads when provisioning fails. */
export const provisionError = async (context: Context) =>
  describeError(await runPhases([provisionNodes], context).catch((error: unknown) => error))
