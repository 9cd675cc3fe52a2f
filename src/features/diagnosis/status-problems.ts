import { listNames } from '../../runtime/name-ranges.ts'
import { describeCondition, isGood, judgeCondition, judgePhase } from './conditions.ts'
import { quoteControllers } from './log-problems.ts'
import { isPartOfRke2, ownerOf, titleOf } from './look-up.ts'
import { type DiagnosisInput, type Problem, shortenMessage } from './problem.ts'
import type { Status } from './snapshot.ts'

// The time that a controller gets to react.
const PATIENCE_SECONDS = 15

/** What objects of any kind say about themselves, in their own words. */
export function statusProblems(input: DiagnosisInput): Problem[] {
  const found = input.statuses.flatMap((status) => {
    const problem = status.deletedAt ? explainDeletion(input, status) : explainStatus(input, status)
    return problem ? { status, problem } : []
  })
  // An object passes on the failure of one that it owns, or that it names.
  return found.map(({ status, problem }) => {
    const words = new Set(problem.details.join(' ').split(/[^\w-]+/))
    const isPassedOn = found.some(
      ({ status: other }) =>
        other.ownerUid === status.uid ||
        (other.name !== status.name && other.uid !== status.ownerUid && words.has(other.name)),
    )
    return isPassedOn && !status.deletedAt ? { ...problem, kind: 'symptom' } : problem
  })
}

function explainStatus(input: DiagnosisInput, status: Status): Problem | undefined {
  const { kind, conditions, phase, message, isUnobserved, isCustom, createdAt } = status
  const said = summarize(status)
  const isIgnored = isUnobserved && isCustom && input.now - createdAt > PATIENCE_SECONDS
  if (!said && !isIgnored) return undefined
  const isWrong = [...conditions.map(judgeCondition), judgePhase(phase)].includes('wrong')
  const isCause = isWrong && !conditions.some(isGood) && !isPartOfRke2(status)
  const rank = isCause || isCustom ? 'status' : 'minor'
  return {
    kind: isCustom && isAwaited(input, status) ? 'refused' : rank,
    standing: isCause ? 'cause' : 'suspect',
    about: [status],
    title: `${titleOf(status)} ${said || 'has not been handled by its controller'}`,
    details: [
      ...conditions.filter(judgeCondition).map(describeCondition),
      shortenMessage(message),
      isIgnored
        ? 'Its status is missing, or older than its spec. Check that its controller runs and watches it.'
        : '',
      ...(isCustom ? quoteControllers(input, status) : []),
      kind === 'PodDisruptionBudget' ? 'No eviction of its pods is allowed, so a drain would wait.' : '',
    ],
  }
}

/** The worst that an object says about itself. Empty if that is nothing. */
function summarize({ kind, conditions, phase, message }: Status): string {
  const worst = conditions.find((own) => judgeCondition(own) === 'wrong') ?? conditions.find(judgeCondition)
  if (worst) return `reports ${worst.type}=${worst.status}`
  // A claim is Pending until a pod mounts it.
  if (judgePhase(phase) && kind !== 'PersistentVolumeClaim') return `reports the state ${phase}`
  return !phase && !conditions.length && judgePhase(message) === 'wrong' ? 'reports an error' : ''
}

/** Operators create Secrets and ConfigMaps, so a pod that lacks one may be waiting for this object. */
const isAwaited = ({ pods, events }: DiagnosisInput, { namespace }: Status): boolean =>
  events.some(
    (event) =>
      event.namespace === namespace &&
      /(secret|configmap) "[^"]*" not found/.test(event.message) &&
      pods.some(({ uid, ready }) => uid === event.uid && !ready),
  )

function explainDeletion(input: DiagnosisInput, status: Status): Problem | undefined {
  const { kind, namespace, name, deletedAt, finalizers, conditions } = status
  const isWithNamespace = input.statuses.some(
    (other) => other.kind === 'Namespace' && other.name === namespace && other.deletedAt,
  )
  if (input.now - deletedAt < PATIENCE_SECONDS || isWithNamespace) return undefined
  const held = input.statuses.filter(
    (other) => kind === 'Namespace' && other.namespace === name && other.finalizers.length,
  )
  const users = input.pods.filter(
    (pod) => kind === 'PersistentVolumeClaim' && pod.namespace === namespace && pod.claims.includes(name),
  )
  // Kubernetes removes its own finalizers once the pods have stopped.
  const isForeign = [status, ...held].some((object) =>
    object.finalizers.some(
      (finalizer) => !/(kubernetes|k8s)\.io|^(foregroundDeletion|orphan|kubernetes)$/.test(finalizer),
    ),
  )
  const bad = conditions.filter(judgeCondition)
  const isStuck =
    isForeign || users.some((pod) => !pod.deletedAt) || bad.some(({ type }) => /Fail/.test(type))
  return {
    kind: 'status',
    standing: isStuck ? 'cause' : 'suspect',
    about: [status, ...held],
    title: `${titleOf(status)} is stuck in Terminating`,
    details: [
      finalizers.length ? `It waits for the finalizer ${listNames(finalizers)}.` : '',
      ...bad.map(describeCondition),
      held.length
        ? `Still in it: ${listNames(held.map((object) => `${titleOf(object)} (${listNames(object.finalizers)})`))}.`
        : '',
      users.length ? `It is still mounted by ${listNames(users.map(ownerOf))}.` : '',
      isForeign
        ? 'A controller removes its finalizer, so it has to keep running until its objects are gone.'
        : '',
    ],
  }
}
