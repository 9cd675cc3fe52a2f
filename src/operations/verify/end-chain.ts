import type { Context } from '../../context/context.ts'
import { runSteps } from '../../context/phase.ts'
import { withExpiryExtended } from '../../phases/lifetime/ensure-expiry.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { noteClusterFailure } from '../../platform/github/cluster-failure.ts'
import { type Chain, updateJobCluster } from '../../platform/github/job-clusters.ts'
import type { Kit } from '../../runtime/define-action.ts'
import type { ReportOutput } from '../../verify/publish-report.ts'
import { hasDrills, type VerifyInputs } from '../../verify/verify-inputs.ts'
import { verifyRun } from '../../verify/verify-run.ts'
import { startRecording } from '../frame/recording.ts'

/**
 * Verifies the cluster that this job's steps have started, as `up` would: with start-up times, the comparison with a restored backup, and
 * `hold-on-failure`. Later verifications in the job are plain ones.
 * @throws UserError when the verdict is fail
 */
export function endChain(
  context: Context,
  chain: Chain,
  inputs: VerifyInputs,
  kit: Kit<ReportOutput>,
): Promise<void> {
  updateJobCluster(kit.env, context.spec.clusterName, { chain: undefined })
  return withExpiryExtended(context, () =>
    runSteps([
      () => verifyRun(context, { ...inputs, 'wait-for': 'verified', restored: chain.isRestored }, kit, chain),
      // A server that a drill has powered off has lost its recorder.
      async () => hasDrills(inputs) && startRecording(context, kit),
      // With a probe, it may be the application that has failed.
      { if: 'failure', run: async () => inputs.probe ?? noteClusterFailure(kit.env) },
      ...holdOnFailure(context),
    ]),
  )
}
