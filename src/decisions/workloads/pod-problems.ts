import { explainPod, type Trouble } from './explain-pod.ts'
import {
  findService,
  isIngressController,
  nodesOf,
  ownerOf,
  pathOf,
  podsOf,
  SYSTEM,
  selects,
  serviceNamed,
  servicesUsedBy,
} from './look-up.ts'
import { listNames, type Problem, type Scene } from './problem.ts'
import { isComplete, type Pod } from './snapshot.ts'

interface Troubled extends Trouble {
  readonly pod: Pod
  /** The owners of the pods that it needs, and that are not ready. */
  readonly needs: readonly string[]
}

/** One problem for each owner of pods. A pod that only waits for another one is named with that. */
export function podProblems(scene: Scene): Problem[] {
  const troubled = scene.pods.flatMap((pod): Troubled[] => {
    const trouble = isExplainedElsewhere(scene, pod) ? undefined : explainPod(scene, pod)
    return trouble ? [{ ...trouble, pod, needs: unreadyNeeds(scene, pod, trouble) }] : []
  })
  const states: readonly Trouble['state'][] = ['cannot-start', 'crashes', 'waits', 'starting']
  const worst = troubled
    .toSorted((one, other) => states.indexOf(one.state) - states.indexOf(other.state))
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
      const waiters = waiting.flatMap(({ pod, needs }) => (needs.includes(owner) ? ownerOf(pod) : []))
      return toProblem(scene, one, same, waiters)
    })
}

/** A Job may succeed at a later attempt. A claim or a node that is at fault has its own problem. */
function isExplainedElsewhere({ owners, claims, nodes, events, storageClasses }: Scene, pod: Pod): boolean {
  const { namespace, owner } = pod
  const lost = nodes.flatMap(({ name, faults }) => (faults.includes('NotReady') ? name : []))
  const isStuck = ({ uid, className }: Scene['claims'][number]) =>
    !storageClasses.includes(className) || events.some((event) => event.uid === uid && event.isWarning)
  return (
    owners.some(
      (one) => one.isComplete && ownerOf({ namespace: one.namespace, owner: one }) === ownerOf(pod),
    ) ||
    (owner.kind !== 'Job' && pod.replicas.every(({ node }) => lost.includes(node))) ||
    claims.some(
      (one) =>
        one.namespace === namespace && pod.claims.includes(one.name) && one.phase !== 'Bound' && isStuck(one),
    )
  )
}

const unreadyNeeds = (scene: Scene, pod: Pod, { state }: Trouble): string[] =>
  state === 'cannot-start'
    ? []
    : servicesUsedBy(scene, pod).flatMap((service) => {
        const behind = podsOf(scene, service)
        return behind.some(({ ready }) => ready) ? [] : behind.map(ownerOf)
      })

function toProblem(scene: Scene, one: Troubled, same: readonly Pod[], waiters: readonly string[]): Problem {
  const { pod, what, details, needs, state } = one
  const missing = state === 'crashes' || state === 'waits' ? missingService(scene, pod) : ''
  const hooks = scene.webhooks.filter(({ namespace, service }) => {
    const found = findService(scene, namespace, service)
    return found && selects(found, pod) && !podsOf(scene, found).some(({ ready }) => ready)
  })
  const count = same.reduce((sum, { count: some }) => sum + some, 0)
  const [node] = nodesOf([pod])
  const needed = [...waiters, ...hooks.map(({ kind, name }) => `${kind} ${name}`)]
  return {
    kind: hooks.length && pod.namespace !== SYSTEM ? 'webhook' : kindOf(one, missing !== ''),
    title: `${ownerOf(pod)} ${what}`,
    details: [
      missing,
      needs.length ? `It uses ${listNames(needs)}, which is not ready.` : '',
      ...details,
      needed.length ? `Waiting for it: ${listNames(needed)}.` : '',
      pod.owner.kind === 'Pod'
        ? ''
        : `Pod: ${pod.name}${node ? ` on ${node}` : ''}${count > 1 ? `, and ${count - 1} more` : ''}`,
    ],
  }
}

function kindOf({ pod, state, needs }: Troubled, lacksService: boolean): Problem['kind'] {
  const isVital = /^(cilium|rke2-coredns-rke2-coredns)$/.test(pod.owner.name) || isIngressController(pod)
  if (pod.namespace === SYSTEM && isVital && state !== 'starting') return 'system'
  if (pod.namespace === SYSTEM && /^(helm-install-)?(rke2-|hubble-)/.test(pod.owner.name)) return 'minor'
  if (state === 'cannot-start') return state
  if (lacksService) return 'route'
  return needs.length || state === 'starting' ? 'symptom' : 'failing'
}

/** Says which Service the pod names that does not exist. Empty if there is none. */
function missingService(scene: Scene, { namespace: from, containers }: Pod): string {
  const [missing] = containers
    .flatMap(({ hosts, ready, state }) =>
      ready || (state === 'waiting' && containers.some(({ isInit }) => isInit)) ? [] : hosts,
    )
    .flatMap((host) => serviceNamed(scene, host, from) ?? [])
    .filter(({ namespace, name }) => !findService(scene, namespace, name))
  if (!missing || !isComplete(scene, 'services')) return ''
  const name = missing.namespace === from ? missing.name : pathOf(missing)
  return `Its command or a variable names the Service ${name}, which does not exist. ${describeServices(scene, missing.namespace)}`
}

/** Lists the Services of a namespace, for a name that is not among them. */
export function describeServices({ services }: Scene, namespace: string): string {
  const names = services.flatMap((one) => (one.namespace === namespace ? one.name : []))
  return names.length
    ? `Services in ${namespace}: ${listNames(names)}.`
    : `There is no Service in ${namespace}.`
}
