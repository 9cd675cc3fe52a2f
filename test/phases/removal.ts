import { teardown } from '../../src/actions/teardown/teardown.ts'
import type { Context } from '../../src/context/context.ts'

/** The reason of a teardown that the user has asked for. */
export const reason = { because: 'named', by: 'cluster-name' } as const

/** The changes of a run that gives a smaller number of agents. */
export const SMALLER = {
  chosen: { agents: 1 },
  cilium: [],
  unknown: [],
  reverted: [],
  ordered: [],
  outdated: new Map(),
}

/** What a teardown or a sweep of a context's cluster needs. */
export const removalOf = ({ aws, clock, log, run, signal, spec }: Context, more: object = {}) => ({
  ...{ cluster: spec.clusterName, aws, clock, log, run, signal, reason, timeout: 20, dryRun: false },
  ...more,
})

export const tearDown = (context: Context, timeout = 20) => teardown(removalOf(context, { timeout }))
