import { pathOf, SYSTEM, titleOf } from './look-up.ts'
import type { DiagnosisInput } from './problem.ts'
import { hasFailed } from './releases.ts'

const MAX_ENTRIES = 15
const MAX_LENGTH = 160

/** The last releases, warnings, ends of containers and deletions, each when it first happened. Times are in UTC. */
export function timelineOf({ history, releases, events }: DiagnosisInput): string[] {
  const entry = (at: number, { namespace }: { namespace: string }, text: string) =>
    namespace !== SYSTEM && at >= (history?.since ?? 1) ? [{ at, text }] : []
  const entries = [
    ...[...releases, ...(history?.releases ?? [])].flatMap((release) => {
      const name = `revision ${release.revision} of ${pathOf(release)}`
      const isOver = hasFailed(release) && !release.status.startsWith('pending-')
      return [
        ...entry(release.startedAt, release, `Helm started ${name}`),
        ...(isOver ? entry(release.changedAt, release, `Helm failed with ${name}`) : []),
      ]
    }),
    ...events
      .filter(({ isWarning }) => isWarning)
      .flatMap((event) => entry(event.firstAt, event, `${titleOf(event)}: ${event.message}`)),
    ...(history?.ends ?? []).flatMap((end) =>
      entry(
        end.at,
        end,
        `Pod ${end.namespace}/${end.pod}: ${end.container} exited with code ${end.exitCode} (${end.reason})`,
      ),
    ),
    ...[
      ...(history?.owners ?? []).filter(
        ({ kind, namespace }) =>
          kind !== 'ReplicaSet' && !history?.namespaces.some(({ name }) => name === namespace),
      ),
      ...(history?.namespaces ?? []).map((gone) => ({ ...gone, kind: 'Namespace', namespace: '' })),
    ].flatMap((gone) => entry(gone.goneAt, gone, `${titleOf(gone)} was deleted`)),
  ]
  const seen = new Set<string>()
  return entries
    .toSorted((first, second) => first.at - second.at)
    .filter(({ text }) => !seen.has(text) && seen.add(text))
    .slice(-MAX_ENTRIES)
    .map(({ at, text }) => {
      const time = new Date((at % 86_400) * 1000).toISOString().slice(11, 19)
      return `${time}  ${text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH).replace(/\S*$/, '')}…` : text}`
    })
}
