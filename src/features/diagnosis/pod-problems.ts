import { listNames } from '../../runtime/name-ranges.ts'
import { explainClaim } from './claim-problems.ts'
import { explainPod, type PodProblem } from './explain-pod.ts'
import { quotePeers } from './log-problems.ts'
import { describeWrongAddress } from './logged-addresses.ts'
import {
  findOwner,
  findService,
  isIngressController,
  isPartOfRke2,
  isSuperseded,
  nodesOf,
  ownerOf,
  podsOf,
  SYSTEM,
  selects,
  servicesUsedBy,
  subjectOf,
} from './look-up.ts'
import { type DiagnosisInput, type Problem, type Standing, weaker } from './problem.ts'
import { findFailedRelease } from './releases.ts'
import { describeDeadlock } from './rollout-problems.ts'
import type { Pod } from './snapshot.ts'

interface Troubled extends PodProblem {
  readonly pod: Pod
  readonly standing: Standing
  /** The owners of the pods that it needs, and that are not ready. */
  readonly needs: readonly string[]
}

/** One problem for each owner of pods. A pod that only waits for another one is named with that. */
export function podProblems(input: DiagnosisInput): Problem[] {
  const troubled = input.pods.flatMap((pod): Troubled[] => {
    const trouble = isExplainedElsewhere(input, pod) ? undefined : explainPod(input, pod)
    if (!trouble) return []
    return [
      {
        ...trouble,
        pod,
        standing: standingOf(input, pod, trouble),
        needs: unreadyNeeds(input, pod, trouble),
      },
    ]
  })
  const states: readonly PodProblem['state'][] = ['cannot-start', 'crashes', 'waits', 'starting']
  const worst = troubled
    .toSorted((one, other) => states.indexOf(one.state) - states.indexOf(other.state))
    .toSorted((first, second) => Number(first.standing !== 'cause') - Number(second.standing !== 'cause'))
    .filter(({ pod }, at, all) => all.findIndex((one) => ownerOf(one.pod) === ownerOf(pod)) === at)
  const roots = worst.filter(({ needs }) => !needs.length).map(({ pod }) => ownerOf(pod))
  const waiting = worst.filter(
    ({ state, needs }) => state === 'waits' && needs.some((one) => roots.includes(one)),
  )
  return worst
    .filter((one) => !waiting.includes(one))
    .map((one) => {
      const owner = ownerOf(one.pod)
      const same = troubled.flatMap(({ pod }) => (ownerOf(pod) === owner ? pod : []))
      const waiters = waiting.flatMap(({ pod, needs }) => (needs.includes(owner) ? pod : []))
      return toProblem(input, one, same, waiters)
    })
}

/** A Job may succeed at a later attempt. A claim or a node that is at fault has its own problem. */
function isExplainedElsewhere(input: DiagnosisInput, pod: Pod): boolean {
  const { claims, nodes, history } = input
  const { namespace, owner } = pod
  const lost = nodes.flatMap(({ name, faults }) => (faults.includes('NotReady') ? name : []))
  // RKE2's own pods restart while a cluster comes up, and in drills.
  const isFromStart = pod.containers.every(({ end }) => !end || end.at < (history?.since ?? input.now - 60))
  return (
    (pod.ready && isPartOfRke2(subjectOf(pod)) && (isFromStart || Boolean(input.hadDrill))) ||
    findOwner(input, pod)?.isComplete ||
    (owner.kind !== 'Job' && pod.replicas.every(({ node }) => lost.includes(node))) ||
    claims.some(
      (one) => one.namespace === namespace && pod.claims.includes(one.name) && explainClaim(input, one),
    )
  )
}

const unreadyNeeds = (input: DiagnosisInput, pod: Pod, { state }: PodProblem): string[] =>
  state === 'cannot-start'
    ? []
    : servicesUsedBy(input, pod).flatMap((service) => {
        const behind = podsOf(input, service)
        return behind.some(({ ready }) => ready) ? [] : behind.map(ownerOf)
      })

function toProblem(
  input: DiagnosisInput,
  one: Troubled,
  same: readonly Pod[],
  waiters: readonly Pod[],
): Problem {
  const { pod, what, details, needs, state } = one
  const missing = state === 'crashes' || state === 'waits' ? describeWrongAddress(input, pod) : ''
  const hooks = input.webhooks.filter(({ namespace, service }) => {
    const found = findService(input, namespace, service)
    return found && selects(found, pod) && !podsOf(input, found).some(({ ready }) => ready)
  })
  const count = same.reduce((sum, { count: some }) => sum + some, 0)
  const [node] = nodesOf([pod])
  const needed = [...waiters.map(ownerOf), ...hooks.map(({ kind, name }) => `${kind} ${name}`)]
  const kind = hooks.length && pod.namespace !== SYSTEM ? 'webhook' : kindOf(one, missing !== '')
  return {
    kind,
    standing: weaker(one.standing, kind === 'minor' ? 'suspect' : 'cause'),
    about: [...[pod, ...waiters].map(subjectOf), ...hooks.map((hook) => ({ ...hook, namespace: '' }))],
    title: `${ownerOf(pod)} ${what}`,
    details: [
      missing,
      needs.length ? `It uses ${listNames(needs)}, which is not ready.` : '',
      ...details,
      ...(state === 'cannot-start' ? [] : quotePeers(input, pod)),
      describeDeadlock(input, pod),
      needed.length ? `Waiting for it: ${listNames(needed)}.` : '',
      pod.owner.kind === 'Pod'
        ? ''
        : `Pod: ${pod.name}${node ? ` on ${node}` : ''}${count > 1 ? `, and ${count - 1} more` : ''}`,
    ],
  }
}

function kindOf({ pod, state, needs }: Troubled, lacksService: boolean): Problem['kind'] {
  const isVital = /^(cilium|rke2-coredns-rke2-coredns)$/.test(pod.owner.name) || isIngressController(pod)
  if (isPartOfRke2(subjectOf(pod))) return isVital && state !== 'starting' && !pod.ready ? 'system' : 'minor'
  if (state === 'cannot-start' && !pod.ready) return state
  if (lacksService) return 'route'
  // A pod without an owner is usually a test.
  const isTest = pod.owner.kind === 'Pod' && pod.phase === 'Failed'
  return needs.length || isTest || state === 'starting' ? 'symptom' : 'failing'
}

function standingOf(input: DiagnosisInput, pod: Pod, { state, standing = 'cause' }: PodProblem): Standing {
  const owner = findOwner(input, pod)
  if (owner && isSuperseded(input, owner)) return 'earlier'
  // An evicted pod stays beside its replacement.
  if (pod.phase === 'Failed' && owner?.rollout && owner.rollout.available >= owner.wanted)
    return pod.count > 1 ? 'suspect' : 'earlier'
  const mayBeNormal =
    state === 'starting' || (pod.owner.kind === 'Pod' && pod.phase === 'Failed' && state === 'crashes')
  return mayBeNormal && !findFailedRelease(input, pod.namespace) ? 'suspect' : standing
}

/** Whether the pod is failing now, and not on purpose as far as one can tell. */
export function isHarmed(input: DiagnosisInput, pod: Pod): boolean {
  const trouble = isExplainedElsewhere(input, pod) ? undefined : explainPod(input, pod)
  return trouble !== undefined && standingOf(input, pod, trouble) === 'cause'
}
