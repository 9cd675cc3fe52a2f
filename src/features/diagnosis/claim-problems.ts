import { listNames } from '../../runtime/name-ranges.ts'
import { eventsOf, ownerOf, pathOf, subjectOf } from './look-up.ts'
import { chooseClass } from './object-problems.ts'
import { type DiagnosisInput, type Problem, shortenMessage } from './problem.ts'
import { findFailedRelease } from './releases.ts'
import { isComplete } from './snapshot.ts'

type Claim = DiagnosisInput['claims'][number]

// The time that a provisioner gets.
const PATIENCE_SECONDS = 25
const UNUSED = ['no pod mounts it', 'It is bound only when a pod mounts it, and helm --wait waits for that.']

/** Claims that are not bound, with the pods that wait for them. */
export const claimProblems = (input: DiagnosisInput): Problem[] =>
  input.claims.flatMap((claim): Problem[] => {
    const { phase, namespace, name } = claim
    if (phase === 'Bound') return []
    const users = input.pods.filter((pod) => pod.namespace === namespace && pod.claims.includes(name))
    const [why, ...details] = explainClaim(input, claim) ?? (users.length ? [] : UNUSED)
    if (why === undefined) return []
    return [
      {
        kind: users.length ? 'cannot-start' : 'symptom',
        standing: users.length || findFailedRelease(input, namespace) ? 'cause' : 'suspect',
        about: [{ ...claim, kind: 'PersistentVolumeClaim' }, ...users.map(subjectOf)],
        title: `PersistentVolumeClaim ${pathOf(claim)} is ${phase}${why && ` (${why})`}`,
        details: [...details, users.length ? `Waiting for it: ${listNames(users.map(ownerOf))}.` : ''],
      },
    ]
  })

/** Why a claim is not bound, in a few words, and then the details. Undefined if nothing is wrong with it. */
export function explainClaim(input: DiagnosisInput, claim: Claim): string[] | undefined {
  if (claim.phase === 'Bound') return undefined
  const events = eventsOf(input, claim)
  const warning = shortenMessage(events.find(({ isWarning }) => isWarning)?.message ?? '')
  const lacksClass = isComplete(input, 'storageClasses') && !input.storageClasses.includes(claim.className)
  const waiting = events.find(({ reason }) => reason === 'ExternalProvisioning')
  const mismatch = waiting ? undefined : explainVolumes(input, claim, lacksClass)
  if (mismatch) return mismatch
  if (lacksClass)
    return [
      `no StorageClass ${claim.className || 'is set'}`,
      chooseClass('spec.storageClassName', input.storageClasses, 'a storage provisioner'),
    ]
  const next = 'Set accessModes: [ReadWriteOnce]. Pods on one node can share such a volume.'
  if (warning) return ['', warning, /ReadWriteOnce|access mode/i.test(warning) ? next : '']
  const isOverdue = waiting && input.now - waiting.firstAt > PATIENCE_SECONDS
  return isOverdue ? ['', shortenMessage(waiting.message)] : undefined
}

/** Volumes that are created by hand need no StorageClass object. */
function explainVolumes(
  { freeVolumes }: DiagnosisInput,
  claim: Claim,
  lacksClass: boolean,
): string[] | undefined {
  const { className, volume } = claim
  const candidates = freeVolumes.filter((free) =>
    volume
      ? free.name === volume
      : free.className === className && (lacksClass || free.claim === pathOf(claim)),
  )
  const released = candidates.find(({ phase }) => phase === 'Released')
  if (released)
    return [
      `the volume ${released.name} is Released`,
      `Its claimRef still names an earlier claim ${released.claim}. To use it again, with its data, remove spec.claimRef.`,
    ]
  const names = listNames(candidates.map(({ name }) => name))
  if (names)
    return ['no volume matches', `Compare its size, class, accessModes and selector with those of ${names}.`]
  return volume ? [`the volume ${volume} does not exist, or is taken`] : undefined
}
