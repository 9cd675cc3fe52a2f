import { choice } from '../../decisions/values/values.ts'

/** An input of the actions that create a cluster. It is no setting, because a cluster does not keep it. */
export const cloudInput = {
  cloud: choice('aws', 'local')
    .optional()
    .describe(
      'Where the cluster runs: `aws`, or `local` for this runner until the job ends. `local` requires Linux and sudo, and defaults to one server. Default: `aws`, unless an earlier step chose `local`.',
    ),
}
