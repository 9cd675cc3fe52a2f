import { basename } from 'node:path'
import { describeSteps, isLate, isUsedBy, stepOf } from '../decisions/settings/chain-steps.ts'
import { valuesOf } from '../decisions/settings/desired-settings.ts'
import { findEntry } from '../decisions/settings/inputs.ts'
import {
  isSame,
  isSameSetting,
  type KnownSettings,
  keptNames,
  parseStored,
  UNKNOWN,
  withoutUnknown,
} from '../decisions/settings/kept-settings.ts'
import { defaults, specOf } from '../decisions/settings/spec.ts'
import { NEVER, timeFrom } from '../decisions/state/expiry.ts'
import { names } from '../decisions/state/names.ts'
import { excludes } from '../decisions/values/version.ts'
import { ignoreErrors } from '../platform/aws/errors.ts'
import { readSecret } from '../platform/aws/parameters.ts'
import { readSettings } from '../platform/aws/settings.ts'
import type { Env } from '../platform/github/job-store.ts'
import { findJobCluster, hashSetting } from './chain.ts'
import type { Context } from './context.ts'
import type { Requested } from './read-spec.ts'
import { withRunningVersions } from './running-versions.ts'

type HasValue = (context: Context, stored: KnownSettings) => Promise<boolean>

const serversOf = async ({ nodes }: Context) => (await nodes()).servers

/** Whether the cluster has this run's value, for the settings that it doesn't store as they are given. */
const HAS_VALUE: Readonly<Record<string, HasValue>> = {
  'rke2-version': async (context) =>
    (await serversOf(await withRunningVersions(context))).some(
      ({ rke2Version }) => !excludes(context.spec.rke2Version, rke2Version),
    ),
  protect: async (context) =>
    context.spec.protect === (await serversOf(context)).some(({ expiresAt }) => expiresAt === NEVER),
  // A cluster that keeps a later expiry doesn't store the `ttl`.
  ttl: async (context, stored) => {
    const { ttl = 0 } = context.spec
    const end = timeFrom(context.clock.now(), ttl)
    return (
      ttl === (stored['ttl'] ?? ttl) || (await serversOf(context)).some(({ expiresAt }) => expiresAt > end)
    )
  },
  registries: async ({ aws, spec }) =>
    spec.registries === ((await readSecret(aws.ssm, names.registries(spec.clusterName))) ?? ''),
  // For a folder, the snapshot that was chosen is stored.
  'restore-from': async ({ spec }, stored) =>
    String(stored['restore-from']).includes(basename(spec.restoreFrom ?? '')),
}

/**
 * The settings of a step after provision-nodes: those of the job's earlier steps, and its own, which win. Warns about those that come too late,
 * and leaves them out, so that the cluster stores nothing that it hasn't got.
 * @returns also the names of those that are in time, and new to the cluster
 */
export async function settingsOfStep(
  context: Context,
  requested: Requested,
  { step, env }: { step: string; env: Env },
): Promise<Requested & { timely: string[] }> {
  const { chain, seen = [] } = findJobCluster(context, env)
  // A role that only verifies may not read what the cluster has.
  const differing =
    (await ignoreErrors(['AccessDenied'], findDiffering(context, requested.chosen, seen))) ?? []
  // The inputs of verify-ha say what to expect.
  const late = differing.filter(
    (name) => isLate(name, step) && !(step === 'verify-ha' && isUsedBy(name, step)),
  )
  const deletion = late.includes('teardown') ? '. To delete it in a later job, use actions/teardown' : ''
  if (late.length)
    context.log.warning(
      `${step} can’t apply ${late.join(', ')} to the whole cluster. Give ${describeSteps(late)}${deletion}`,
    )
  const isLeftOut = (name: string) =>
    late.includes(name) && !isUsedBy(name, step) && findEntry(name)?.onChange !== 'not-kept'
  const own = Object.entries(requested.chosen).filter(([name]) => !isLeftOut(name))
  return {
    ...requested,
    chosen: { ...chain?.settings, ...Object.fromEntries(own) },
    timely: differing.filter((name) => !isLate(name, step)),
  }
}

/** @param seen what earlier steps of the job were given. Nothing else shows whether a cluster got `manifests`, for example */
async function findDiffering(
  context: Context,
  chosen: KnownSettings,
  seen: readonly string[],
): Promise<string[]> {
  const given = Object.keys(chosen).filter((name) => stepOf(name) !== 'verify-ha')
  const text = given.length > 0 && (await readSettings(context.aws.ssm, context.spec.clusterName))
  if (!text || !(await serversOf(context)).length) return []
  const { settings, pending } = parseStored(text)
  const current = withoutUnknown({ ...settings, ...pending.at(-1) })
  // Defaults depend on other settings, and only a spec has them all.
  const isStored = (name: string) =>
    settings[name] === UNKNOWN ||
    isSameSetting(name, chosen[name], current[name]) ||
    isSame(valuesOf(specOf({ ...current, [name]: chosen[name] }), [name]), valuesOf(specOf(current), [name]))
  const has = await Promise.all(
    given.map(
      (name) =>
        HAS_VALUE[name]?.(context, current) ??
        (keptNames.includes(name)
          ? isStored(name)
          : seen.includes(hashSetting([name, chosen[name]])) || isSame(chosen[name], defaults()[name])),
    ),
  )
  return given.filter((_, at) => !has[at])
}
