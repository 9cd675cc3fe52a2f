import type { ClusterNode, ClusterNodes } from '../../decisions/state/nodes.ts'
import type { CheckContext } from '../checks/probes/check-context.ts'
import type { Verdict } from '../checks/verdict/check.ts'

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
  run(context: CheckContext, longestWriteGap: number): Promise<Verdict>
}
