import type { Context } from '../../context/context.ts'
import type { Step } from '../../context/phase.ts'
import { jobFiles } from '../../platform/github/job-files.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { hasDrills, type VerifyInputs } from '../../verify/verify-inputs.ts'
import { resumeRecording } from './recording.ts'

/** The steps that follow every verification of our own clusters, in verify-ha and in the frame. */
export const endVerification = (context: Context, inputs: VerifyInputs, io: ActionIo): Step[] => [
  // A server that a drill has powered off has lost its recorder.
  { if: 'always', run: async () => hasDrills(inputs) && resumeRecording(context, io) },
  // With a probe, it may be the application that has failed.
  { if: 'failure', run: async () => inputs.probe ?? jobFiles.clusterFailed.set(io.env) },
]
