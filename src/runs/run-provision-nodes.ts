import type { Kit } from '../kit/define-action.ts'
import type { ClusterOutput } from './cluster-outputs.ts'
import { type CostOutput, estimateAndReportCost } from './cost-estimate.ts'
import type { Inputs } from './read-spec.ts'
import { runPhase } from './run-phase.ts'

/** Provisions the nodes and reports what they cost. */
export const runProvisionNodes = (given: Inputs, kit: Kit<ClusterOutput | CostOutput>): Promise<void> =>
  runPhase('provision-nodes', given, kit, (context) => estimateAndReportCost(context, kit))
