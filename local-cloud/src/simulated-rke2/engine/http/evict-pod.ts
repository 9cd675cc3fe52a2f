import * as z from 'zod'
import { absolute, isActive, isReady } from '../controllers/pods.ts'
import type { Deployment, KubeObject, LabelSelector, Pod, ReplicaSet } from '../kubernetes.ts'
import { ApiError } from '../store/api-error.ts'
import { builtin } from '../store/resources.ts'
import { matchesSelector } from '../store/selectors.ts'
import type { Api } from './api.ts'
import { asDeleteOptions, readEviction } from './bodies.ts'
import type { ResourceCall } from './resource-call.ts'
import { sendJson } from './send-json.ts'

interface DisruptionBudget extends KubeObject {
  spec: { selector?: LabelSelector; minAvailable?: number | string; maxUnavailable?: number | string }
}

const isHealthy = (pod: Pod) => isActive(pod) && isReady(pod)

/** How many of these pods there should be: the replicas of their Deployments and ReplicaSets, and each pod without one. */
function expectedOf(pods: readonly Pod[], owners: readonly (ReplicaSet | Deployment)[]): number {
  const ownerOf = (object: KubeObject): KubeObject => {
    const uid = object.metadata.ownerReferences?.find(({ controller }) => controller)?.uid
    const owner = owners.find(({ metadata }) => metadata.uid === uid)
    return owner ? ownerOf(owner) : object
  }
  const replicasOf = (object: KubeObject) => (object.spec as { replicas?: number }).replicas ?? 1
  return [...new Set(pods.map(ownerOf))].reduce((sum, one) => sum + replicasOf(one), 0)
}

/** How many pods a budget needs, as Kubernetes' disruption controller computes it. */
function neededPods(
  { spec: { minAvailable, maxUnavailable } }: DisruptionBudget,
  pods: readonly Pod[],
  owners: readonly (ReplicaSet | Deployment)[],
): number {
  const expected = expectedOf(pods, owners)
  if (maxUnavailable !== undefined)
    return Math.max(0, expected - absolute(maxUnavailable, expected, Math.ceil))
  return absolute(minAvailable ?? 1, expected, Math.ceil)
}

/** @throws ApiError 429 if a budget does not allow it; 500 if the pod has several, which Kubernetes refuses too */
function assertAllowed({ objects }: Api, pod: Pod): void {
  const { namespace, labels = {} } = pod.metadata
  if (!isHealthy(pod)) return
  const budgets = objects
    .cached<DisruptionBudget>(builtin('poddisruptionbudgets'), namespace)
    .filter(({ spec }) => matchesSelector(labels, spec.selector))
  const [budget] = budgets
  if (!budget) return
  if (budgets.length > 1)
    throw new ApiError(
      500,
      'InternalError',
      'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
    )
  const pods = objects
    .cached<Pod>(builtin('pods'), namespace)
    .filter(({ metadata }) => matchesSelector(metadata.labels ?? {}, budget.spec.selector))
  const owners = [
    ...objects.cached<ReplicaSet>(builtin('replicasets'), namespace),
    ...objects.cached<Deployment>(builtin('deployments'), namespace),
  ]
  const needed = neededPods(budget, pods, owners)
  const healthy = pods.filter(isHealthy).length
  if (healthy > needed) return
  const message = `The disruption budget ${budget.metadata.name} needs ${needed} healthy pods and has ${healthy} currently`
  throw new ApiError(
    429,
    'TooManyRequests',
    "Cannot evict pod as it would violate the pod's disruption budget.",
    { causes: [{ reason: 'DisruptionBudget', message }] },
  )
}

/** One after another: each eviction counts the pods that are left by the one before. */
let last: Promise<unknown> = Promise.resolve()

/** The subresource eviction of pods: a deletion within the PodDisruptionBudgets. */
export async function evictPod({
  api,
  info,
  query,
  request,
  resource,
  response,
}: ResourceCall): Promise<void> {
  const { deleteOptions } = z
    .looseObject({ deleteOptions: z.unknown().optional() })
    .parse((await readEviction(request)) ?? {})
  const options = asDeleteOptions(deleteOptions, query)
  const ref = { resource, namespace: info.namespace, name: info.name ?? '' }
  const evicted = last.then(async () => {
    assertAllowed(api, (await api.objects.get(ref)) as Pod)
    await api.objects.delete(ref, options)
  })
  last = evicted.catch(() => undefined)
  await evicted
  sendJson(response, 201, { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 })
}
