import { isActive, ownerOf, SYSTEM } from './look-up.ts'
import type { DiagnosisInput, Standing } from './problem.ts'
import { findFailedRelease, hasFailed, isRolledBack } from './releases.ts'
import type { HelmRelease, History } from './snapshot.ts'

/** The cluster before objects of one namespace were deleted. */
export interface Rewound {
  readonly namespace: string
  readonly input: DiagnosisInput
  /** The most that a problem of that time can be now. */
  readonly standing: Standing
  /** What has happened since. */
  readonly note: string
}

const MAX_NAMESPACES = 10
// Pods that go within this time belong to one cleanup.
const CLEANUP_SECONDS = 5

/**
 * Puts back what `ct`, `helm --atomic`, a hook's delete policy or a test's cleanup has deleted, so that the same
 * rules can explain it. Namespaces with a failed release come first, and then the most recent.
 */
export function rewind(input: DiagnosisInput): Rewound[] {
  if (!input.history) return []
  const history = { ...input.history, releases: input.history.releases.map(toEnded) }
  const deleted = newestFirst([...history.pods, ...history.owners])
  const names = [...newestFirst(history.releases.filter(hasFailed)), ...deleted].map(
    ({ namespace }) => namespace,
  )
  return [...new Set(names)]
    .filter((namespace) => namespace !== SYSTEM)
    .slice(0, MAX_NAMESPACES)
    .map((namespace) => rewindNamespace(input, withoutEarlierInstall(input, history, namespace), namespace))
}

/** `helm install --atomic` uninstalls a release without storing that it has failed, or why. */
const toEnded = (release: History['releases'][number]) =>
  release.status === 'pending-install'
    ? { ...release, status: 'failed', message: '', changedAt: release.goneAt }
    : release

const newestFirst = <Gone extends { goneAt: number }>(objects: readonly Gone[]): Gone[] =>
  objects.toSorted((first, second) => second.goneAt - first.goneAt)

/** If a release was uninstalled and has failed again, what went with the first install is no cause of that. */
function withoutEarlierInstall(present: DiagnosisInput, history: History, namespace: string): History {
  const [latest] = [...present.releases, ...history.releases]
    .filter((release) => release.namespace === namespace)
    .toSorted((first, second) => second.startedAt - first.startedAt)
  if (!latest || !hasFailed(latest)) return history
  const { name, uid, startedAt } = latest
  const isEarlier = (release: History['releases'][number]) =>
    release.namespace === namespace &&
    release.name === name &&
    release.uid !== uid &&
    release.goneAt <= startedAt
  if (latest.revision > 1 || !history.releases.some(isEarlier)) return history
  // helm uninstall doesn't wait for the garbage collector, which deletes the pods.
  const isCurrent = ({ createdAt, goneAt }: { createdAt?: number; goneAt: number }) =>
    createdAt ? createdAt >= startedAt || goneAt > startedAt + CLEANUP_SECONDS : goneAt > startedAt
  return {
    ...history,
    pods: history.pods.filter(isCurrent),
    owners: history.owners.filter(isCurrent),
    services: history.services.filter(isCurrent),
    ingresses: history.ingresses.filter(isCurrent),
    claims: history.claims.filter(isCurrent),
    policies: history.policies.filter(isCurrent),
    releases: history.releases.filter((release) => !isEarlier(release)),
  }
}

function rewindNamespace(present: DiagnosisInput, history: History, namespace: string): Rewound {
  const own = <Item extends { namespace: string }>(items: readonly Item[]) =>
    items.filter((item) => item.namespace === namespace)
  const restore = <Item extends { namespace: string; name: string; uid: string; kind?: string }>(
    live: readonly Item[],
    gone: readonly (Item & { goneAt: number })[],
  ): Item[] => {
    // What is still being deleted is in both lists.
    const staying = live.filter((item) => !own(gone).some(({ uid }) => uid === item.uid))
    const keys = new Set(own(staying).map(({ kind, name }) => `${kind} ${name}`))
    const isFree = ({ kind, name }: Item) => !keys.has(`${kind} ${name}`) && keys.add(`${kind} ${name}`)
    return [...staying, ...newestFirst(own(gone)).filter(isFree)]
  }
  const failures = own<HelmRelease>([...present.releases, ...history.releases]).filter(hasFailed)
  const pods = choosePods(present, newestFirst(own(history.pods)), failures)
  const times = [...own(history.pods), ...own(history.owners), ...own(history.releases)].map(
    ({ goneAt }) => goneAt,
  )
  const uninstalled = own(history.releases).toSorted((first, second) => second.startedAt - first.startedAt)
  // Explaining all other namespaces again would multiply the time.
  const ends = present.drops.map(({ from, to }) => [from.namespace, to.namespace])
  const involved = new Set([namespace, SYSTEM, ...ends.filter((pair) => pair.includes(namespace)).flat()])
  // A StatefulSet's new pod has the name of the old one, and logs go by name.
  const liveNames = namesOf(own(present.pods).filter(({ deletedAt }) => !deletedAt))
  const reusedNames = namesOf(pods).filter((name) => liveNames.includes(name))
  const input: DiagnosisInput = {
    ...present,
    now: Math.max(...times),
    namespaces: [...present.namespaces, ...history.namespaces.filter(({ name }) => name === namespace)],
    pods: [
      ...pods,
      ...present.pods.filter(
        (pod) => involved.has(pod.namespace) && !pod.deletedAt && !pods.some(({ uid }) => uid === pod.uid),
      ),
    ],
    statuses: own(present.statuses).filter(({ deletedAt }) => !deletedAt),
    events: own(present.events),
    owners: restore(present.owners, history.owners),
    services: restore(present.services, history.services),
    ingresses: restore(present.ingresses, history.ingresses),
    claims: restore(present.claims, history.claims),
    policies: restore(present.policies, history.policies),
    // Helm deletes the revisions of a release in any order.
    releases: restore<HelmRelease>(
      present.releases,
      uninstalled.map((release) => ({ ...release, goneAt: 0 })),
    ),
    logs: present.logs.filter((log) => log.namespace !== namespace || !reusedNames.includes(log.pod)),
    // Another pod may have one of the addresses by now.
    connections: present.connections.filter(({ ip }) => !pods.some(({ replicas }) => replicas[0]?.ip === ip)),
  }
  return { namespace, input, ...judge(present, input, namespace, failures.length > 0) }
}

const namesOf = (pods: DiagnosisInput['pods']) =>
  pods.flatMap(({ replicas }) => replicas.map(({ name }) => name))

/** The last pods of each owner. Pods that have successors speak only if Helm gave up on them. */
const choosePods = (present: DiagnosisInput, deleted: History['pods'], failures: readonly HelmRelease[]) =>
  deleted.filter((pod) => {
    const isSibling = (other: DiagnosisInput['pods'][number]) => ownerOf(other) === ownerOf(pod)
    const successors = present.pods.filter((other) => isSibling(other) && !other.deletedAt)
    const wasAwaited = failures.some(
      ({ changedAt }) => pod.createdAt <= changedAt && changedAt <= pod.goneAt + CLEANUP_SECONDS,
    )
    if (successors.length) return wasAwaited && !pod.ready && successors.every(({ ready }) => ready)
    return wasAwaited || pod.goneAt >= (deleted.find(isSibling)?.goneAt ?? 0) - CLEANUP_SECONDS
  })

function judge(present: DiagnosisInput, past: DiagnosisInput, namespace: string, hadFailure: boolean) {
  const note = 'It has been deleted since.'
  if (findFailedRelease(past, namespace)) return { standing: 'cause', note } as const
  // Helm records a rollback by --atomic exactly like one that a test has asked for.
  if (hadFailure && isRolledBack(past, namespace))
    return {
      standing: 'rolled-back',
      note: 'The release was rolled back since. If the job failed at helm upgrade --atomic, this is why.',
    } as const
  if (hadFailure) return { standing: 'earlier', note } as const
  const others = present.pods.filter((pod) => pod.namespace !== SYSTEM && isActive(pod))
  if (others.some(({ createdAt }) => createdAt >= past.now)) return { standing: 'earlier', note } as const
  return { standing: others.some((pod) => pod.namespace === namespace) ? 'suspect' : 'cause', note } as const
}
