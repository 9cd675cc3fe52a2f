import { basename } from 'node:path'
import { findJobCluster, hashOverride, hashSetting } from '../../context/chain.ts'
import type { OpenedContext } from '../../context/context.ts'
import { withRunningVersions } from '../../context/running-versions.ts'
import { NEVER, timeFrom } from '../../decisions/state/expiry.ts'
import { names } from '../../decisions/state/names.ts'
import { excludes } from '../../decisions/values/version.ts'
import { ignoreErrors } from '../../platform/aws/errors.ts'
import { readSecret } from '../../platform/aws/parameters.ts'
import { readSettings } from '../../platform/aws/settings.ts'
import type { Env } from '../../platform/github/job-store.ts'
import { UserError } from '../../runtime/errors.ts'
import { type Given, NOT_GIVEN } from '../../runtime/inputs.ts'
import { isImplied, valuesOf } from '../resolve/desired-settings.ts'
import type { Requested } from '../resolve/request.ts'
import {
  isSame,
  isSameSetting,
  type KnownSettings,
  keptNames,
  parseStored,
  UNKNOWN,
  withoutUnknown,
} from '../stored/kept-settings.ts'
import { describeSteps, isLate, isUsedBy, stepOf } from '../table/chain-steps.ts'
import type { Settings } from '../table/settings.ts'
import { defaults, specOf } from '../table/spec.ts'
import { compareManifests } from './compare-manifests.ts'

type HasValue = (context: OpenedContext, given: Partial<Settings>, stored: KnownSettings) => Promise<boolean>

const serversOf = async ({ nodes }: OpenedContext) => (await nodes()).servers

/** Whether the cluster has this run's value, for the settings that it doesn't store as they are given. */
const HAS_VALUE: Readonly<Record<string, HasValue>> = {
  'rke2-version': async (context) =>
    (await serversOf(await withRunningVersions(context))).some(
      ({ rke2Version }) => !excludes(context.spec.rke2Version ?? rke2Version, rke2Version),
    ),
  protect: async (context) =>
    context.spec.protect === (await serversOf(context)).some(({ expiresAt }) => expiresAt === NEVER),
  // A cluster that keeps a later expiry doesn't store the `ttl`, and one that was extended stores a longer one.
  ttl: async (context, { ttl = 0 }, stored) => {
    const end = timeFrom(context.clock.now(), ttl)
    return (
      ttl <= Number(stored['ttl'] ?? ttl) ||
      (await serversOf(context)).some(({ expiresAt }) => expiresAt > end)
    )
  },
  registries: async ({ aws, spec }, { registries }) =>
    registries === ((await readSecret(aws.ssm, names.registries(spec.clusterName))) ?? ''),
  // For a folder, the snapshot that was chosen is stored.
  'restore-from': async (_, given, stored) =>
    String(stored['restore-from']).includes(basename(given['restore-from'] ?? '')),
}

/**
 * The settings of a step after provision-nodes: those of the job's earlier steps, and its own, which win.
 * @returns in `timely`, the names of the settings that are new to the cluster and can still be applied
 * @throws UserError if one comes too late, and the cluster doesn't have it
 */
export async function settingsOfStep(
  context: OpenedContext,
  requested: Requested,
  { step, env, given }: { step: string; env: Env; given: Given },
): Promise<Requested & { timely: string[] }> {
  const { chain, seen = [] } = findJobCluster(context, env)
  // A `config` that all steps share still has the value which an input of an earlier step has overridden.
  const isOverridden = (name: string) =>
    (given[name] ?? NOT_GIVEN) === NOT_GIVEN && seen.includes(hashOverride(name, given))
  const own = Object.fromEntries(Object.entries(requested.chosen).filter(([name]) => !isOverridden(name)))
  // A role that only verifies may not read what the cluster has.
  const { differing = [], unknown = [] } =
    (await ignoreErrors(['AccessDenied'], compareWithCluster(context, own, seen))) ?? {}
  // The inputs of verify-ha say what to expect.
  const isTooLate = (name: string) => isLate(name, step) && !(step === 'verify-ha' && isUsedBy(name, step))
  // If another job began the cluster, its steps may have had the same value.
  const hasBegun = chain ? !chain.isContinued : seen.length > 0
  const late = [...differing, ...(hasBegun ? unknown : [])].filter(isTooLate)
  if (late.length)
    throw new UserError(`${step} can’t apply ${late.join(', ')} to the whole cluster`, {
      code: 'setting-too-late',
      hint: `This step has changed nothing. ${describeRightSteps(late)}.`,
    })
  const doubtful = unknown.filter(isTooLate)
  if (doubtful.length)
    context.log.warning(
      `${step} can’t apply ${doubtful.join(', ')}. ${describeRightSteps(doubtful)}, if you haven’t`,
    )
  // The cluster stores the snapshot that was chosen, and a folder would look like a change of it.
  const { 'restore-from': _, ...chosen } = own
  return {
    ...requested,
    chosen: { ...chain?.settings, ...chosen },
    timely: [...differing, ...unknown].filter((name) => !isLate(name, step)),
  }
}

const describeRightSteps = (late: readonly string[]) =>
  `Give ${describeSteps(late)}${late.includes('teardown') ? ' (to delete the cluster in a later job, use actions/teardown)' : ''}`

/**
 * The names of the settings that the cluster doesn't have, and of those that neither it nor this job has a record of, such as `logs-of`.
 * @param seen what earlier steps of the job were given
 */
async function compareWithCluster(
  context: OpenedContext,
  chosen: KnownSettings,
  seen: readonly string[],
): Promise<{ differing?: string[]; unknown?: string[] }> {
  const given = Object.keys(chosen).filter((name) => stepOf(name) !== 'verify-ha')
  const text = given.length > 0 && (await readSettings(context.aws.ssm, context.spec.clusterName))
  if (!text || !(await serversOf(context)).length) return {}
  const { settings, pending } = parseStored(text)
  const current = withoutUnknown({ ...settings, ...pending.at(-1) })
  // Defaults depend on other settings, and only a spec has them all.
  const isStored = (name: string) =>
    settings[name] === UNKNOWN ||
    isImplied(name, chosen[name], current) ||
    isSameSetting(name, chosen[name], current[name]) ||
    isSame(valuesOf(specOf({ ...current, [name]: chosen[name] }), [name]), valuesOf(specOf(current), [name]))
  async function has(name: string): Promise<boolean | undefined> {
    const hasValue = HAS_VALUE[name]
    if (hasValue) return await hasValue(context, chosen, current)
    if (keptNames.includes(name)) return isStored(name)
    if (seen.includes(hashSetting([name, chosen[name]])) || isSame(chosen[name], defaults()[name]))
      return true
    return name === 'manifests' ? await compareManifests(context) : undefined
  }
  const answers = await Promise.all(given.map(has))
  return {
    differing: given.filter((_, at) => answers[at] === false),
    unknown: given.filter((_, at) => answers[at] === undefined),
  }
}
