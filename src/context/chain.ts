import { unappliedChange } from '../decisions/settings/desired-settings.ts'
import type { KnownSettings } from '../decisions/settings/kept-settings.ts'
import { type Chain, readJobClusters } from '../platform/github/job-clusters.ts'
import type { Env } from '../platform/github/job-files.ts'
import { type Given, NOT_GIVEN } from '../runtime/inputs.ts'
import type { ClusterRef, Context } from './context.ts'
import type { Requested } from './read-spec.ts'

// A chain is the steps of one job from provision-nodes to verify-ha. Together they do what the root action does.

/** The chain that this job has begun on the cluster, if it has come exactly this far. */
export function findChain(
  { aws, spec }: Context<ClusterRef>,
  env: Env,
  stage: Chain['stage'],
): Chain | undefined {
  const { chain } = readJobClusters(env).find(({ name }) => name === spec.clusterName) ?? {}
  return chain?.stage === stage && chain.region === aws.region ? chain : undefined
}

/** The cluster doesn't store these, and a later phase needs them. */
const OF_THE_RUN = ['manifests', 'join', 'images', 'api-access']
/** As inputs, these are for their own step. */
const OF_EACH_STEP = ['timeout', 'hold-on-failure']

/**
 * The settings that later steps can't read from the cluster. Those that need a restart are among them: a running cluster stores them as
 * pending, and nodes that join in this run get them.
 */
export const settingsToPassOn = (chosen: KnownSettings, given: Given): KnownSettings =>
  Object.fromEntries(
    Object.entries(chosen).filter(
      ([name]) =>
        OF_THE_RUN.includes(name) ||
        unappliedChange(name)?.restarts ||
        (OF_EACH_STEP.includes(name) && (given[name] ?? NOT_GIVEN) === NOT_GIVEN),
    ),
  )

/** Adds the settings of earlier steps to a step's own, which win. */
export const withChainSettings = (requested: Requested, chain: Chain | undefined): Requested => ({
  ...requested,
  chosen: { ...chain?.settings, ...requested.chosen },
})
