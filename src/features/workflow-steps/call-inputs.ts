import * as z from 'zod'
import { verifyInputs } from '../../actions/verify-ha/verify-inputs.ts'
import { choice, duration } from '../../decisions/values/values.ts'
import { runEnv } from './secret-variables.ts'

const OF_CALL = 'The workflow’s input of this name.'

/** The inputs of a reusable workflow that its steps would refuse too late, or never see. */
export const callInputs = z.object({
  ...z.object(verifyInputs).pick({
    checks: true,
    profile: true,
    conformance: true,
    'connectivity-test': true,
    'skip-checks': true,
    'known-failures': true,
    'settle-time': true,
    drills: true,
    victim: true,
  }).shape,
  cloud: z
    .enum(['local', 'simulated'], { error: 'must be local or simulated. For AWS, call cluster-up' })
    .optional()
    .describe(OF_CALL),
  speed: z.string().optional().describe(OF_CALL),
  servers: z.string().optional().describe(OF_CALL),
  teardown: choice('on-failure', 'always', 'never').optional().describe(OF_CALL),
  ttl: duration.optional().describe(OF_CALL),
  config: z.string().optional().describe(OF_CALL),
  run: z.string().optional().describe(OF_CALL),
  'run-env': runEnv,
})
export type CallInputs = z.output<typeof callInputs>
