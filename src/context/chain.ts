import { createHash } from 'node:crypto'
import type { Chain, JobCluster } from '../platform/github/job-files.ts'
import { readJobClusters, updateJobCluster } from '../platform/github/job-records.ts'
import type { Env } from '../platform/github/job-store.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { distinct } from '../runtime/distinct.ts'
import { type Given, NOT_GIVEN } from '../runtime/inputs.ts'
import { readRequest } from '../settings/read-request.ts'
import { unappliedChange } from '../settings/resolve/desired-settings.ts'
import { type KnownSettings, knownOf, pick } from '../settings/stored/kept-settings.ts'
import { describeSteps, isLate, stepOf } from '../settings/table/chain-steps.ts'
import type { ClusterRef, Context, ResolvedContext } from './context.ts'

// The six actions do together what the root action does. The cluster stores most settings, and the job passes on the rest.

/** What earlier steps of this job have noted about the cluster. */
export const findJobCluster = ({ aws, spec }: Context<ClusterRef>, env: Env): Partial<JobCluster> =>
  readJobClusters(env).find(
    ({ name, chain }) => name === spec.clusterName && (!chain || chain.region === aws.region),
  ) ?? {}

/** A hash that identifies a setting and its value, without keeping the value, which may be long or secret. */
export const hashSetting = ([name, value]: [string, unknown]): string =>
  createHash('sha256')
    .update(JSON.stringify([name, value]))
    .digest('hex')

/** A hash that records that an input has overridden a setting of this `config`. */
export const hashOverride = (name: string, given: Given): string =>
  hashSetting([`overridden ${name}`, given['config']])

/** What the job's next steps need to know about the settings of this one. */
export const hashSettings = (chosen: KnownSettings, given: Given): string[] => [
  ...Object.entries(chosen).map(hashSetting),
  ...(readRequest(given).requested.overridden ?? []).map((name) => hashOverride(name, given)),
]

/** The cluster doesn't store these, and a later phase needs them. */
const OF_THE_RUN = ['manifests', 'join', 'images', 'api-access']
/** Given as inputs, these apply to their own step only. From `config`, they are passed on. */
const OF_EACH_STEP = ['timeout', 'hold-on-failure']

/**
 * Tells the job's next steps what they can't read from the cluster. That includes settings that need a restart: a running cluster stores them
 * as pending, and nodes that join in this run get them.
 */
export function passOnSettings(
  context: ResolvedContext,
  env: Env,
  { step, given, start }: { step: string; given: Given; start?: Partial<Chain> },
): void {
  const { aws, changes, clock, spec } = context
  const { chain, seen = [] } = findJobCluster(context, env)
  const isLast = step === 'install-cilium'
  const chosen = changes.chosen
  const isPassedOn = (name: string) =>
    OF_EACH_STEP.includes(name)
      ? (given[name] ?? NOT_GIVEN) === NOT_GIVEN
      : !isLast && (OF_THE_RUN.includes(name) || unappliedChange(name)?.restarts)
  const names = Object.keys(chosen)
  const added = names.filter(
    (name) =>
      OF_THE_RUN.includes(name) && !seen.includes(hashSetting([name, chosen[name]])) && !isLate(name, step),
  )
  updateJobCluster(env, spec.clusterName, {
    seen: distinct([...seen, ...hashSettings(chosen, given)]),
    chain: {
      ...(chain ?? { ...CONTINUED, region: aws.region, startedAt: clock.now() }),
      ...start,
      ...(isLast && { stage: 'started', readyAt: chain?.readyAt ?? clock.now() }),
      settings: {
        ...knownOf(pick(chain?.settings ?? {}, OF_EACH_STEP)),
        ...pick(chosen, names.filter(isPassedOn)),
      },
      waiting: distinct([...(chain?.waiting ?? []), ...added]).filter((name) => stepOf(name) !== step),
    },
  })
}

const CONTINUED = {
  stage: 'provisioned',
  isContinued: true,
  isNew: false,
  isRestored: false,
  isLeftOnFailure: false,
} as const

/** In a post step: warns once about settings that wait for a step which this job has not run. */
export function endChain(cluster: string, { env, log }: ActionIo, hasSucceeded: boolean): void {
  const { chain } = readJobClusters(env).find(({ name }) => name === cluster) ?? {}
  if (!chain?.waiting?.length) return
  if (hasSucceeded)
    log.warning(
      `this job has not applied ${chain.waiting.join(', ')}, which ${cluster} doesn’t store. In the job that continues, give ${describeSteps(chain.waiting)}`,
    )
  updateJobCluster(env, cluster, { chain: undefined })
}
