import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import type { Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import type { ClusterNode, ClusterNodes } from '../../decisions/state/nodes.ts'
import type { Application } from '../diagnosis/application.ts'

export interface DrillContext extends CheckContext {
  /** The pods behind the probe's URL before the drill; undefined if they are unknown. */
  readonly application?: Application | undefined
}

/** A check that breaks something on purpose, measures the effect, and repairs it. */
export interface Drill {
  /** Kebab-case, also the file name. */
  readonly name: string
  readonly claim: string
  /** The nodes that it powers off if the context names one as `victim`. */
  candidates?(nodes: ClusterNodes): readonly ClusterNode[]
  /**
   * Runs only after every check has passed. It repairs what it broke, also if it throws or is cancelled.
   * @param longestWriteGap seconds
   */
  run(context: DrillContext, longestWriteGap: number): Promise<Verdict>
}
