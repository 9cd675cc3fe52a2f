import {
  type Check,
  fail,
  notApplicable,
  pass,
  type Verdict,
  warn,
} from '../../actions/verify-ha/checks/verdict/check.ts'
import { formatAge } from '../../decisions/values/format-age.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { pluralize, pluralizeAll } from '../../runtime/pluralize.ts'
import {
  describeEmptyVolumes,
  EMPTY_VOLUME_ADVICE,
  type EmptyVolumes,
  findEmptyVolumes,
} from '../drain/empty-volumes.ts'
import { compareRestored, digestObjects, type RestoreComparison } from './restore-scripts.ts'

/**
 * This check is added to every verification of a restored cluster, and runs nowhere else.
 * @param isIsolated whether the cluster runs no pods, so that none needs its volume
 */
export const restoreCheck = (isIsolated: boolean): Check => ({
  name: 'restore',
  claim: 'Every object in the backup was restored unchanged.',
  async run({ context, nodes }) {
    const { runner, clock } = context
    const machines = await nodes()
    const servers = machines.servers.filter(({ state }) => state === 'running')
    const comparisons = answersOf(await runner.run(compareRestored(clock.now()), servers))
    const comparison = comparisons.find(Boolean)
    const readyServer = servers[comparisons.findIndex(Boolean)]
    if (!comparison || !readyServer)
      return notApplicable('the server that restored the backup and holds its record is no longer running')
    const verdict = evaluateRestore(
      comparison,
      answersOf(await runner.run(digestObjects(comparison.revision), servers)),
    )
    if (!comparison.volumes) return verdict
    return withVolumes(verdict, await findEmptyVolumes(context, machines, readyServer), isIsolated)
  },
})

/** Claims stay bound to their volumes, so nothing provisions the volumes again. */
function withVolumes(verdict: Verdict, volumes: EmptyVolumes, isIsolated: boolean): Verdict {
  const text = describeEmptyVolumes(volumes)
  if (!text) return verdict
  const named = { ...verdict, detail: `${verdict.detail}: ${text}` }
  if (isIsolated || named.status === 'fail') return named
  const advice = volumes.found.length ? EMPTY_VOLUME_ADVICE : 'Check that the pods with local volumes start.'
  if (named.status === 'warn') return { ...named, remedy: `${named.remedy} ${advice}` }
  return { ...named, status: 'warn', code: 'volumes-empty', remedy: advice }
}

const ISOLATED: Verdict = {
  ...notApplicable('the cluster is isolated: only its control plane is checked'),
  skipReason: 'isolated',
}

/** An isolated cluster has no node for pods and can't pull their images. */
export const ifWithoutPods = (check: Check): Check =>
  check.worksIsolated ? check : { ...check, run: async () => ISOLATED, runKnowing: async () => ISOLATED }

/** @param digests each server's digest of all objects */
export function evaluateRestore(found: RestoreComparison, digests: readonly string[]): Verdict {
  const age = Math.max(0, found.startedAt - found.takenAt) / 1000
  const seconds = (found.endedAt - found.startedAt) / 1000
  const figures = [
    { name: 'age of the backup', value: age, unit: 's' },
    { name: 'time to restore', value: seconds, unit: 's' },
    { name: 'objects restored', value: found.objects, unit: 'count' },
    { name: 'objects missing', value: found.missingCount, unit: 'count' },
  ] as const
  const more = { evidence: evidenceOf(found), figures }
  const faults = [
    ...found.kinds.filter(({ same }) => !same).map(describeKind),
    ...(found.secretsFault ? [`Secrets can’t be read: ${found.secretsFault}`] : []),
    ...(new Set(digests).size > 1 ? ['the servers have different objects at the same revision'] : []),
  ]
  if (faults.length)
    return fail(
      'restore-differs',
      faults.join('; '),
      'Don’t rely on this backup. Restore another backup under a new cluster name.',
      more,
    )
  const missing = found.missingCount
    ? `${found.missingCount} deleted since, such as ${found.missing[0]}`
    : 'nothing is missing'
  const detail = `${found.objects} objects of ${found.kindCount} kinds restored in ${seconds.toFixed(0)} s from a backup that was ${formatAge(age)} old, the same on ${pluralizeAll(digests.length, 'server')}; ${missing}. Volume data is not stored in etcd`
  return found.missingCount
    ? warn(
        'objects-missing',
        detail,
        'These objects are in the backup. If you did not delete them, a controller did. Check their owners in the original cluster.',
        more,
      )
    : pass(detail, more)
}

const describeKind = ({ kind, count, restored, same, hash }: RestoreComparison['kinds'][number]) =>
  `${kind}: ${restored} of ${count} restored, ${same ? `same hash ${hash}` : 'different hash'}`

function evidenceOf(found: RestoreComparison): string[] {
  const { place, takenAt, hasList, kinds, kindCount, replaced, missing, volumes } = found
  return [
    `${place}, taken ${new Date(takenAt).toISOString()}`,
    hasList
      ? 'compared with the backup’s .json record'
      : 'compared with the snapshot itself, because the backup has no .json record',
    `not restored: the content of ${pluralize(volumes, 'PersistentVolume')}`,
    `removed as expected, such as the old Nodes and their pods: ${pluralize(replaced, 'object')}`,
    ...missing.map((key) => `missing: ${key}`),
    ...kinds.map(describeKind),
    ...(kindCount > kinds.length ? [`and ${kindCount - kinds.length} smaller kinds`] : []),
  ]
}
