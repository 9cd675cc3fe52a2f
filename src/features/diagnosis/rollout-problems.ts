import { listNames } from '../../runtime/name-ranges.ts'
import { describeCondition, judgeCondition } from './conditions.ts'
import { quoteLogs } from './log-errors.ts'
import { findOwner, isActive, isPartOfRke2, isSuperseded, ownerOf, titleOf } from './look-up.ts'
import type { DiagnosisInput, Problem } from './problem.ts'
import { findFailedRelease } from './releases.ts'
import type { OwnerReference, Pod } from './snapshot.ts'

/** What each Job and rollout still waits for. It is a cause if it has given up, or if Helm has. */
export const rolloutProblems = (input: DiagnosisInput): Problem[] =>
  input.owners.flatMap((owner): Problem[] => {
    if (owner.kind === 'ReplicaSet' || owner.isComplete || isPartOfRke2(owner)) return []
    if (isLeaving(input, owner)) return []
    const [what, ...details] = owner.kind === 'Job' ? explainJob(input, owner) : explainRollout(owner)
    if (!what) return []
    const bad = owner.conditions.filter(
      (condition) => condition.type !== 'FailureTarget' && judgeCondition(condition),
    )
    return [
      {
        ...rank(input, owner),
        about: [owner],
        title: `${titleOf(owner)} ${what}`,
        details: [...bad.map(describeCondition), ...details],
      },
    ]
  })

/** It lacks pods because it, or its namespace, is being deleted. */
const isLeaving = ({ statuses }: DiagnosisInput, { uid, namespace }: OwnerReference) =>
  statuses.some(
    (status) => status.deletedAt && (status.uid === uid || titleOf(status) === `Namespace ${namespace}`),
  )

function rank(input: DiagnosisInput, owner: OwnerReference): Pick<Problem, 'kind' | 'standing'> {
  if (failureOf(owner) || owner.conditions.some(({ reason }) => reason === 'ProgressDeadlineExceeded'))
    return { kind: 'failing', standing: isSuperseded(input, owner) ? 'earlier' : 'cause' }
  if (owner.parent) return { kind: 'minor', standing: 'suspect' }
  return {
    kind: 'symptom',
    standing: owner.wanted && findFailedRelease(input, owner.namespace) ? 'cause' : 'suspect',
  }
}

const failureOf = ({ conditions }: OwnerReference) =>
  conditions.find(({ type, status }) => /^Fail(ed|ureTarget)$/.test(type) && status === 'True')

function explainJob(input: DiagnosisInput, job: OwnerReference): string[] {
  // A Job that gives up deletes the pods that still run.
  const pod = [...input.pods, ...(input.history?.pods ?? [])].find((own) => ownerOf(own) === titleOf(job))
  const logs = pod ? quoteLogs(input, pod) : []
  const failure = failureOf(job)
  if (failure) return [`failed (${failure.reason})`, ...logs]
  if (job.isPaused) return ['is suspended', 'It creates no pod until spec.suspend is false.']
  const namesIn = (state: string) =>
    listNames(pod?.containers.flatMap((own) => (own.state === state && !own.isInit ? own.name : [])) ?? [])
  const [ended, running] = [namesIn('terminated'), namesIn('running')]
  return [
    'is still running',
    ended &&
      running &&
      `The container ${ended} has ended, but ${running} keeps running. A sidecar belongs in initContainers, with restartPolicy: Always.`,
    ...logs,
  ]
}

function explainRollout({ kind, wanted, rollout, isPaused, strategy, partition }: OwnerReference): string[] {
  if (kind === 'DaemonSet' && !wanted)
    return ['matches no node', 'Check its nodeSelector, affinity and tolerations.']
  if (!rollout || Math.min(rollout.available, rollout.updated) >= wanted) return []
  return [
    `has not finished its rollout: ${rollout.updated} of ${wanted} pods are updated, and ${rollout.available} available`,
    isPaused ? 'It is paused: run kubectl rollout resume.' : '',
    strategy === 'OnDelete' ? 'With the strategy OnDelete, it does not replace pods by itself.' : '',
    partition ? `Its partition keeps the pods below number ${partition} as they were.` : '',
  ]
}

/** Says how the rollout itself may keep a pod from getting ready. Empty if it doesn't. */
export function describeDeadlock(input: DiagnosisInput, pod: Pod): string {
  const owner = findOwner(input, pod)
  if (owner?.strategy !== 'RollingUpdate' || pod.ready) return ''
  if (owner.kind === 'StatefulSet' && owner.rollout?.updated === 0 && !owner.partition)
    return 'This pod still has the previous template: a StatefulSet does not update a pod that is not ready.'
  const hashOf = ({ labels }: Pod) => labels['pod-template-hash']
  const old = input.pods.find(
    (other) =>
      ownerOf(other) === ownerOf(pod) && isActive(other) && other.ready && hashOf(other) !== hashOf(pod),
  )
  const claim = old?.claims.find((name) => pod.claims.includes(name))
  if (!old || !(claim || /free ports|anti-affinity|Insufficient/.test(pod.message))) return ''
  return `The old pod ${old.name} keeps ${claim ? `the volume ${claim}` : 'its place'} until the new one is ready. If they can’t run side by side, set strategy.type: Recreate.`
}
